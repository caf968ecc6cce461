// Grades in the process of the test, because a new thread takes longer to warm up than to grade a small chapter.

import { runGradingJob } from '../../../apps/grader/jobs/worker.ts';
import { Workers } from '../../../apps/grader/jobs/workers.ts';
import { gradeWithArguments } from './solutions.ts';

/** One job at a time, because a job blocks the process, and the limits of the others would run out meanwhile. */
export function createInProcessWorkers({ skipsSandbox }): Workers {
  let last: Promise<unknown> = Promise.resolve();
  const run = (job) => (last = last.then(() => runGradingJob({ ...job, skipsSandbox })));
  return Object.assign(new Workers(0), { run });
}

/** What `npm run grade` makes of these arguments, but with the node running as in `watch`. */
export const gradeInProcess = (...args: string[]) =>
  gradeWithArguments(args, createInProcessWorkers({ skipsSandbox: true }));

/** The same where the sandbox is the subject. */
export const gradeInSandbox = (...args: string[]) =>
  gradeWithArguments(args, createInProcessWorkers({ skipsSandbox: false }));
