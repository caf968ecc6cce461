// `npm run bench` measures how fast the project is on this machine. This file has the command and
// the in-memory benchmarks of the simulator; the other benchmarks are in tools/bench/. Some are
// named after what they measure: the notebook is the website, the stepper shows a simulated run in
// the terminal, and `stress` tests a student's real server processes.

import { existsSync } from 'node:fs';
import { cpus } from 'node:os';
import { join, resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { Option } from 'commander';
import { gradedChapters as chapters } from '../chapters/chapters.ts';
import { Run } from '../lib/cluster/run.ts';
import type { Chapter } from '../lib/chapter/scenario.ts';
import { listChapterProperties } from '../lib/chapter/scenario.ts';
import { runExhaustiveSearch } from '../lib/search/exhaustive/search.ts';
import {
  createCommand,
  runAsMain,
  UsageError,
  positiveIntegerUpTo,
} from '../lib/terminal/flags.ts';
import { benchCluster } from './bench/cluster.ts';
import { measureCommitsPerSecond } from './bench/commits.ts';
import type { CommandBenchmarkName } from './bench/commands.ts';
import { benchCapstones, benchCommands, commandBenchmarkNames } from './bench/commands.ts';
import { benchLogs } from './bench/logs.ts';
import { benchNotebook } from './bench/notebook.ts';
import { benchStepper } from './bench/stepper.ts';
import { benchStress } from './bench/stress.ts';
import { benchVirtualTime } from './bench/virtual-time.ts';
import type { WaitGroupName } from './bench/waits.ts';
import { benchWaits, waitGroupNames } from './bench/waits.ts';
import { benchWatch } from './bench/watch.ts';
import { parseChapterArgument } from '../apps/cli/common/choose-chapter.ts';

const nodes = ['A', 'B', 'C', 'D', 'E'];
const defaultRounds = 7;

/** Prints the median of several rounds, followed by the lowest and the highest result. */
async function printMedian(label: string, rounds: number, measure: (round: number) => number) {
  const results = Array.from({ length: rounds }, (_, round) => measure(round));
  results.sort((a, b) => a - b);

  const formatAt = (position: number) => Math.round(results[position] ?? NaN).toLocaleString('en');
  const median = formatAt(Math.floor(rounds / 2));
  console.log(`  ${label.padEnd(24)} ${median} (${formatAt(0)} to ${formatAt(rounds - 1)})`);

  // Measuring blocks the event loop. This lets Node notice that stdout was closed, as by `| head`.
  await setImmediate();
}

/** Simulates five nodes with mild faults and clients, and checks the chapter's properties. */
function measureStepsPerSecond(chapter: Chapter, seed: number, simulatedMs: number): number {
  const startMs = performance.now();
  const run = new Run(chapter.node, { nodes, seed, properties: listChapterProperties(chapter) });
  run.runFor(simulatedMs, { drop: 0.02, duplicate: 0.02, requestEveryMs: 100 });
  return (run.steps * 1000) / (performance.now() - startMs);
}

/** Runs an exhaustive search on three nodes until it has visited `limit` states. */
function measureStatesPerSecond({ node, properties }: Chapter, limit: number): number {
  const bounds = { terms: 3, log: 2, requests: Infinity, restarts: 0, depth: Infinity };
  const startMs = performance.now();
  const { states } = runExhaustiveSearch({
    node,
    nodes: nodes.slice(0, 3),
    properties,
    bounds,
    limit,
  });
  return (states * 1000) / (performance.now() - startMs);
}

/** `workFraction` scales the length of each round: 1 is the full benchmark. */
async function benchSimulation(rounds: number, workFraction = 1): Promise<void> {
  console.log(`Node ${process.version}, ${cpus()[0]?.model}, one core, median of ${rounds} rounds`);

  console.log('\nSimulated steps per second, by chapter:');
  for (const chapter of chapters) {
    await printMedian(chapter.name, rounds, (round) =>
      measureStepsPerSecond(chapter, round, workFraction * 200_000),
    );
  }

  console.log('\nStates searched per second in chapter 4:');
  const states = workFraction * 200_000;
  await printMedian(`of ${states.toLocaleString('en')}`, rounds, () =>
    measureStatesPerSecond(parseChapterArgument('replication'), states),
  );

  console.log(
    '\nCommits per second of three nodes in memory, by the number of requests at a time:',
  );
  for (const { name, requests, commits } of [
    { name: 'prevote', requests: 1, commits: 20_000 },
    { name: 'membership', requests: 64, commits: 100 },
    { name: 'database', requests: 1, commits: 10_000 },
    { name: 'database', requests: 64, commits: 50_000 },
  ]) {
    const { node } = parseChapterArgument(name);
    await printMedian(`${name}, ${requests}`, rounds, () =>
      measureCommitsPerSecond(node, requests, workFraction * commits),
    );
  }
}

function resolveCheckout(path: string): string {
  if (existsSync(join(path, 'dist/apps/cli/main.js'))) return resolve(path);
  throw new UsageError(
    `The folder ${path} is not a built checkout of this project. Pass a checkout in which you have run \`npm ci\`.`,
  );
}

interface Flags extends Partial<
  Record<'notebook' | 'cluster' | 'stress' | 'watch' | 'logs' | 'stepper' | 'quick', true>
> {
  /** The benchmarks to run, or true if the flag names none, which means all of them. */
  readonly grading?: true | readonly CommandBenchmarkName[];
  readonly virtualTime?: true;
  /** The path of a checkout to compare with, or true if the flag names none. */
  readonly waits?: true | string;
  readonly only?: readonly WaitGroupName[];
  readonly rounds?: number;
  readonly capstones?: number;
}

export const bench = createCommand(
  'npm run bench --',
  'Measures how fast the cluster, the search, the grader, the database, and the notebook are on this machine.',
)
  .option('--notebook', 'measure only the notebook, in a browser')
  .option('--cluster', 'measure only a real cluster, and etcd if it is installed')
  .addOption(
    new Option('--grading [parts...]', 'measure only grading and the start of a chapter').choices(
      commandBenchmarkNames,
    ),
  )
  .option(
    '--capstones <number>',
    'measure only the grading of a class with this many capstone submissions',
    positiveIntegerUpTo(1000),
  )
  .option('--stress', 'measure only how fast the messages of a stress run are judged')
  .option('--virtual-time', 'measure only the speed and memory use of a lab in virtual time')
  .option(
    '--waits [checkout]',
    "measure only a student's longest waits, and compare them with another checkout if you pass one",
  )
  .addOption(
    new Option('--only <waits...>', 'measure only these parts of `--waits`')
      .choices(waitGroupNames)
      .implies({ waits: true }),
  )
  .option('--watch', 'measure only how soon `watch` responds after a save')
  .option('--stepper', 'measure only how fast the stepper responds to a keypress')
  .option('--logs', 'measure only how fast questions about logs are answered')
  .option(
    '--rounds <number>',
    'how many times to measure grading and the simulation',
    positiveIntegerUpTo(99),
  )
  .option(
    '--quick',
    'just check that the benchmarks work; takes seconds, but the numbers are unreliable',
  )
  .action(runBenchmarks);

async function runBenchmarks(flags: Flags): Promise<void> {
  const { grading, rounds, quick, waits } = flags;

  if (waits) {
    const otherCheckout = waits === true ? undefined : resolveCheckout(waits);
    return benchWaits(otherCheckout, rounds, flags.only);
  }
  if (flags.capstones) return benchCapstones(flags.capstones);
  if (flags.stepper) return benchStepper(quick ? { chapterCount: 1 } : {});
  if (flags.logs) return benchLogs(quick ? { gridCount: 10 } : {});
  if (flags.stress) return benchStress();
  if (flags.virtualTime) return benchVirtualTime();
  if (flags.watch) return benchWatch({ isShort: quick === true });
  if (grading) {
    const names = grading === true ? commandBenchmarkNames : grading;
    const quickRounds = quick ? 1 : undefined;
    return benchCommands(names, rounds ?? quickRounds);
  }
  if (flags.notebook) return benchNotebook();
  if (flags.cluster) return benchCluster();

  return quick ? benchQuickSample() : benchEverything(rounds);
}

async function benchQuickSample(): Promise<void> {
  const rounds = 1;
  const workFraction = 0.01;
  await benchSimulation(rounds, workFraction);
  await benchCommands(['start', '3'], rounds);
}

/** Without `rounds`, each benchmark uses its own default. */
async function benchEverything(rounds: number | undefined): Promise<void> {
  await benchSimulation(rounds ?? defaultRounds);
  benchLogs();
  benchStepper();
  await benchCommands(commandBenchmarkNames, rounds);
  await benchWaits(undefined, rounds);
  await benchWatch();
  await benchStress();
  await benchVirtualTime();
  await benchCluster();
  await benchNotebook();
}

if (require.main === module) void runAsMain(bench);
