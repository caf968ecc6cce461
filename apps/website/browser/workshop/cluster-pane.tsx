// The cluster beside an exercise: the attack that the student's rules lose, or another run in which they fail, or else those rules at work.

import { useMemo } from 'preact/hooks';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { LiveFigure } from '../figure/live.tsx';
import { SimulationView } from '../playground/simulation-view.tsx';
import type { GradingState } from './grading-state.ts';
import { findFailingTestRun } from './grading-state.ts';
import { buildFailureLiveRun, buildAttackLiveRun } from './failure-runs.ts';
import { findShownProblem } from './rule-status.ts';

interface Props {
  readonly chapter: Chapter;
  /** The student's rules as they last ran, if they have. */
  readonly tried: GradingState | undefined;
  /** True while every rule is still to be written. */
  readonly isUntouched: boolean;
  /** The node that has last reached a milestone. It runs while the next one has no run to show. */
  readonly passed: GradingState | undefined;
  /** True if the text has changed since. */
  readonly isOld: boolean;
  /** The step that the student has asked for. Each request is a new object. */
  readonly asked: { readonly step: number | undefined } | undefined;
}

export function ClusterPane({ chapter, tried, isUntouched, passed, isOld, asked }: Props) {
  const lost = tried?.lost;
  const ahead = tried?.nextChapterFailure?.shown;
  const run = lost ? undefined : tried && findFailingTestRun(tried);
  const original = useMemo(() => {
    if (lost) {
      return {
        live: buildAttackLiveRun(lost, chapter),
        step: asked?.step ?? lost.loss.steps.length,
      };
    }
    if (!tried || !run) return undefined;
    const title = `Your rules${ahead ? ` inside our chapter ${tried.nextChapter}` : ''}, step by step`;
    const live = buildFailureLiveRun(
      run,
      title,
      ahead?.chapter ?? chapter,
      ahead?.node ?? tried.node,
    );
    return { live, step: asked?.step ?? run.step };
  }, [lost, run, asked]);
  if (!tried && !isUntouched) return <h2 class="quiet">Your rules have not run yet.</h2>;
  if (original) {
    return (
      <>
        {isOld && <p class="before">Before your last change</p>}
        <LiveFigure key={original} original={original} />
      </>
    );
  }
  const title = !tried
    ? 'Our rules, until you write yours'
    : isOld
      ? 'Your rules, before your last change'
      : 'Your rules, running';
  const passesItsRuns = tried?.nextChapterFailure ?? tried?.wrongFunction;
  const isStuck = tried && findShownProblem(tried) && !passesItsRuns;
  const running = isStuck ? passed : tried;
  if (isStuck && !passed) return <h2 class="quiet">Your rules cannot run yet.</h2>;
  return (
    <>
      <h2 class="quiet">
        {isStuck ? `Your rules, as they were when you reached ${passed?.assignment.title}` : title}
      </h2>
      <SimulationView
        key={running?.node}
        node={running?.node ?? chapter.node}
        rules={(running?.assignment ?? chapter).node.rules}
        size={3}
      />
    </>
  );
}
