// `stress --tests`: runs the course's own tests in virtual time, counts their failures, and shows the run that tells most.

import { closeSync, existsSync, openSync, rmSync, writeSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { ProgressLine } from '../../../lib/terminal/progress-line.ts';
import type { LabeledLine } from '../../../lib/terminal/section.ts';
import { quoted, typed } from '../../../lib/terminal/typed.ts';
import type { Lab } from '../../stress/lab/find.ts';
import { readPrints } from '../../stress/report/prints.ts';
import { summarizeStressRun, verdictOf } from '../../stress/report/summary.ts';
import { plural } from '../../stress/report/words.ts';
import { buildTests } from '../../stress/virtual/course-tests.ts';
import { guardedFolder } from '../../stress/virtual/guard.ts';
import { Pool } from '../../stress/virtual/pool.ts';
import { sharingSection } from '../../stress/virtual/shared-variables.ts';
import type { TestJob } from '../../stress/virtual/test-run.ts';
import { drawingBeside, runTest, serversOf, task } from '../../stress/virtual/test-run.ts';
import { TestTally } from '../../stress/virtual/test-tally.ts';
import { printSummary, sourceOf } from '../common/log-files.ts';
import type { Flags } from './flags.ts';
import { planOf } from './flags.ts';
import { exitCodes, lessonCommand, lookCloser, newRecording } from './results.ts';

/** A pass of all tests takes several seconds, so this is a minute or two. */
const usualRunsOfTest = 20;
/** In a later lab, one pass takes about a minute of one core. */
const usualRunsOfService = 5;

/** Throws UsageError or NoVirtualTime. */
export async function runCourseTests(
  lab: Lab,
  flags: Flags,
  names: unknown,
  signal: AbortSignal,
): Promise<void> {
  const usualRuns = lab.service ? usualRunsOfService : usualRunsOfTest;
  const { runs = flags.seed === undefined ? usualRuns : 1 } = flags;
  const { seed } = planOf(flags, []);
  const build = guardedFolder('raft-lab-');
  const progress = new ProgressLine();
  const repeat = (job: TestJob) => repeatCommand(lab, flags, job);
  try {
    progress.show('Building for virtual time. The first time takes about half a minute.');
    const built = await buildTests(lab, build.path, flags.tests ?? '');
    // A mistake in --out must not cost a long search.
    if (flags.out !== undefined) newRecording(flags.out, true);
    const title = `${lab.service ?? lab.raft} (in virtual time)`;
    const firsts: TestJob[] = [];
    for (const test of built.tests) {
      const job = { program: built.program, title, names, test, seed };
      firsts.push({ ...job, servers: lab.service ? 0 : await serversOf(job, signal) });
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
    const recording = newRecording(flags.out, true);
    const drawing = drawingBeside(recording);
    // That of an earlier run would pass for this one's.
    if (lab.service) rmSync(drawing, { force: true });
    progress.show(`Recording ${chosen.test} with seed ${chosen.seed}, and your prints`);
    // Ctrl-C must not cost a failure that has been found. A second one ends the command.
    const { judge } = await runTest(chosen, tally ? undefined : signal, recording);
    progress.clear();
    printSummary({
      title: tally ? `One of these runs: ${chosen.test}, seed ${chosen.seed}` : title,
      summary: summarizeStressRun(judge, lessonCommand),
    });
    const verdicts = [tally?.verdict, verdictOf(judge), signal.aborted && 'undecided'];
    const worst = (['broken', 'undecided'] as const).find((each) => verdicts.includes(each));
    process.exitCode = exitCodes[worst ?? 'holds'];
    const commands: LabeledLine[] = [
      ...(lab.service && existsSync(drawing) ? [['Porcupine', drawing] as const] : []),
      ...(await writePrints(recording)),
      ['repeat', repeat(chosen)],
    ];
    const sharing = built.sharedVariables ? [sharingSection(built.sharedVariables)] : [];
    printSummary({ summary: [...sharing, await lookCloser(judge, recording, flags, commands)] });
  } finally {
    progress.clear();
    build.remove();
  }
}

/** The diagram has only the prints of one moment and one group. */
async function writePrints(recording: string): Promise<LabeledLine[]> {
  const path = join(dirname(recording), 'prints.txt');
  const source = await sourceOf(recording, basename(recording));
  const file = openSync(path, 'w');
  try {
    await readPrints(source, (line) => writeSync(file, line));
  } finally {
    closeSync(file);
  }
  return [['prints', path]];
}

async function count(
  firsts: readonly TestJob[],
  runs: number,
  progress: ProgressLine,
  signal: AbortSignal,
): Promise<TestTally> {
  // Seed by seed, so that an interruption leaves a figure for every test.
  function* jobs(): Generator<TestJob> {
    for (let run = 0; run < runs; run++)
      for (const job of firsts) yield { ...job, seed: job.seed + run };
  }
  const tally = new TestTally();
  const pool = new Pool();
  try {
    progress.clear();
    progress.show(
      `Starting ${plural(runs * firsts.length, 'run')}. Ctrl-C reports what has ended.`,
    );
    for await (const [job, outcome] of pool.results(task, jobs(), signal)) {
      tally.add(job, outcome);
      progress.show(`Of ${plural(runs * firsts.length, 'run')}, so far: ${tally.counts}`);
    }
  } finally {
    await pool.stop();
  }
  return tally;
}

/** It works from any folder. */
const repeatCommand = (lab: Lab, { names }: Flags, { test, seed }: TestJob) =>
  [
    `${typed('stress')} ${quoted(lab.service ?? lab.raft)} --tests ${quoted(`^${test}$`)} --seed ${seed}`,
    ...(names === undefined ? [] : [`--names ${quoted(resolve(names))}`]),
  ].join(' ');
