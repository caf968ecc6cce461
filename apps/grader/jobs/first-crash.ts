// Tells of a node's first crash while the runs go on. It asks the judged node nothing new, so it can't change the points.

import type { Problem } from '../../../lib/exercise/problem.ts';
import { findCodeAtFrames } from '../../../lib/grader/describe/code-excerpts.ts';
import type { GradedSource } from '../../../lib/grader/describe/source.ts';
import type { JudgeOptions } from '../../../lib/grader/judge/judge.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { ThrownError } from '../../../lib/grader/sandbox/errors.ts';
import type { RaftNode } from '../../../lib/node/contract.ts';

/** A script's errors have no lines, so `traced` takes the step again. A program is its own `traced`, and remembers the error. */
export function createFirstCrashNotifier(
  traced: RaftNode | undefined,
  source: GradedSource | undefined,
  tell: (crash: Problem) => void,
): JudgeOptions['onThrow'] {
  let hasTold = false;
  return ({ message, locations: places }, state, event) => {
    if (hasTold) return;
    hasTold = true;
    try {
      traced?.step(state, event);
    } catch (again) {
      if (again instanceof ThrownError && again.message === message) {
        ({ locations: places } = again);
      }
    }
    const says = `A node fails in a step: ${sanitizeLine(message)}`;
    tell({ says, facts: [], code: findCodeAtFrames(places.slice(0, 1), source).slice(0, 1) });
  };
}
