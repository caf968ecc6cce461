// Reports the first exception or crash of a student's node at once, while the grading goes on. It
// asks the judged node nothing new, so it can't change the points.

import type { Problem } from '../../../lib/exercise/problem.ts';
import { findCodeAtFrames } from '../../../lib/grader/describe/code-excerpts.ts';
import type { GradedSource } from '../../../lib/grader/describe/source.ts';
import type { JudgeOptions } from '../../../lib/grader/judge/judge.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { ThrownError } from '../../../lib/student-code/errors.ts';
import type { RaftNode } from '../../../lib/node/contract.ts';

/**
 * Returns a listener for the node's exceptions. A script's errors have no line numbers, so the step
 * is repeated on `traced`, a copy whose errors do. For an external program, `traced` is the judged
 * node itself, which remembers the error.
 */
export function createFirstCrashNotifier(
  traced: RaftNode | undefined,
  source: GradedSource | undefined,
  notify: (crash: Problem) => void,
): JudgeOptions['onThrow'] {
  let hasNotified = false;
  return (error, state, event) => {
    if (hasNotified) return;
    hasNotified = true;

    const { message } = error;
    let { locations } = error;
    try {
      traced?.step(state, event);
    } catch (tracedError) {
      const isSameError = tracedError instanceof ThrownError && tracedError.message === message;
      if (isSameError) locations = tracedError.locations;
    }

    const says = `A node fails in a step: ${sanitizeLine(message)}`;
    notify({ says, facts: [], code: findCodeAtFrames(locations.slice(0, 1), source).slice(0, 1) });
  };
}
