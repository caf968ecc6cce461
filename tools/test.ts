// `npm test`: runs the test files in several processes at once, and counts the tests that passed.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { createCommand, runAsMain, UsageError } from '../lib/terminal/flags.ts';
import { listProjectFilesIn } from '../apps/website/markdown/files.ts';
import { ProgressLine } from '../lib/terminal/progress-line.ts';
import type { Shard, TestJob } from './test-files.ts';
import { formatShard, inShard, jobsFor, parseShard, tiers } from './test-files.ts';
import { runFiles } from './test-processes.ts';
import type { FileResult } from './test-report.ts';
import { areaOf, sayArea, sayFailures, totalOf } from './test-report.ts';

interface Flags {
  readonly long?: true;
  readonly nightly?: true;
  readonly except?: readonly string[];
  readonly shard?: Shard;
  readonly times?: true;
}

/** Several times as long as the slowest test takes on a busy machine. */
const testLimitSecondsOf = { nightly: 3600, long: 900, test: 300 };

/** A small number means a chapter. */
const isMeant = (file: string, path: string): boolean =>
  file.includes(/^\d\d?$/.test(path) ? `test/chapters/${path.padStart(2, '0')}-` : path);

export const test = createCommand(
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
  .option('--shard <part>', 'run only one part of the tests, such as 2/4', parseShard)
  .option('--times', 'print the wall time of each file')
  .action(async (paths: readonly string[], { long, nightly, except = [], shard, times }: Flags) => {
    // Threads and processes run the compiled files.
    require('../bin/refresh.js');
    const tier = nightly ? 'nightly' : long ? 'long' : 'test';
    const files = tiers
      .slice(tiers.indexOf(tier))
      .flatMap((each) => listProjectFilesIn('test').filter((file) => file.endsWith(`.${each}.ts`)))
      .filter((file) => paths.length === 0 || paths.some((path) => isMeant(file, path)))
      .filter((file) => !except.some((path) => isMeant(file, path)));
    if (files.length === 0) throw new UsageError(`There is no test file like ${paths.join(' ')}.`);
    const jobs = inShard(jobsFor(files, tier), shard ?? { number: 1, count: 1 });
    if (jobs.length === 0) throw new UsageError('There are too few test files for that shard.');
    const shared = mkdtempSync(join(tmpdir(), 'raft-tests-'));
    process.once('exit', () => rmSync(shared, { recursive: true, force: true }));
    // test/tiers.ts reads these.
    Object.assign(process.env, { TESTS_SHARE: shared, TESTS_TIER: tier });
    const results = await runAndShow(jobs, testLimitSecondsOf[tier], times);
    const failing = results.filter(({ failures }) => failures.length > 0);
    // One wrong rule fails many tests. But a slower tier is costly to repeat, so its log has everything.
    const limit = tier === 'test' && files.length > 1 ? 1 : Infinity;
    const again = `npm test --${tier === 'test' ? '' : ` --${tier}`}`;
    for (const each of failing) print(`\n${sayFailures(each, `${again} ${each.file}`, limit)}`);
    // So that a run that was stopped between two files can't pass.
    const notRun = jobs.length - results.length;
    if (notRun > 0) print(`\n${notRun} test files did not run, and count as failed.`);
    const { passed, failed } = totalOf(results);
    print(`\n${passed} passed, ${failed + notRun} failed`);
    process.exitCode = failed + notRun === 0 ? 0 : 1;
  });

const print = (text: string) =>
  console.log(
    process.stdout.isTTY && process.stdout.hasColors() ? text : stripVTControlCharacters(text),
  );

/** Prints the line of each area as soon as it and those before it are done. Returns the results in the order of the jobs. */
async function runAndShow(
  jobs: readonly TestJob[],
  testLimitSeconds: number,
  times = false,
): Promise<FileResult[]> {
  const done = new Map<TestJob, FileResult>();
  const resultsOf = (some: readonly TestJob[]) => some.flatMap((job) => done.get(job) ?? []);
  // In the order of their last files, so that no line holds up the next for long.
  const areas = new Set([...new Set(jobs.map(({ file }) => areaOf(file)).reverse())].reverse());
  const progress = new ProgressLine();
  const onResult = (result: FileResult, job: TestJob) => {
    const { file, seconds, failures } = result;
    done.set(job, result);
    progress.clear();
    // A run that is timed takes long, and may be stopped before its end.
    const failed = failures.map(({ test, text }) => `\n    ✗ ${test}: ${text}`).join('');
    const part = job.part ? `, part ${formatShard(job.part)}` : '';
    // No CPU time, because a browser and warm processes work for many files, and no system tells for which.
    if (times) print(`  ${seconds.toFixed(1)} s: ${file}${part}${failed}`);
    for (const area of areas) {
      const own = jobs.filter((each) => areaOf(each.file) === area);
      if (!own.every((each) => done.has(each))) break;
      print(sayArea(area, resultsOf(own)));
      areas.delete(area);
    }
    if (process.stderr.isTTY) progress.show(`  ${done.size} of ${jobs.length} test files`);
  };
  // After Ctrl-C, or when CI's time is up, the run still ends with its failures and its total.
  const stopping = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => stopping.abort());
  await runFiles(jobs, { testLimitSeconds, stopped: stopping.signal, onResult });
  progress.clear();
  return resultsOf(jobs);
}

if (require.main === module) void runAsMain(test);
