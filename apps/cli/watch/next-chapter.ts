// An exercise can pass its own tests, and still fail once our next chapter's rules run on top of
// it. This turns such a failure into what `watch` shows: the problem, a drawing of the cluster, and
// a way to open the failing run in the stepper, our viewer for recorded runs.

import { drawEndOfRun } from '../../../lib/stepper/drawing/compact.ts';
import type { NextChapterFailure } from '../../grader/next-chapter.ts';
import type { WatchAnswerBody } from './answer.ts';
import { parseTraceIfValid } from './answer.ts';

export function buildNextChapterAnswer({ run, ...problem }: NextChapterFailure): WatchAnswerBody {
  const trace = run && parseTraceIfValid(run.trace);
  if (!run || !trace) return { kind: 'wrong', problem };

  // If the failure names no step, the end of the run is shown.
  const step = run.step ?? trace.steps.length;
  return {
    kind: 'wrong',
    problem,
    draw: (columns) => drawEndOfRun(trace, step, columns),
    async openRun() {
      const { openTraceInStepper, withProblemAsFinding } = await import('./stepper.ts');
      const annotatedTrace = withProblemAsFinding(problem, trace, step);
      await openTraceInStepper(annotatedTrace, step, await run.exercise());
    },
  };
}
