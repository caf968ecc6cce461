// Runs `watch --once` and `progress` in the test's own process. That saves starting threads, and
// lets a test choose which of the grader's jobs are really done. session.long.ts uses real threads.

import { mock } from 'node:test';
import { command as progress } from '../../../../apps/cli/progress.ts';
import { command as watch } from '../../../../apps/cli/watch/watch.ts';
import { runGradingJob } from '../../../../apps/grader/jobs/worker.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { parseAndRunCommand, UsageError } from '../../../../lib/terminal/flags.ts';
import { enterProject } from '../enter-project.ts';
import '../lasting-esbuild.ts';
import { withShortGradings } from '../short-gradings.ts';
import { answerJob } from '../stub-workers.ts';

/** Does a job as a thread would. */
export const doJob = (job, { onAttacks } = {}) =>
  runGradingJob({ ...job, tellsAttacks: onAttacks !== undefined }, ({ attacks }) => {
    if (attacks) onAttacks(attacks);
  });

/** Plays the attacks and the runs, but finds no type errors. */
export const playRuns = (job, observer) =>
  job.kind === 'types' ? answerJob(job) : doJob(job, observer);

/** Runs no code. Every test passes. */
export const passAll = (job) => answerJob(job);

/**
 * Returns the command's exit code, its output or refusal, and the `jobs` that `answer` was given.
 * Gradings play only a few runs (see short-gradings.ts).
 */
async function runCommandIn(folder: string, command, args: string[], answer) {
  const jobs = [];
  let output = '';
  using _ = enterProject(folder);
  const { exitCode } = process;
  process.exitCode = 0;
  const mocks = [
    mock.method(process.stdout, 'write', (text) => (output += text)),
    mock.method(Workers.prototype, 'run', async (job, observer) => {
      jobs.push(job);
      return answer(job, observer);
    }),
  ];

  try {
    await withShortGradings(() => parseAndRunCommand(command, args));
    return { status: process.exitCode, output, jobs };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { status: 2, output: error.message, jobs };
  } finally {
    process.exitCode = exitCode;
    for (const each of mocks) each.mock.restore();
  }
}

export const watchOnceIn = (folder: string, args: string[], answer = playRuns) =>
  runCommandIn(folder, watch, [...args, '--once'], answer);

export const showProgressIn = (folder: string, answer = playRuns) =>
  runCommandIn(folder, progress, [], answer);

/** Lets a pattern match however the lines are wrapped. */
export const unwrap = (text: string) => text.replace(/\s+/g, ' ');
