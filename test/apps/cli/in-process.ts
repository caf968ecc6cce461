// Helpers that run `grade` in the test's own process, because a worker thread takes longer to warm
// up than to grade a small chapter.

import { runGradingJob } from '../../../apps/grader/jobs/worker.ts';
import { Workers } from '../../../apps/grader/jobs/workers.ts';
import { gradeWithArguments } from './solutions.ts';

/**
 * Returns a stand-in for the grader's worker threads. It runs one job at a time, because a job
 * blocks the process, and the time limits of the others would run out meanwhile.
 */
export function createInProcessWorkers({ skipsSandbox }): Workers {
  let lastJob: Promise<unknown> = Promise.resolve();
  function run(job) {
    lastJob = lastJob.then(() => runGradingJob({ ...job, skipsSandbox }));
    return lastJob;
  }
  return Object.assign(new Workers(0), { run });
}

/** Runs `grade` with these arguments. The node runs without the sandbox, as it does in `watch`. */
export const gradeInProcess = (...args: string[]) =>
  gradeWithArguments(args, createInProcessWorkers({ skipsSandbox: true }));

/** Runs `grade` with the node in the sandbox, for tests whose result depends on that. */
export const gradeInSandbox = (...args: string[]) =>
  gradeWithArguments(args, createInProcessWorkers({ skipsSandbox: false }));
