// The task of the capstone: its milestones, and how far the student has come.

import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { siteUrl } from '../platform/site-url.ts';
import { DownloadReminder } from './toolbar.tsx';
import type { GradingState } from './grading-state.ts';

interface Props {
  /** Those that were judged. The ones before them have passed. */
  readonly stages: readonly GradingState[];
  /** Makes one of them the subject of the verdict. */
  readonly show: (stage: GradingState) => void;
}

export function MilestonesPanel({ stages, show }: Props) {
  const last = stages.at(-1);
  const passed = last ? milestones.indexOf(last.assignment) + Number(last.isReached) : 0;
  const failing = stages.filter(({ failed }) => failed);
  const failureIn = (name: string) => {
    const stage = failing.find(({ assignment }) => assignment.name === name);
    // Then there is no other verdict to choose.
    if (!stage || (!stage.isReached && failing.length === 1)) return undefined;
    return (
      <span>
        {stage.assignment.title}
        {stage.isReached ? ' is reached, but a test fails: ' : ': '}
        <button type="button" class="link" onClick={() => show(stage)}>
          {stage.failed?.run?.title ?? stage.failed?.problem.says}
        </button>
      </span>
    );
  };
  return (
    <>
      <header class="rule">
        <h2>Raft from a blank file</h2>
        <p class="quiet">
          Capstone · {passed} of {milestones.length} milestones
        </p>
        <ol class="milestones">
          {milestones.map(({ name, title, adds }, place) => (
            <li key={name} class={place > passed ? 'quiet' : ''} aria-current={place === passed}>
              <b>
                {title}
                {place < passed && ' ✓'}
              </b>{' '}
              {place === passed && <span>{adds}</span>}
              {failureIn(name)}
            </li>
          ))}
        </ol>
      </header>
      <div class="brief">
        <p>
          Keep{' '}
          <a href={siteUrl('docs/figure-2.html')} target="_blank">
            our Figure 2
          </a>{' '}
          and{' '}
          <a href={siteUrl('chapters/capstone/index.html')} target="_blank">
            the lesson
          </a>{' '}
          open beside this page.
        </p>
        <DownloadReminder />
      </div>
    </>
  );
}
