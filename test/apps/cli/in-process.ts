// Grades in the process of the test, because a new thread takes longer to warm up than to grade a small chapter.

import { work } from '../../../apps/grader/worker.ts';
import { Workers } from '../../../apps/grader/workers.ts';
import { outcomeOf } from './solutions.ts';

class WithoutSandbox extends Workers {
  override run = (job) => work({ ...job, skipsSandbox: true });
}

/** What `npm run grade` makes of these arguments, but with the node running as in `watch`. */
export const graded = (...args: string[]) => outcomeOf(args, new WithoutSandbox(0));

/** The same where the sandbox is the subject. */
export const gradedInSandbox = (...args: string[]) => outcomeOf(args, new Workers(0));
