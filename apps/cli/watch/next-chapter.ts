// Shows an answer's failure inside our next chapter: a drawing of the cluster, and its run for the stepper.

import { drawEndOfRun } from '../../../lib/stepper/drawing/compact.ts';
import type { NextChapterFailure } from '../../grader/next-chapter.ts';
import type { AnswerBody } from './answer.ts';
import { parseIfValid } from './answer.ts';

export function aboutNextChapter({ run, ...problem }: NextChapterFailure): AnswerBody {
  const trace = run && parseIfValid(run.trace);
  if (!run || !trace) return { kind: 'wrong', problem };
  const step = run.step ?? trace.steps.length;
  return {
    kind: 'wrong',
    problem,
    draw: (columns) => drawEndOfRun(trace, step, columns),
    async openRun() {
      const { openTrace, withFinding } = await import('./stepper.ts');
      await openTrace(withFinding(problem, trace, step), step, await run.exercise());
    },
  };
}
