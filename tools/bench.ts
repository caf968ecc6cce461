// `npm run bench`: measures the simulated cluster, the search, the grader, the database of chapter 13, and the notebook.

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
import { commitsPerSecond } from './bench/commits.ts';
import type { PartName } from './bench/commands.ts';
import { benchCapstones, benchCommands, partNames } from './bench/commands.ts';
import { benchLogs } from './bench/logs.ts';
import { benchNotebook } from './bench/notebook.ts';
import { benchStepper } from './bench/stepper.ts';
import { benchStress } from './bench/stress.ts';
import { benchVirtualTime } from './bench/virtual-time.ts';
import { benchWaits } from './bench/waits.ts';
import { benchWatch } from './bench/watch.ts';
import { parseChapterArgument } from '../apps/cli/common/choose-chapter.ts';

const nodes = ['A', 'B', 'C', 'D', 'E'];
const usualRounds = 7;

/** Prints the median of several rounds, and how far they are apart. */
async function report(what: string, rounds: number, measure: (round: number) => number) {
  const all = Array.from({ length: rounds }, (_, round) => measure(round)).sort((a, b) => a - b);
  const [lowest, median, highest] = [0, rounds >> 1, rounds - 1].map((place) =>
    Math.round(all[place] ?? NaN).toLocaleString('en'),
  );
  console.log(`  ${what.padEnd(24)} ${median} (${lowest} to ${highest})`);
  // Lets Node notice that nobody reads this any more.
  await setImmediate();
}

/** Simulated steps per second: five nodes, mild faults, clients, and all properties checked. */
function stepsPerSecond(chapter: Chapter, seed: number, simulatedMs: number): number {
  const begun = performance.now();
  const run = new Run(chapter.node, { nodes, seed, properties: listChapterProperties(chapter) });
  run.runFor(simulatedMs, { drop: 0.02, duplicate: 0.02, requestEveryMs: 100 });
  return (run.steps * 1000) / (performance.now() - begun);
}

/** States per second of an exhaustive search, which stops at this many. */
function statesPerSecond({ node, properties }: Chapter, limit: number): number {
  const bounds = { terms: 3, log: 2, requests: Infinity, restarts: 0, depth: Infinity };
  const begun = performance.now();
  const { states } = runExhaustiveSearch({
    node,
    nodes: nodes.slice(0, 3),
    properties,
    bounds,
    limit,
  });
  return (states * 1000) / (performance.now() - begun);
}

/** `share` is how much of the usual work is done. */
async function benchSimulation(rounds: number, share: number): Promise<void> {
  console.log(`Node ${process.version}, ${cpus()[0]?.model}, one core, median of ${rounds} rounds`);

  console.log('\nSimulated steps per second, by chapter:');
  for (const chapter of chapters) {
    await report(chapter.name, rounds, (round) => stepsPerSecond(chapter, round, share * 200_000));
  }

  console.log('\nStates searched per second in chapter 4:');
  const states = share * 200_000;
  await report(`of ${states.toLocaleString('en')}`, rounds, () =>
    statesPerSecond(parseChapterArgument('replication'), states),
  );

  console.log(
    '\nCommits per second of three nodes in memory, by the number of requests at a time:',
  );
  for (const [name, requests, commits] of [
    ['prevote', 1, 20_000],
    ['membership', 64, 100],
    ['database', 1, 10_000],
    ['database', 64, 50_000],
  ] as const) {
    const { node } = parseChapterArgument(name);
    await report(`${name}, ${requests}`, rounds, () =>
      commitsPerSecond(node, requests, share * commits),
    );
  }
}

function checkoutAt(path: string): string {
  if (existsSync(join(path, 'dist/apps/cli/main.js'))) return resolve(path);
  throw new UsageError(`${path} is not a checkout in which npm ci has run.`);
}

interface Flags extends Partial<
  Record<'notebook' | 'cluster' | 'stress' | 'watch' | 'logs' | 'stepper' | 'quick', true>
> {
  readonly grading?: true | readonly PartName[];
  readonly virtualTime?: true;
  readonly waits?: true | string;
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
      partNames,
    ),
  )
  .option(
    '--capstones <number>',
    'measure only grading a class of so many capstones',
    positiveIntegerUpTo(1000),
  )
  .option('--stress', 'measure only how fast the messages of a stress run are judged')
  .option('--virtual-time', 'measure only how fast a lab runs in virtual time, and its memory')
  .option(
    '--waits [checkout]',
    "measure only a student's longest waits, and compare them with another checkout's",
  )
  .option('--watch', 'measure only how soon watch answers after a save')
  .option('--stepper', 'measure only how fast the stepper answers a key')
  .option('--logs', 'measure only how fast questions about logs are answered')
  .option(
    '--rounds <number>',
    'how often grading and the simulation are measured',
    positiveIntegerUpTo(99),
  )
  .option('--quick', 'only show, in seconds, that measuring works; the figures mean little')
  .action(async (flags: Flags) => {
    const { grading, rounds, quick, waits } = flags;
    if (waits) return benchWaits(waits === true ? undefined : checkoutAt(waits), rounds);
    if (flags.capstones) return benchCapstones(flags.capstones);
    if (flags.stepper) return benchStepper(quick && 1);
    if (flags.logs) return benchLogs(quick && 10);
    if (flags.stress) return benchStress();
    if (flags.virtualTime) return benchVirtualTime();
    if (flags.watch) return benchWatch({ isShort: quick === true });
    if (grading) {
      return benchCommands(grading === true ? partNames : grading, rounds ?? (quick && 1));
    }
    if (flags.notebook) return benchNotebook();
    if (flags.cluster) return benchCluster();
    if (quick) {
      await benchSimulation(1, 0.01);
      return benchCommands(['start', '3'], 1);
    }
    await benchSimulation(rounds ?? usualRounds, 1);
    benchLogs();
    benchStepper();
    await benchCommands(partNames, rounds);
    await benchWaits(undefined, rounds);
    await benchWatch();
    await benchStress();
    await benchVirtualTime();
    await benchCluster();
    await benchNotebook();
  });

if (require.main === module) void runAsMain(bench);
