// `stress` in virtual time: builds a lab, tries many seeds, and runs the one that it reports again, with the student's prints.

import { resolve } from 'node:path';
import { ProgressLine } from '../../../lib/terminal/progress-line.ts';
import type { LabeledLine } from '../../../lib/terminal/section.ts';
import { quoted, typed } from '../../../lib/terminal/typed.ts';
import { allFaults, usualFaults } from '../../stress/faults.ts';
import type { Lab } from '../../stress/lab/find.ts';
import {
  sayDuration,
  sayFound,
  searchSummary,
  unrepeatedSections,
} from '../../stress/report/search.ts';
import { saySeconds, plural } from '../../stress/report/words.ts';
import { guardedFolder } from '../../stress/virtual/guard.ts';
import { Pool } from '../../stress/virtual/pool.ts';
import { buildScenario } from '../../stress/virtual/scenario.ts';
import type { Plan, Scenario, Tried } from '../../stress/virtual/scenario-run.ts';
import { runScenario, triedOf } from '../../stress/virtual/scenario-run.ts';
import type { Tally } from '../../stress/virtual/search.ts';
import { search, tryingIn } from '../../stress/virtual/search.ts';
import { shorten } from '../../stress/virtual/shorten.ts';
import { printSummary } from '../common/log-files.ts';
import type { Flags } from './flags.ts';
import { planOf, usualRuns } from './flags.ts';
import { exitCodes, lessonCommand, lookCloser, newRecording } from './results.ts';

/** What the steps of the command share. */
interface Session {
  readonly lab: Lab;
  readonly scenario: Scenario;
  readonly flags: Flags;
  readonly signal: AbortSignal;
  readonly progress: ProgressLine;
}

/** Throws NoVirtualTime before it has printed anything. */
export async function inVirtualTime(
  lab: Lab,
  flags: Flags,
  names: unknown,
  signal: AbortSignal,
): Promise<void> {
  const build = guardedFolder('raft-lab-');
  const progress = new ProgressLine();
  try {
    progress.show('Building for virtual time. The first time takes about half a minute.');
    const program = await buildScenario(lab, build.path);
    const scenario = { program, title: `${lab.raft} (in virtual time)`, names };
    const session = { lab, scenario, flags, signal, progress };
    // A mistake in --out must not cost a long search.
    if (flags.out !== undefined) newRecording(flags.out, true);
    const [tally, shown] = await findRun(session);
    if (shown) await reportRun(session, tally, shown);
    else reportInterruption(session);
  } finally {
    progress.clear();
    build.remove();
  }
}

/** There is no run to show if the user interrupts the search before one has ended. */
async function findRun({
  scenario,
  flags,
  signal,
  progress,
}: Session): Promise<[Tally, Tried | undefined]> {
  const { runs = flags.seed === undefined ? usualRuns : 1 } = flags;
  const pool = new Pool();
  const tryPlans = tryingIn(pool, scenario, signal);
  const showRuns = (done: number, ms: number) =>
    progress.show(`${done} of ${plural(runs, 'run')} done, ${sayDuration(ms)} of virtual time`);
  const showBest = ({ seed, ms }: Tried) =>
    progress.show(`Seed ${seed} fails after ${saySeconds(ms)}. Looking for a simpler run`);
  try {
    progress.clear();
    showRuns(0, 0);
    const tally = await search(tryPlans, {
      plan: planOf(flags, allFaults),
      runs,
      // Persistence is a later part of the lab.
      electionFaults: flags.faults === undefined ? usualFaults : undefined,
      onProgress: (each) => showRuns(each.runs, each.sums.ms),
    });
    const { failure, shown } = tally;
    if (!failure) return [tally, shown];
    if (runs === 1) return [tally, failure];
    progress.clear();
    showBest(failure);
    return [tally, await shorten(tryPlans, failure, showBest)];
  } finally {
    progress.clear();
    await pool.stop();
  }
}

function reportInterruption({ scenario }: Session): void {
  const says = 'The search was interrupted before its first run had ended.';
  const verdict = { heading: 'Could not judge', isBad: true, lines: [['', says]] } as const;
  printSummary({ title: scenario.title, summary: [verdict] });
  process.exitCode = exitCodes.undecided;
}

async function reportRun(session: Session, tally: Tally, first: Tried): Promise<void> {
  const { scenario, flags, progress } = session;
  const { plan } = first;
  const recording = newRecording(flags.out, true);
  progress.show(`Recording seed ${plan.seed}, with your prints`);
  // Ctrl-C must not cost what has been found. A second one ends the command.
  const run = await runScenario({ scenario, plan }, undefined, recording);
  progress.clear();
  const second = triedOf(plan, run);
  printSummary({
    title: scenario.title,
    summary: [
      ...unrepeatedSections(first, second),
      ...searchSummary(tally, run.judge, lessonCommand),
    ],
  });
  // What either of the two runs has shown stands.
  const verdicts = [first.verdict, second.verdict, tally.isInterrupted && 'undecided'];
  process.exitCode =
    exitCodes[
      (['broken', 'undecided'] as const).find((each) => verdicts.includes(each)) ?? 'holds'
    ];
  const isFound = tally.failure && (tally.runs > 1 || first !== tally.failure);
  const commands: LabeledLine[] = [
    ...(isFound ? [['found', sayFound(tally, first)] as const] : []),
    ['repeat', repeatCommand(session, plan)],
    ['as text', `gzip -dc ${quoted(recording)} | less`],
  ];
  printSummary({ summary: [await lookCloser(run.judge, recording, flags, commands)] });
}

/** It works from any folder. It names the defaults and each fault, because a later version may have others. */
const repeatCommand = (
  { lab, flags: { names } }: Session,
  { seed, seconds, nodes, faults }: Plan,
) =>
  [
    `${typed('stress')} ${quoted(lab.raft)} --seed ${seed} --seconds ${seconds} --nodes ${nodes}`,
    `--faults ${faults.join(',') || 'none'}`,
    ...(names === undefined ? [] : [`--names ${quoted(resolve(names))}`]),
  ].join(' ');
