// `npm test`: runs the test files in several processes at once, and counts the tests that passed.

import { fork } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { command, main, UsageError } from '../lib/terminal/flags.ts';
import { within } from '../apps/website/markdown/files.ts';
import { root } from '../lib/root.ts';
import { ProgressLine } from '../lib/terminal/progress-line.ts';
import type { TestEvent } from './run-tests.ts';
import type { FileResult } from './test-report.ts';
import { areaOf, isOfBook, sayArea, sayFailures, totalOf } from './test-report.ts';

interface Flags {
  readonly long?: true;
  readonly nightly?: true;
  readonly except?: readonly string[];
  readonly times?: true;
}

/** How the names of test files end. The slowest come first, so that no process has to wait for them at the end. */
export const tiers = ['nightly', 'long', 'test'];

/** A small number means a chapter. */
const isMeant = (file: string, path: string): boolean =>
  file.includes(/^\d\d?$/.test(path) ? `test/chapters/${path.padStart(2, '0')}-` : path);

const bookFirst = (one: string, other: string) => Number(isOfBook(other)) - Number(isOfBook(one));

export const test = command(
  'npm test --',
  'Runs the tests. Prints a line for each chapter and each other area, and then what failed.',
)
  .argument(
    '[paths...]',
    'run only these chapters, such as 7, and the test files whose path contains one of these',
  )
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
      .filter((file) => paths.length === 0 || paths.some((path) => isMeant(file, path)))
      .filter((file) => !except.some((path) => isMeant(file, path)))
      .sort(bookFirst);
    if (files.length === 0) throw new UsageError(`There is no test file like ${paths.join(' ')}.`);
    const shared = mkdtempSync(join(tmpdir(), 'raft-tests-'));
    process.once('exit', () => rmSync(shared, { recursive: true, force: true }));
    // test/tiers.ts reads these.
    Object.assign(process.env, { TESTS_SHARE: shared, TESTS_TIER: tier });
    const results = await runAndShow(files, times);
    const failing = results.filter(({ failures }) => failures.length > 0);
    // One wrong rule fails many tests. But a slower tier is costly to repeat, so its log has everything.
    const limit = tier === 'test' && files.length > 1 ? 1 : Infinity;
    const again = `npm test --${tier === 'test' ? '' : ` --${tier}`}`;
    for (const each of failing) print(`\n${sayFailures(each, `${again} ${each.file}`, limit)}`);
    const { passed, failed } = totalOf(results);
    print(`\n${passed} passed, ${failed} failed`);
    process.exitCode = failed === 0 ? 0 : 1;
  });

const print = (text: string) =>
  console.log(
    process.stdout.isTTY && process.stdout.hasColors() ? text : stripVTControlCharacters(text),
  );

/** Prints the line of each area as soon as it and those before it are done. Returns the results in the order of the files. */
async function runAndShow(files: readonly string[], times = false): Promise<FileResult[]> {
  const done = new Map<string, FileResult>();
  const resultsOf = (some: readonly string[]) => some.flatMap((file) => done.get(file) ?? []);
  // In the order of their last files, so that no line holds up the next for long.
  const areas = new Set([...new Set(files.map(areaOf).reverse())].reverse());
  const progress = new ProgressLine();
  await runFiles(files, (result) => {
    const { file, seconds, cpuSeconds, failures } = result;
    done.set(file, result);
    progress.clear();
    // A run that is timed takes long, and may be stopped before its end.
    const failed = failures.map(({ test, text }) => `\n    ✗ ${test}: ${text}`).join('');
    if (times)
      print(`  ${seconds.toFixed(1)} s, ${cpuSeconds.toFixed(1)} s of CPU: ${file}${failed}`);
    for (const area of areas) {
      const own = files.filter((each) => areaOf(each) === area);
      if (!own.every((each) => done.has(each))) break;
      print(sayArea(area, resultsOf(own)));
      areas.delete(area);
    }
    if (process.stderr.isTTY) progress.show(`  ${done.size} of ${files.length} test files`);
  });
  progress.clear();
  return resultsOf(files);
}

type OnResult = (result: FileResult) => void;

/** Runs test files, and hands over the result of each when it ends. */
export async function runFiles(files: readonly string[], onResult: OnResult): Promise<void> {
  const waiting = [...files];
  const runAll = async () => {
    // If a file ends its process, another process runs the files that are left.
    while (waiting.length > 0) await runProcess(waiting, onResult);
  };
  await Promise.all(Array.from({ length: Math.min(files.length, availableParallelism()) }, runAll));
}

const emptyResult = (file = ''): FileResult => ({
  ...{ file, passed: 0, skipped: 0, seconds: 0, cpuSeconds: 0 },
  ...{ failures: [], comments: [], output: '' },
});

/** Runs the waiting files in one process, which asks for the next one when it has time. */
const runProcess = (waiting: string[], onResult: OnResult): Promise<void> =>
  new Promise((resolve) => {
    const child = fork(`${root}/tools/run-tests.ts`, {
      cwd: root,
      // Judging makes much short-lived garbage.
      execArgv: ['--max-semi-space-size=64', '--require', `${root}/tools/register.js`],
      env: { ...process.env, NODE_TAPE_NO_ONLY_TEST: 'true' },
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    });
    let result = emptyResult(waiting.shift());
    let running = 'the test runner starts';
    let startMs: number | undefined;
    let hasRunAll = false;
    // After a failed assertion, tape exits with 1. That is no second failure.
    let expectedCode = 0;
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding('utf8').on('data', (text: string) => (result.output += text));
    child.on('message', (event: TestEvent) => {
      if (event.type === 'next') {
        if (startMs !== undefined) {
          result = { ...result, ...event, seconds: (performance.now() - startMs) / 1000 };
          // The last result waits for the process to end, because work that a test has left behind can still fail.
          hasRunAll = waiting.length === 0;
          if (hasRunAll) {
            running = 'nothing fails after the last test';
            return void child.send('');
          }
          onResult(result);
          result = emptyResult(waiting.shift());
        }
        startMs = performance.now();
        child.send(result.file);
      } else if (event.type === 'test') running = event.text;
      else if (event.type === 'comment') result.comments.push(event.text);
      else {
        result.failures.push({ test: running, text: event.text });
        expectedCode = 1;
      }
    });
    child.on('close', (code, signal) => {
      const ended = `Its process ended (${signal ?? `exit code ${code}`})`;
      const text = hasRunAll
        ? `${ended}. The cause may also be in a file that the process ran earlier.`
        : `${ended} before all tests had run.`;
      if (!hasRunAll || (code !== 0 && code !== expectedCode))
        result.failures.push({ test: running, text });
      onResult(result);
      resolve();
    });
  });

if (require.main === module) void main(test);
