// What a thread does with a submission: checks its types, or judges it. It loads only what its job needs.

import { parentPort, workerData } from 'node:worker_threads';
import { HostMemoryError, ProgramError } from '../../../lib/grader/sandbox/errors.ts';
import type { InterimMessage, GradingJob, JobResult } from './job.ts';
import { StepWatchdog } from './step-watchdog.ts';

export async function runGradingJob(
  job: GradingJob,
  tell?: (interim: InterimMessage) => void,
): Promise<JobResult> {
  try {
    // A program in another language has no types to check here.
    if (job.kind !== 'types' || 'command' in job.submitted) {
      return await (await import('./judge-job.ts')).judgeJob(job, tell);
    }
    const { typeCheck } = await import('../../../lib/grader/sandbox/type-check.ts');
    return { mistakes: await typeCheck(job.submitted) };
  } catch (error) {
    // The sandbox refuses it for the same reason.
    if (error instanceof ProgramError && job.kind === 'types') return { mistakes: [] };
    if (error instanceof HostMemoryError) return { failed: error.message, hasNoRoom: true };
    return { failed: error instanceof Error ? error.message : String(error) };
  }
}

// If that fails, the first job tries again, and reports it.
if (workerData === 'preload') import('./judge-job.ts').catch(() => undefined);

parentPort?.on('message', (job: GradingJob) => {
  const tell = (message: InterimMessage | JobResult) => parentPort?.postMessage(message);
  new StepWatchdog(job.pulse).begin();
  void runGradingJob(job, tell).then(tell);
});
