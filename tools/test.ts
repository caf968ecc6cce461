// `npm test`: runs the test files in several processes at once, and counts the tests that passed.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { command, main, UsageError } from '../lib/terminal/flags.ts';
import { within } from '../apps/website/markdown/files.ts';
import { ProgressLine } from '../lib/terminal/progress-line.ts';
import { runFiles } from './test-processes.ts';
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

/** Several times as long as the slowest test takes on a busy machine. */
const testLimitSecondsOf = { nightly: 3600, long: 900, test: 300 };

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
    const results = await runAndShow(files, testLimitSecondsOf[tier], times);
    const failing = results.filter(({ failures }) => failures.length > 0);
    // One wrong rule fails many tests. But a slower tier is costly to repeat, so its log has everything.
    const limit = tier === 'test' && files.length > 1 ? 1 : Infinity;
    const again = `npm test --${tier === 'test' ? '' : ` --${tier}`}`;
    for (const each of failing) print(`\n${sayFailures(each, `${again} ${each.file}`, limit)}`);
    // So that a run that was stopped between two files can't pass.
    const notRun = files.length - results.length;
    if (notRun > 0) print(`\n${notRun} test files did not run, and count as failed.`);
    const { passed, failed } = totalOf(results);
    print(`\n${passed} passed, ${failed + notRun} failed`);
    process.exitCode = failed + notRun === 0 ? 0 : 1;
  });

const print = (text: string) =>
  console.log(
    process.stdout.isTTY && process.stdout.hasColors() ? text : stripVTControlCharacters(text),
  );

/** Prints the line of each area as soon as it and those before it are done. Returns the results in the order of the files. */
async function runAndShow(
  files: readonly string[],
  testLimitSeconds: number,
  times = false,
): Promise<FileResult[]> {
  const done = new Map<string, FileResult>();
  const resultsOf = (some: readonly string[]) => some.flatMap((file) => done.get(file) ?? []);
  // In the order of their last files, so that no line holds up the next for long.
  const areas = new Set([...new Set(files.map(areaOf).reverse())].reverse());
  const progress = new ProgressLine();
  const onResult = (result: FileResult) => {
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
  };
  // After Ctrl-C, or when CI's time is up, the run still ends with its failures and its total.
  const stopping = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => stopping.abort());
  await runFiles(files, { testLimitSeconds, stopped: stopping.signal, onResult });
  progress.clear();
  return resultsOf(files);
}

if (require.main === module) void main(test);
