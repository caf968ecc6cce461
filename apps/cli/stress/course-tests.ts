// `stress --tests`: runs the course's own tests in virtual time, counts their failures, and shows the run that tells most.

import { closeSync, existsSync, openSync, rmSync, writeSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { ProgressLine } from '../../../lib/terminal/progress-line.ts';
import type { LabeledLine } from '../../../lib/terminal/section.ts';
import { quoteForShell, formatCommand } from '../../../lib/terminal/format-command.ts';
import type { Lab } from '../../stress/lab/find.ts';
import { exportLabPrints } from '../../stress/report/prints.ts';
import { summarizeStressRun, computeStressVerdict } from '../../stress/report/summary.ts';
import { formatGroupedCount } from '../../stress/report/format.ts';
import { buildCourseTests } from '../../stress/virtual/course-tests.ts';
import { createGuardedFolder } from '../../stress/virtual/guarded-folder.ts';
import { StressThreadPool } from '../../stress/virtual/pool.ts';
import { buildSharedVariablesSection } from '../../stress/virtual/shared-variables.ts';
import type { CourseTestJob } from '../../stress/virtual/test-run.ts';
import {
  porcupinePagePath,
  runCourseTest,
  countTestServers,
  task,
} from '../../stress/virtual/test-run.ts';
import { CourseTestTally } from '../../stress/virtual/test-tally.ts';
import { printSummary, openLogSource } from '../common/log-files.ts';
import type { StressFlags } from './flags.ts';
import { buildStressPlan } from './flags.ts';
import {
  stressExitCodes,
  formatStressLessonCommand,
  prepareLookCloserSection,
  prepareRecordingPath,
} from './results.ts';

/** A pass of all tests takes several seconds, so this is a minute or two. */
const usualRunsOfTest = 20;
/** In a later lab, one pass takes about a minute of one core. */
const usualRunsOfService = 5;

/** Throws UsageError or NoVirtualTimeError. */
export async function runCourseTests(
  lab: Lab,
  flags: StressFlags,
  names: unknown,
  signal: AbortSignal,
): Promise<void> {
  const usualRuns = lab.service ? usualRunsOfService : usualRunsOfTest;
  const { runs = flags.seed === undefined ? usualRuns : 1 } = flags;
  const { seed } = buildStressPlan(flags, []);
  const build = createGuardedFolder('raft-lab-');
  const progress = new ProgressLine();
  const repeat = (job: CourseTestJob) => repeatCommand(lab, flags, job);
  try {
    progress.show('Building for virtual time. The first time takes about half a minute.');
    const built = await buildCourseTests(lab, build.path, flags.tests ?? '');
    // A mistake in --out must not cost a long search.
    if (flags.out !== undefined) prepareRecordingPath(flags.out, true);
    const title = `${lab.service ?? lab.raft} (in virtual time)`;
    const firsts: CourseTestJob[] = [];
    for (const test of built.tests) {
      const job = { program: built.program, title, names, test, seed };
      firsts.push({ ...job, servers: lab.service ? 0 : await countTestServers(job, signal) });
    }
    const isSingle = runs * firsts.length === 1;
    const tally = isSingle ? undefined : await count(firsts, runs, progress, signal);
    const chosen = tally ? tally.chosen : firsts[0];
    if (!chosen) throw new UsageError('The tests were interrupted before one of them had ended.');
    progress.clear();
    if (tally) {
      printSummary({ title, summary: tally.sections(built, repeat) });
      console.log(signal.aborted ? '\nThe other runs were interrupted.\n' : '');
    }
    const recording = prepareRecordingPath(flags.out, true);
    const drawing = porcupinePagePath(recording);
    // That of an earlier run would pass for this one's.
    if (lab.service) rmSync(drawing, { force: true });
    progress.show(`Recording ${chosen.test} with seed ${chosen.seed}, and your prints`);
    // Ctrl-C must not cost a failure that has been found. A second one ends the command.
    const { judge } = await runCourseTest(chosen, tally ? undefined : signal, recording);
    progress.clear();
    printSummary({
      title: tally ? `One of these runs: ${chosen.test}, seed ${chosen.seed}` : title,
      summary: summarizeStressRun(judge, formatStressLessonCommand),
    });
    const verdicts = [tally?.verdict, computeStressVerdict(judge), signal.aborted && 'undecided'];
    const worst = (['broken', 'undecided'] as const).find((each) => verdicts.includes(each));
    process.exitCode = stressExitCodes[worst ?? 'holds'];
    const commands: LabeledLine[] = [
      ...(lab.service && existsSync(drawing) ? [['Porcupine', drawing] as const] : []),
      ...(await writePrints(recording)),
      ['repeat', repeat(chosen)],
    ];
    const sharing = built.sharedVariables
      ? [buildSharedVariablesSection(built.sharedVariables)]
      : [];
    printSummary({
      summary: [...sharing, await prepareLookCloserSection(judge, recording, flags, commands)],
    });
  } finally {
    progress.clear();
    build.remove();
  }
}

/** The diagram has only the prints of one moment and one group. */
async function writePrints(recording: string): Promise<LabeledLine[]> {
  const path = join(dirname(recording), 'prints.txt');
  const source = await openLogSource(recording, basename(recording));
  const file = openSync(path, 'w');
  try {
    await exportLabPrints(source, (line) => writeSync(file, line));
  } finally {
    closeSync(file);
  }
  return [['prints', path]];
}

async function count(
  firsts: readonly CourseTestJob[],
  runs: number,
  progress: ProgressLine,
  signal: AbortSignal,
): Promise<CourseTestTally> {
  // Seed by seed, so that an interruption leaves a figure for every test.
  function* jobs(): Generator<CourseTestJob> {
    for (let run = 0; run < runs; run++) {
      for (const job of firsts) yield { ...job, seed: job.seed + run };
    }
  }
  const tally = new CourseTestTally();
  const pool = new StressThreadPool();
  try {
    progress.clear();
    progress.show(
      `Starting ${formatGroupedCount(runs * firsts.length, 'run')}. Ctrl-C reports what has ended.`,
    );
    for await (const [job, outcome] of pool.results(task, jobs(), signal)) {
      tally.add(job, outcome);
      progress.show(
        `Of ${formatGroupedCount(runs * firsts.length, 'run')}, so far: ${tally.counts}`,
      );
    }
  } finally {
    await pool.stop();
  }
  return tally;
}

/** It works from any folder. */
const repeatCommand = (lab: Lab, { names }: StressFlags, { test, seed }: CourseTestJob) =>
  [
    `${formatCommand('stress')} ${quoteForShell(lab.service ?? lab.raft)} --tests ${quoteForShell(`^${test}$`)} --seed ${seed}`,
    ...(names === undefined ? [] : [`--names ${quoteForShell(resolve(names))}`]),
  ].join(' ');
