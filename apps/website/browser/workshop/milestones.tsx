// The task pane of the capstone, in which a student writes Raft from a blank file. It lists the
// milestones, and shows how far the student has come. A milestone is "reached" once the code passes
// its safety test, even if lesser tests fail.

import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { renderInlineCode } from '../panels/inline-code.tsx';
import { siteUrl } from '../platform/site-url.ts';
import { DownloadReminder } from './toolbar.tsx';
import type { GradingState } from './grading-state.ts';

interface Props {
  /** The results of the graded milestones. The milestones before them have passed. */
  readonly stages: readonly GradingState[];
  /** Makes a milestone the subject of the verdict. */
  readonly show: (stage: GradingState) => void;
}

export function MilestonesPanel({ stages, show }: Props) {
  const reachedCount = countReached(stages);
  const failing = stages.filter(({ failed }) => failed);

  const renderFailureLink = (name: string) => {
    const stage = failing.find(({ assignment }) => assignment.name === name);
    if (!stage) return undefined;

    // The verdict is already about this failure, and there is no other to switch to.
    const isOnlyObstacle = !stage.isReached && failing.length === 1;
    if (isOnlyObstacle) return undefined;

    return (
      <span>
        {stage.assignment.title}
        {stage.isReached ? ' has been reached, but a test fails: ' : ': '}
        <button type="button" class="link" onClick={() => show(stage)}>
          {stage.failed?.run?.title ?? renderInlineCode(stage.failed?.problem.says ?? '')}
        </button>
      </span>
    );
  };

  return (
    <>
      <header class="rule">
        <h2>Raft from a blank file</h2>
        <p class="quiet">
          Capstone · {reachedCount} of {milestones.length} milestones
        </p>
        <ol class="milestones">
          {milestones.map(({ name, title, adds }, position) => (
            <li
              key={name}
              class={position > reachedCount ? 'quiet' : ''}
              aria-current={position === reachedCount}
            >
              <b>
                {title}
                {position < reachedCount && ' ✓'}
              </b>{' '}
              {position === reachedCount && <span>{adds}</span>}
              {renderFailureLink(name)}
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

function countReached(stages: readonly GradingState[]): number {
  const last = stages.at(-1);
  if (!last) return 0;

  const countBefore = milestones.indexOf(last.assignment);
  return last.isReached ? countBefore + 1 : countBefore;
}
