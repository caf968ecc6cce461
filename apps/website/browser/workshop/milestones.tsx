// The task pane of the capstone, in which a student writes Raft from a blank file. It lists the
// milestones, and shows how far the student has come. A milestone is "reached" once the code passes
// its safety test, even if lesser tests fail.

import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { renderInlineCode } from '../panels/inline-code.tsx';
import { siteUrl } from '../platform/site-url.ts';
import { DownloadReminder } from './toolbar.tsx';
import type { GradingState } from './grading-state.ts';
import { countReachedMilestones } from './workshop-verdict.ts';

interface Props {
  /** The results of the milestones that the latest check has graded. */
  readonly stages: readonly GradingState[];
  /** The code in the editor. `stages` may be the results of an earlier version. */
  readonly text: string;
  /** Makes a milestone the subject of the verdict. */
  readonly show: (stage: GradingState) => void;
}

export function MilestonesPanel({ stages, text, show }: Props) {
  const currentPosition = findCurrentPosition(stages);
  const reachedCount = countReachedMilestones(stages.filter((stage) => stage.text === text));
  // Until the check confirms each milestone before the current one, the count is unknown.
  const isCountKnown = stages[0]?.text === text && reachedCount === currentPosition;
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
          Capstone · {isCountKnown && `${reachedCount} of `}
          {milestones.length} milestones
        </p>
        <ol class="milestones">
          {milestones.map(({ name, title, adds }, position) => (
            <li
              key={name}
              class={position > currentPosition ? 'quiet' : ''}
              aria-current={position === currentPosition}
            >
              <b>
                {title}
                {position < reachedCount && ' ✓'}
              </b>{' '}
              {position === currentPosition && <span>{adds}</span>}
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

/** Finds the milestone to work on, which stays the same while an edit is being checked. */
function findCurrentPosition(stages: readonly GradingState[]): number {
  const last = stages.at(-1);
  if (!last) return 0;

  const countBefore = milestones.indexOf(last.assignment);
  return last.isReached ? countBefore + 1 : countBefore;
}
