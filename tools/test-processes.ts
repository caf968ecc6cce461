// Runs test files in a process for each core, and kills a test that hangs together with the processes that it has started.

import { fork, spawnSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { killProcessTree } from '../lib/grader/sandbox/command.ts';
import { packageRoot } from '../lib/root.ts';
import { lateOptimizationFlags } from '../lib/v8-flags.ts';
import type { TestEvent } from './run-tests.ts';
import type { TestJob } from './test-files.ts';
import type { FileResult } from './test-report.ts';

export interface RunOptions {
  /** How long one test may take. The limit is kept out here, because a test that waits in `spawnSync` can't run a timer. */
  readonly testLimitSeconds: number;
  /** Ends the run. The files that are running fail, and the others get no result. */
  readonly stopped?: AbortSignal;
  readonly onResult: (result: FileResult, job: TestJob) => void;
}

/** Runs test files, and hands over the result of each when it ends. */
export async function runFiles(jobs: readonly TestJob[], options: RunOptions): Promise<void> {
  const waiting = [...jobs];
  const runAll = async () => {
    // If a file ends its process, another process runs the files that are left.
    while (waiting.length > 0 && !options.stopped?.aborted) await runProcess(waiting, options);
  };
  await Promise.all(Array.from({ length: Math.min(jobs.length, availableParallelism()) }, runAll));
}

/** Tells a process to end. */
const noJob: TestJob = { file: '' };

const emptyResult = ({ file }: TestJob): FileResult => ({
  ...{ file, passed: 0, skipped: 0, seconds: 0 },
  ...{ failures: [], comments: [], output: '' },
});

export const v8Flags = [
  // Judging makes much short-lived garbage.
  '--max-semi-space-size=64',
  ...lateOptimizationFlags,
];

/** Runs the waiting files in one process, which asks for the next one when it has time. */
const runProcess = (waiting: TestJob[], options: RunOptions): Promise<void> =>
  new Promise((resolve) => {
    const { testLimitSeconds, stopped, onResult } = options;
    const child = fork(`${packageRoot}/tools/run-tests.ts`, {
      cwd: packageRoot,
      execArgv: [...v8Flags, '--require', `${packageRoot}/tools/register.js`],
      env: { ...process.env, NODE_TAPE_NO_ONLY_TEST: 'true' },
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      // In a process group of its own, we can still find a process whose parent has ended.
      detached: process.platform !== 'win32',
    });
    let job = waiting.shift() ?? noJob;
    let result = emptyResult(job);
    let running = 'the test runner starts';
    let startMs: number | undefined;
    let hasRunAll = false;
    let whyKilled: string | undefined;
    // After a failed assertion, tape exits with 1. That is no second failure.
    let expectedCode = 0;

    function kill(why: string): void {
      const commands = child.pid === undefined ? [] : killWithDescendants(child.pid);
      const list = commands.length > 0 ? ['These processes were still running:', ...commands] : [];
      whyKilled ??= [why, ...list].join('\n');
      // A process that has left the group may hold the pipes open, and `close` waits for them.
      for (const stream of [child.stdout, child.stderr]) stream?.destroy();
    }
    const limit = setTimeout(
      () => kill(`It did not end within ${testLimitSeconds} s.`),
      testLimitSeconds * 1000,
    );
    const stop = () => kill('The run was stopped.');
    stopped?.addEventListener('abort', stop);

    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => (result.output += text));
    }
    child.on('message', (event: TestEvent) => {
      if (whyKilled !== undefined) return;
      if (event.type === 'next') {
        if (startMs !== undefined) {
          result = { ...result, ...event, seconds: (performance.now() - startMs) / 1000 };
          // The last result waits for the process to end, because work that a test has left behind can still fail.
          hasRunAll = waiting.length === 0;
          if (hasRunAll) {
            running = 'nothing fails after the last test';
            return void child.send(noJob);
          }
          onResult(result, job);
          job = waiting.shift() ?? noJob;
          result = emptyResult(job);
        }
        startMs = performance.now();
        child.send(job);
      } else if (event.type === 'test') {
        running = event.text;
        limit.refresh();
      } else if (event.type === 'comment') result.comments.push(event.text);
      else {
        result.failures.push({ test: running, text: event.text });
        expectedCode = 1;
      }
    });
    child.on('close', (code, signal) => {
      clearTimeout(limit);
      stopped?.removeEventListener('abort', stop);
      const ended = `Its process ended (${signal ?? `exit code ${code}`})`;
      const text = hasRunAll
        ? `${ended}. The cause may also be in a file that the process ran earlier.`
        : `${ended} before all tests had run.`;
      if (whyKilled !== undefined || !hasRunAll || (code !== 0 && code !== expectedCode)) {
        result.failures.push({ test: running, text: whyKilled ?? text });
      }
      onResult(result, job);
      resolve();
    });
  });

/** Kills the leader of a process group and all that it has started. Returns their command lines, if the system has `ps`. */
function killWithDescendants(leader: number): string[] {
  const columns = ['pid', 'ppid', 'pgid', 'args'].flatMap((name) => ['-o', `${name}=`]);
  const listing = spawnSync('ps', ['-A', '-ww', ...columns], { encoding: 'utf8' }).stdout ?? '';
  const processes = listing.split('\n').map((line) => {
    const [pid, parent, group, ...words] = line.trim().split(/\s+/);
    return { pid: Number(pid), parent: Number(parent), group: Number(group), words };
  });
  // The loop also visits the processes that it adds.
  const pids = new Set([leader]);
  for (const known of pids) {
    for (const { pid, parent, group } of processes) {
      if (parent === known || group === known) pids.add(pid);
    }
  }
  // Each of them is in the leader's group, or in one that another of them leads.
  for (const pid of pids) killProcessTree(pid);
  return processes
    .filter(({ pid }) => pid !== leader && pids.has(pid))
    .map(({ words }) => `  ${words.join(' ').slice(0, 200)}`);
}
