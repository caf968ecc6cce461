// Keeps a sandboxed program from using up the memory, the processes, or the disk that its
// classmates need. The system's own limits can't do that: they apply to one process or one file, or
// don't bind root, and cgroups need privileges. So a thread measures each program several times a
// second (budget-thread.ts), and stops it once it exceeds a "budget".
//
// Each Raft node and each build has a sandbox of its own. Memory and processes are budgeted per
// sandbox, because the number that run at once depends on the computer. They all share the disk.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { resolveRuntimeFile } from '../../../../lib/files/root.ts';
import { DiskFullError } from '../../../../lib/grader/child-process/disk-space.ts';
import { measureFolders, readFreeBytes } from './measure-usage.ts';

export interface SandboxBudget {
  readonly memoryMegabytes: number;
  readonly processes: number;
  readonly threads: number;
}

export interface Budgets {
  readonly node: SandboxBudget;
  readonly build: SandboxBudget;
  /** What the program may add to its files, from its build to its last test. */
  readonly diskMegabytes: number;
}

/**
 * A node on Node.js or a JVM needs 50 to 200 MB, and a JVM starts threads for each core, as a build
 * starts processes. A log of every step of the capstone has about 50 MB.
 */
export const defaultBudgets: Budgets = {
  node: { memoryMegabytes: 1000, processes: 64, threads: 1000 },
  build: { memoryMegabytes: 4000, processes: 500, threads: 4000 },
  diskMegabytes: 500,
};

export const megabyte = 2 ** 20;

/** Among the arguments of `bwrap`, this name and its value tell the thread whose sandbox it is. */
export const budgetVariable = 'RAFT_BUDGET';

export type SandboxKind = 'node' | 'build';

export const formatBudgetLabel = (kind: SandboxKind, root: string): string => `${kind}:${root}`;

/** These files are in the temporary folder itself, which no sandbox sees. */
export const budgetFilesIn = (root: string) => ({
  /** Says which budget the program has exceeded. It doesn't exist before that. */
  budgetFile: join(root, 'exceeded-budget'),
  /** Exists once the disk budget is used up. The program must not be started again then. */
  stopFile: join(root, 'stopped'),
});

export interface WatchedProgram {
  /** Its temporary folder. The watching ends when that is removed. */
  readonly root: string;
  readonly writableFolders: readonly string[];
  /** What those folders held before the program ran. */
  readonly initialBytes: number;
  readonly budgets: Budgets;
}

let thread: Worker | undefined;

let watchedRoots: readonly string[] = [];

/** Call it before the program starts. */
export function watchBudgets(root: string, writableFolders: string[], budgets: Budgets): void {
  watchedRoots = [...watchedRoots.filter(existsSync), root];
  const initialBytes = measureFolders(writableFolders, Infinity);

  // The thread that starts a program may block until it ends, so it can't watch by itself.
  const script = resolveRuntimeFile('apps/grader/submission/confine/budget-thread.ts');
  thread ??= new Worker(script, { execArgv: [] });
  thread.unref();
  thread.postMessage({ root, writableFolders, initialBytes, budgets } satisfies WatchedProgram);
}

/** Throws DiskFullError if a program could fill the disk within its budget. */
export function assertRoomForBudget(root: string, { diskMegabytes }: Budgets): void {
  // A running program may hold the missing space, and must not stop the grading that way.
  if (watchedRoots.some(existsSync)) return;

  // A program goes on writing until the next measurement.
  const neededMegabytes = Math.ceil(1.5 * diskMegabytes);
  const freeMegabytes = Math.floor(readFreeBytes(root) / megabyte);
  if (freeMegabytes >= neededMegabytes) return;

  throw new DiskFullError(
    `ENOSPC: the folder for temporary files, which \`TMPDIR\` sets, has only ${freeMegabytes} MB free, and a class's programs need ${neededMegabytes} MB`,
  );
}
