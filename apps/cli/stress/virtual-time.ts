// `stress` in virtual time: builds a lab, tries many seeds, and runs the one that it reports again, with the student's prints.

import { resolve } from 'node:path';
import { ProgressLine } from '../../../lib/terminal/progress-line.ts';
import type { LabeledLine } from '../../../lib/terminal/section.ts';
import { quoteForShell, formatCommand } from '../../../lib/terminal/format-command.ts';
import { allFaults, defaultStressFaults } from '../../stress/faults.ts';
import type { Lab } from '../../stress/lab/find.ts';
import {
  formatCoarseDuration,
  describeHowFound,
  summarizeSeedSearch,
  buildNondeterminismSections,
} from '../../stress/report/search.ts';
import { formatMsAsSeconds, formatGroupedCount } from '../../stress/report/format.ts';
import { createGuardedFolder } from '../../stress/virtual/guarded-folder.ts';
import { StressThreadPool } from '../../stress/virtual/pool.ts';
import { buildLabScenario } from '../../stress/virtual/scenario.ts';
import type {
  VirtualRunPlan,
  BuiltScenario,
  ScenarioOutcome,
} from '../../stress/virtual/scenario-run.ts';
import { runLabScenario, summarizeScenarioRun } from '../../stress/virtual/scenario-run.ts';
import type { SeedSearchTally } from '../../stress/virtual/search.ts';
import { searchLabSeeds, createPlanRunner } from '../../stress/virtual/search.ts';
import { shrinkFailingPlan } from '../../stress/virtual/shrink.ts';
import { printSummary } from '../common/log-files.ts';
import type { StressFlags } from './flags.ts';
import { buildStressPlan, defaultStressRuns } from './flags.ts';
import {
  stressExitCodes,
  formatStressLessonCommand,
  prepareLookCloserSection,
  prepareRecordingPath,
} from './results.ts';

/** What the steps of the command share. */
interface Session {
  readonly lab: Lab;
  readonly scenario: BuiltScenario;
  readonly flags: StressFlags;
  readonly signal: AbortSignal;
  readonly progress: ProgressLine;
}

/** Throws NoVirtualTimeError before it has printed anything. */
export async function stressInVirtualTime(
  lab: Lab,
  flags: StressFlags,
  names: unknown,
  signal: AbortSignal,
): Promise<void> {
  const build = createGuardedFolder('raft-lab-');
  const progress = new ProgressLine();
  try {
    progress.show('Building for virtual time. The first time takes about half a minute.');
    const program = await buildLabScenario(lab, build.path);
    const scenario = { program, title: `${lab.raft} (in virtual time)`, names };
    const session = { lab, scenario, flags, signal, progress };
    // A mistake in --out must not cost a long search.
    if (flags.out !== undefined) prepareRecordingPath(flags.out, true);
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
}: Session): Promise<[SeedSearchTally, ScenarioOutcome | undefined]> {
  const { runs = flags.seed === undefined ? defaultStressRuns : 1 } = flags;
  const pool = new StressThreadPool();
  const tryPlans = createPlanRunner(pool, scenario, signal);
  const showRuns = (done: number, ms: number) =>
    progress.show(
      `${done} of ${formatGroupedCount(runs, 'run')} done, ${formatCoarseDuration(ms)} of virtual time`,
    );
  const showBest = ({ seed, ms }: ScenarioOutcome) =>
    progress.show(`Seed ${seed} fails after ${formatMsAsSeconds(ms)}. Looking for a simpler run`);
  try {
    progress.clear();
    showRuns(0, 0);
    const tally = await searchLabSeeds(tryPlans, {
      plan: buildStressPlan(flags, allFaults),
      runs,
      // Persistence is a later part of the lab.
      electionFaults: flags.faults === undefined ? defaultStressFaults : undefined,
      onProgress: (each) => showRuns(each.runs, each.sums.ms),
    });
    const { failure, shown } = tally;
    if (!failure) return [tally, shown];
    if (runs === 1) return [tally, failure];
    progress.clear();
    showBest(failure);
    return [tally, await shrinkFailingPlan(tryPlans, failure, showBest)];
  } finally {
    progress.clear();
    await pool.stop();
  }
}

function reportInterruption({ scenario }: Session): void {
  const says = 'The search was interrupted before its first run had ended.';
  const verdict = { heading: 'Could not judge', isBad: true, lines: [['', says]] } as const;
  printSummary({ title: scenario.title, summary: [verdict] });
  process.exitCode = stressExitCodes.undecided;
}

async function reportRun(
  session: Session,
  tally: SeedSearchTally,
  first: ScenarioOutcome,
): Promise<void> {
  const { scenario, flags, progress } = session;
  const { plan } = first;
  const recording = prepareRecordingPath(flags.out, true);
  progress.show(`Recording seed ${plan.seed}, with your prints`);
  // Ctrl-C must not cost what has been found. A second one ends the command.
  const run = await runLabScenario({ scenario, plan }, undefined, recording);
  progress.clear();
  const second = summarizeScenarioRun(plan, run);
  printSummary({
    title: scenario.title,
    summary: [
      ...buildNondeterminismSections(first, second),
      ...summarizeSeedSearch(tally, run.judge, formatStressLessonCommand),
    ],
  });
  // What either of the two runs has shown stands.
  const verdicts = [first.verdict, second.verdict, tally.isInterrupted && 'undecided'];
  process.exitCode =
    stressExitCodes[
      (['broken', 'undecided'] as const).find((each) => verdicts.includes(each)) ?? 'holds'
    ];
  const isFound = tally.failure && (tally.runs > 1 || first !== tally.failure);
  const commands: LabeledLine[] = [
    ...(isFound ? [['found', describeHowFound(tally, first)] as const] : []),
    ['repeat', repeatCommand(session, plan)],
    ['as text', `gzip -dc ${quoteForShell(recording)} | less`],
  ];
  printSummary({
    summary: [await prepareLookCloserSection(run.judge, recording, flags, commands)],
  });
}

/** It works from any folder. It names the defaults and each fault, because a later version may have others. */
const repeatCommand = (
  { lab, flags: { names } }: Session,
  { seed, seconds, nodes, faults }: VirtualRunPlan,
) =>
  [
    `${formatCommand('stress')} ${quoteForShell(lab.raft)} --seed ${seed} --seconds ${seconds} --nodes ${nodes}`,
    `--faults ${faults.join(',') || 'none'}`,
    ...(names === undefined ? [] : [`--names ${quoteForShell(resolve(names))}`]),
  ].join(' ');
