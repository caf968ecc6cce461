// What a thread does with a submission: checks its types, or judges it. It loads only what its job needs.

import { parentPort } from 'node:worker_threads';
import type { Unscored } from '../lib/report/manifest.ts';
import { ProgramError } from '../lib/sandbox/errors.ts';
import type { Program } from '../lib/sandbox/process-node.ts';
import type { Submitted } from '../lib/sandbox/program.ts';
import type { TypeMistake } from '../lib/sandbox/type-check.ts';

export interface Job {
  readonly kind: 'types' | 'runs' | 'screening';
  /** The name of a chapter, or of a choice of features. */
  readonly chapter: string;
  readonly submitted: Submitted | Program;
  readonly seed: number;
  /** Where the run of the worst failure is written. */
  readonly runs: string | undefined;
  /** Whether it runs on the computer of its author, who needs no sandbox. */
  readonly isOwn: boolean;
  /** The tests for which the course gives no points. */
  readonly waived: readonly string[];
  /** The memory of a Screening, if a second thread helps. */
  readonly shared?: SharedArrayBuffer | undefined;
}

export type JobResult =
  | { readonly mistakes: readonly TypeMistake[] }
  | { readonly results: readonly Unscored[] }
  /** Why the job did not end. */
  | { readonly stopped: string };

export async function work(job: Job): Promise<JobResult> {
  try {
    // A program in another language has no types to check here.
    if (job.kind !== 'types' || 'command' in job.submitted)
      return await (await import('./judge-job.ts')).judgeJob(job);
    const { typeCheck } = await import('../lib/sandbox/type-check.ts');
    return { mistakes: typeCheck(job.submitted) };
  } catch (error) {
    // The sandbox refuses it for the same reason.
    if (error instanceof ProgramError && job.kind === 'types') return { mistakes: [] };
    return { stopped: error instanceof Error ? error.message : String(error) };
  }
}

parentPort?.on('message', (job: Job) => {
  void work(job).then((result) => parentPort?.postMessage(result));
});
