// Shows an answer's failure inside our next chapter: a drawing of the cluster, and its run for the stepper.

import { drawEndOfRun } from '../../../lib/stepper/drawing/compact.ts';
import type { NextChapterFailure } from '../../grader/next-chapter.ts';
import type { WatchAnswerBody } from './answer.ts';
import { parseTraceIfValid } from './answer.ts';

export function buildNextChapterAnswer({ run, ...problem }: NextChapterFailure): WatchAnswerBody {
  const trace = run && parseTraceIfValid(run.trace);
  if (!run || !trace) return { kind: 'wrong', problem };
  const step = run.step ?? trace.steps.length;
  return {
    kind: 'wrong',
    problem,
    draw: (columns) => drawEndOfRun(trace, step, columns),
    async openRun() {
      const { openTraceInStepper: openTrace, withProblemAsFinding: withFinding } =
        await import('./stepper.ts');
      await openTrace(withFinding(problem, trace, step), step, await run.exercise());
    },
  };
}
