// Versions of the helpers in command.ts and in-process.ts that run no student's code: the results
// come from stub-workers.ts. Assert on the jobs, too, or a flag that is dropped goes unnoticed.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as command from './command.ts';
import { gradeWithArguments } from './solutions.ts';
import { createStubWorkers } from './stub-workers.ts';

const folder = mkdtempSync(join(tmpdir(), 'raft-jobs-'));
// Tape's own listener calls process.exit, so one that comes after it would never run.
process.prependOnceListener('exit', () => rmSync(folder, { recursive: true, force: true }));

/** Environment variables that stub the gradings of a command in another process. */
export const stubGradingEnv = {
  NODE_OPTIONS: `--import ${import.meta.resolve('./stub-pool.ts')}`,
  TESTS_JOBS_FILE: join(folder, 'jobs.jsonl'),
};

const forgetJobs = () => writeFileSync(stubGradingEnv.TESTS_JOBS_FILE, '');

/** The jobs of the latest command so far. They went through JSON, so a Map is a plain object. */
export function readJobs() {
  const lines = readFileSync(stubGradingEnv.TESTS_JOBS_FILE, 'utf8').split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line));
}

/** Also returns the command's `jobs`. The `test` command needs no workers, and so is not stubbed. */
export function runCliIn(cwd: string, args: readonly string[], extraEnv = {}) {
  forgetJobs();
  return { ...command.runCliIn(cwd, args, { ...stubGradingEnv, ...extraEnv }), jobs: readJobs() };
}

/** Also returns `readJobs`. Only one such command may run at a time. */
export function startWatchIn(t, cwd: string, args: readonly string[], extraEnv = {}) {
  forgetJobs();
  return { ...command.startWatchIn(t, cwd, args, { ...stubGradingEnv, ...extraEnv }), readJobs };
}

/** Runs `grade` with these arguments in this process, and returns its outcome and its `jobs`. */
export async function gradeWithStub(...args: string[]) {
  const workers = createStubWorkers();
  return { ...(await gradeWithArguments(args, workers)), jobs: workers.jobs };
}
