// What a thread is asked to do with a submission, and what it answers.

import type { Unscored } from '../lib/report/manifest.ts';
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
