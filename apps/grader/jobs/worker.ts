// The entry point of a grading thread. For each job that workers.ts sends, it checks the
// submission's types or judges its node, and posts the result. It imports only the code that the
// job needs.

import { parentPort, workerData } from 'node:worker_threads';
import { HostMemoryError, ProgramError } from '../../../lib/student-code/errors.ts';
import type { InterimMessage, GradingJob, JobResult } from './job.ts';
import { StepWatchdog } from './step-watchdog.ts';
import { ChapterCodeError } from '../../../lib/grader/judge/chapter-code.ts';

export async function runGradingJob(
  job: GradingJob,
  notify?: (interim: InterimMessage) => void,
): Promise<JobResult> {
  try {
    // Every job is judged, except the type check of a script. A program with a `command` is no
    // script: it runs as an external process.
    if (job.kind !== 'types' || job.submitted.kind === 'program') {
      const { judgeJob } = await import('./judge-job.ts');
      return await judgeJob(job, notify);
    }

    const { typeCheck } = await import('../../../lib/type-check/type-check.ts');
    return { mistakes: await typeCheck(job.submitted) };
  } catch (error) {
    // The job that judges this program will fail to load it, and report the same problem.
    if (error instanceof ProgramError && job.kind === 'types') return { mistakes: [] };
    if (error instanceof Error && 'code' in error && error.code === 'ENOSPC') {
      return { failed: error.message, isDiskFull: true };
    }
    if (error instanceof HostMemoryError || error instanceof ChapterCodeError) {
      return { failed: error.message, isUsageError: true };
    }
    return { failed: error instanceof Error ? error.message : String(error) };
  }
}

// A thread that was started early loads the judge while it waits. If that fails, the first job
// tries again, and reports the error.
if (workerData === 'preload') import('./judge-job.ts').catch(() => undefined);

parentPort?.on('message', (job: GradingJob) => {
  const notify = (message: InterimMessage | JobResult) => parentPort?.postMessage(message);
  // Tell the pool, through the shared memory in `pulse`, which thread's CPU time to watch.
  new StepWatchdog(job.pulse).begin();
  void runGradingJob(job, notify).then(notify);
});
