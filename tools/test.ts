// `npm test`: runs the test files in several processes at once, and counts the tests that passed.

import { fork } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { command, main, UsageError } from '../lib/terminal/flags.ts';
import { within } from '../apps/website/markdown/files.ts';
import { root } from '../lib/root.ts';

interface Flags {
  readonly long?: true;
  readonly nightly?: true;
  readonly except?: readonly string[];
  readonly times?: true;
}

/** How the names of test files end. The slowest come first, so that no process has to wait for them at the end. */
export const tiers = ['nightly', 'long', 'test'];

export const test = command(
  'npm test --',
  'Runs the tests. Prints the name of each, and what failed in it.',
)
  .argument('[paths...]', 'run only test files whose path contains one of these')
  .option('--long', 'also run the slow tests, as CI does')
  .option('--nightly', 'run all tests, with more seeds, bugs, and languages')
  .option('--except <paths...>', 'leave out test files whose path contains one of these')
  .option('--times', 'print how long each file takes')
  .action(async (paths: readonly string[], { long, nightly, except = [], times }: Flags) => {
    // Threads and processes run the compiled files.
    require('../bin/refresh.js');
    const tier = nightly ? 'nightly' : long ? 'long' : 'test';
    const files = tiers
      .slice(tiers.indexOf(tier))
      .flatMap((each) => within('test').filter((file) => file.endsWith(`.${each}.ts`)))
      .filter((file) => paths.length === 0 || paths.some((path) => file.includes(path)))
      .filter((file) => !except.some((path) => file.includes(path)));
    if (files.length === 0) throw new UsageError(`There is no test file like ${paths.join(' ')}.`);
    const shared = mkdtempSync(join(tmpdir(), 'raft-tests-'));
    process.once('exit', () => rmSync(shared, { recursive: true, force: true }));
    // test/tiers.ts reads these.
    Object.assign(process.env, { TESTS_SHARE: shared, TESTS_TIER: tier });
    const { passed, failed } = await runFiles(
      files,
      (text) => process.stdout.write(text),
      times ? ['--times'] : [],
    );
    console.log(`${passed} passed, ${failed} failed`);
    process.exitCode = failed === 0 ? 0 : 1;
  });

interface Counts {
  passed: number;
  failed: number;
}

/** Runs test files, and prints the names of their tests and what failed. */
export async function runFiles(
  files: readonly string[],
  print: (text: string) => void,
  flags: readonly string[] = [],
): Promise<Counts> {
  const counts = { passed: 0, failed: 0 };
  const waiting = [...files];
  const runAll = async () => {
    // If a file ends its process, another process runs the files that are left.
    while (waiting.length > 0) await runProcess(waiting, print, counts, flags);
  };
  await Promise.all(Array.from({ length: Math.min(files.length, availableParallelism()) }, runAll));
  return counts;
}

/** Runs the waiting files in one process, which asks for the next one when it has time. */
const runProcess = (
  waiting: string[],
  print: (text: string) => void,
  counts: Counts,
  flags: readonly string[],
): Promise<void> =>
  new Promise((resolve) => {
    const child = fork(`${root}/tools/run-tests.ts`, flags, {
      cwd: root,
      // Judging makes much short-lived garbage.
      execArgv: ['--max-semi-space-size=64', '--require', `${root}/tools/register.js`],
      env: { ...process.env, NODE_TAPE_NO_ONLY_TEST: 'true' },
      stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
    });
    child.on('message', () => child.send(waiting.shift() ?? ''));
    let tap = '';
    let printed = 0;
    const printUpTo = (end: number) => {
      const text = tap.slice(printed, end);
      print(text.replace(/^(ok|TAP|1\.\.|# (next file|tests|pass|fail|ok)\b).*\n|^\n/gm, ''));
      printed = end;
    };
    child.stdout?.setEncoding('utf8').on('data', (text: string) => {
      tap += text;
      // Whole tests, because the other processes print, too.
      printUpTo(Math.max(printed, tap.lastIndexOf('\n# ') + 1));
    });
    child.on('close', () => {
      printUpTo(tap.length);
      const count = (line: RegExp) => tap.match(line)?.length ?? 0;
      counts.passed += count(/^ok/gm);
      // Without a plan at its end, the process has left out some tests.
      counts.failed += count(/^not ok/gm) + (/^1\.\./m.test(tap) ? 0 : 1);
      resolve();
    });
  });

if (require.main === module) void main(test);
