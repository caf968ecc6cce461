// The pane beside the editor that draws a cluster. If the student's code fails, the student can
// step through the failing run, which may be a lost attack. Otherwise, the cluster runs freely.
// "Our" rules are the reference solution.

import { useMemo } from 'preact/hooks';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { LiveFigure } from '../figure/live.tsx';
import { SimulationView } from '../playground/simulation-view.tsx';
import type { GradingState } from './grading-state.ts';
import { findFailingTestRun, findShownRun } from './grading-state.ts';
import { buildFailureLiveRun, buildAttackLiveRun } from './failure-runs.ts';
import { findShownProblem } from './rule-status.ts';

interface Props {
  readonly chapter: Chapter;
  /** The latest result whose code the cluster can run. */
  readonly grading: GradingState | undefined;
  /** True while every rule is still to be written. */
  readonly isUntouched: boolean;
  /** The code that last reached a milestone. It runs while the next one has no run to show. */
  readonly lastReached: GradingState | undefined;
  /** True if the text has changed since `grading`. */
  readonly isOutdated: boolean;
  /** The step that the student has asked for. Each request is a new object. */
  readonly stepRequest: { readonly step: number | undefined } | undefined;
}

export function ClusterPane(props: Props) {
  const { chapter, grading, isUntouched, isOutdated, stepRequest } = props;
  // A new object restarts the figure, so it is made only for another run or another request.
  const failingRun = grading && findShownRun(grading);
  const figure = useMemo(
    () => grading && buildFailureFigure(grading, chapter, stepRequest?.step),
    [failingRun, stepRequest],
  );

  if (!grading && !isUntouched) return <h2 class="quiet">Your rules have not run yet.</h2>;
  if (!figure) return renderFreeRun(props);
  return (
    <>
      {isOutdated && <p class="before">Before your last change</p>}
      <LiveFigure key={figure} original={figure} />
    </>
  );
}

/** Returns the failing run and the step to open it at, or undefined if no run fails. */
function buildFailureFigure(
  grading: GradingState,
  chapter: Chapter,
  requestedStep: number | undefined,
) {
  const { lost: lostAttack } = grading;
  if (lostAttack) {
    const lastStep = lostAttack.loss.steps.length;
    return { live: buildAttackLiveRun(lostAttack, chapter), step: requestedStep ?? lastStep };
  }

  const run = findFailingTestRun(grading);
  if (!run) return undefined;

  // The run may be one of our next chapter, built on the student's rules.
  const inNextChapter = grading.nextChapterFailure?.shown;
  const where = inNextChapter ? ` inside our chapter ${grading.nextChapter}` : '';
  const subject = inNextChapter ?? { chapter, node: grading.node };
  const live = buildFailureLiveRun(
    run,
    `Your rules${where}, step by step`,
    subject.chapter,
    subject.node,
  );
  return { live, step: requestedStep ?? run.step };
}

function renderFreeRun({ chapter, grading, lastReached, isOutdated }: Props) {
  const renderSimulation = (title: string, code: GradingState | undefined) => (
    <>
      <h2 class="quiet">{title}</h2>
      <SimulationView
        key={code?.node}
        node={code?.node ?? chapter.node}
        rules={(code?.assignment ?? chapter).node.rules}
        size={3}
      />
    </>
  );

  if (!grading) return renderSimulation('Our rules, until you write yours', undefined);
  if (canRun(grading)) {
    const title = isOutdated ? 'Your rules, before your last change' : 'Your rules, running';
    return renderSimulation(title, grading);
  }

  if (!lastReached) return <h2 class="quiet">Your rules cannot run yet.</h2>;
  const title = `Your rules, as they were when you reached ${lastReached.assignment.title}`;
  return renderSimulation(title, lastReached);
}

function canRun(grading: GradingState): boolean {
  // Code that fails only inside our next chapter, or only in a direct test of one function, still
  // passes the runs of its own chapter.
  if (grading.nextChapterFailure || grading.wrongFunction) return true;
  return !findShownProblem(grading);
}
