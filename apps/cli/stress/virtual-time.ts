// The default mode of `stress` for a lab, which is a student's Go code for MIT 6.5840. It builds
// the lab for virtual time, where the clock is simulated and a "plan" (seed, duration, nodes, and
// faults) determines the whole run. It tries many seeds, and simplifies the plan of a failure. Then
// it repeats the run that it will report, this time recording it with the student's prints.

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
  computeExitCode,
  stressExitCodes,
  formatStressLessonCommand,
  prepareLookCloserSection,
  prepareRecordingPath,
} from './results.ts';

/** What the phases of the command share. */
interface Session {
  readonly lab: Lab;
  readonly scenario: BuiltScenario;
  readonly flags: StressFlags;
  readonly signal: AbortSignal;
  readonly progress: ProgressLine;
}

/**
 * `names` is the JSON of the `--names` file. If virtual time is unavailable, this throws
 * NoVirtualTimeError before it has printed a report, so the caller can fall back to real time.
 */
export async function stressInVirtualTime(
  lab: Lab,
  flags: StressFlags,
  names: unknown,
  signal: AbortSignal,
): Promise<void> {
  const buildFolder = createGuardedFolder('raft-lab-');
  const progress = new ProgressLine();
  try {
    progress.show('Building for virtual time. The first build takes about half a minute.');
    const program = await buildLabScenario(lab, buildFolder.path);
    const scenario = { program, title: `${lab.raft} (in virtual time)`, names };
    const session = { lab, scenario, flags, signal, progress };

    // Make the --out folder now, so that a bad path fails before the long search.
    if (flags.out !== undefined) prepareRecordingPath(flags.out, { isLab: true });

    const { tally, outcome } = await findRunToReport(session);
    if (outcome) await reportRun(session, tally, outcome);
    else reportInterruption(session);
  } finally {
    progress.clear();
    buildFolder.remove();
  }
}

/** `outcome` is undefined if the user interrupts the search before any run has ended. */
async function findRunToReport(
  session: Session,
): Promise<{ tally: SeedSearchTally; outcome: ScenarioOutcome | undefined }> {
  const { scenario, flags, signal, progress } = session;
  const defaultRuns = flags.seed === undefined ? defaultStressRuns : 1;
  const runs = flags.runs ?? defaultRuns;
  const pool = new StressThreadPool();
  const tryPlans = createPlanRunner(pool, scenario, signal);
  const showRuns = (done: number, ms: number) =>
    progress.show(
      `${done} of ${formatGroupedCount(runs, 'run')} done, ${formatCoarseDuration(ms)} of virtual time`,
    );
  const showSimplestFailure = ({ seed, ms }: ScenarioOutcome) =>
    progress.show(`Seed ${seed} fails after ${formatMsAsSeconds(ms)}. Looking for a simpler run`);

  try {
    progress.clear();
    showRuns(0, 0);
    const tally = await searchLabSeeds(tryPlans, {
      plan: buildStressPlan(flags, allFaults),
      runs,
      // `electionFaults` replace the plan's faults if the lab turns out to have only elections.
      // They exclude restarts, because persistence is a later part of the lab. Faults that the user
      // has chosen are never replaced.
      electionFaults: flags.faults === undefined ? defaultStressFaults : undefined,
      onProgress: (tallySoFar) => showRuns(tallySoFar.runs, tallySoFar.sums.ms),
    });

    const { failure } = tally;
    // Without a failure, the report shows the first undecided run, or else the last run.
    if (!failure) return { tally, outcome: tally.shown };
    // A user who asks for a single run gets exactly that run.
    if (runs === 1) return { tally, outcome: failure };

    progress.clear();
    showSimplestFailure(failure);
    return { tally, outcome: await shrinkFailingPlan(tryPlans, failure, showSimplestFailure) };
  } finally {
    progress.clear();
    await pool.stop();
  }
}

function reportInterruption({ scenario }: Session): void {
  const says = 'The search was interrupted before its first run finished.';
  const verdict = { heading: 'Could not judge', isBad: true, lines: [['', says]] } as const;
  printSummary({ title: scenario.title, summary: [verdict] });
  process.exitCode = stressExitCodes.undecided;
}

/** Repeats a run from the search in order to record it, and prints the report. */
async function reportRun(
  session: Session,
  tally: SeedSearchTally,
  original: ScenarioOutcome,
): Promise<void> {
  const { scenario, flags, progress } = session;
  const { plan } = original;
  const recording = prepareRecordingPath(flags.out, { isLab: true });
  progress.show(`Recording seed ${plan.seed}, with your program's output`);
  // This run gets no abort signal, so that one Ctrl-C doesn't lose what the search has found. A
  // second Ctrl-C ends the command.
  const run = await runLabScenario({ scenario, plan }, undefined, recording);
  progress.clear();

  // The two runs differ if the lab is not deterministic. A failure in either of them counts.
  const repeated = summarizeScenarioRun(plan, run);
  printSummary({
    title: scenario.title,
    summary: [
      ...buildNondeterminismSections(original, repeated),
      ...summarizeSeedSearch(tally, run.judge, formatStressLessonCommand),
    ],
  });
  process.exitCode = computeExitCode([original.verdict, repeated.verdict], {
    isInterrupted: tally.isInterrupted,
  });

  // Explain how a failure was found, unless it is simply the first run, unchanged.
  const lines: LabeledLine[] = [];
  // The simplification returns the very same object if it finds no simpler run.
  const wasSimplified = original !== tally.failure;
  if (tally.failure && (tally.runs > 1 || wasSimplified)) {
    lines.push(['found', describeHowFound(tally, original)]);
  }
  lines.push(['repeat', formatRepeatCommand(session, plan)]);
  lines.push(['as text', `gzip -dc ${quoteForShell(recording)} | less`]);
  printSummary({ summary: [await prepareLookCloserSection(run.judge, recording, flags, lines)] });
}

/**
 * Returns a command that repeats a run from any folder. It spells out the defaults and each fault,
 * because a later release may change them.
 */
function formatRepeatCommand({ lab, flags }: Session, plan: VirtualRunPlan): string {
  const faults = plan.faults.length > 0 ? plan.faults.join(',') : 'none';
  const args = [
    quoteForShell(lab.raft),
    `--seed ${plan.seed} --seconds ${plan.seconds} --nodes ${plan.nodes} --faults ${faults}`,
  ];
  if (flags.names !== undefined) args.push(`--names ${quoteForShell(resolve(flags.names))}`);
  return `${formatCommand('stress')} ${args.join(' ')}`;
}
