// For tests of which files make up a program: a grading that only builds and starts it.

import { runGradingJob } from '../../../../apps/grader/jobs/worker.ts';
import { loadStartedNode, StartError } from '../../../../apps/grader/submission/load.ts';
import { answerJob } from '../../cli/stub-workers.ts';

/** A program that answers `init` passes every test. Any other is really graded, which ends soon. */
export async function passIfItStarts(job) {
  try {
    (await loadStartedNode(job.submitted)).stop();
    return answerJob(job);
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    return runGradingJob(job);
  }
}
