// `stress --tests` runs the tests of MIT 6.5840 on a lab, which is a student's Go code for that
// course. They run in virtual time, where a seed determines the whole run. This file runs each test
// with many seeds, counts the failures, and repeats the most informative run in order to record it.
// A "service" is a later lab that builds on Raft, such as kvraft.

import { closeSync, existsSync, openSync, rmSync, writeSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { ProgressLine } from '../../../lib/terminal/progress-line.ts';
import type { LabeledLine, SummarySection } from '../../../lib/terminal/section.ts';
import { quoteForShell, formatCommand } from '../../../lib/terminal/format-command.ts';
import type { StressJudge } from '../../stress/judge/judge.ts';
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
  computeExitCode,
  formatStressLessonCommand,
  prepareLookCloserSection,
  prepareRecordingPath,
} from './results.ts';

/** One pass over all tests of the Raft lab takes several seconds, so this is a minute or two. */
const defaultRunsForRaft = 20;
/** One pass over the tests of a service takes about a minute of one core. */
const defaultRunsForService = 5;

/** What the phases of the command share. */
interface Session {
  readonly lab: Lab;
  readonly built: Awaited<ReturnType<typeof buildCourseTests>>;
  readonly title: string;
  readonly flags: StressFlags;
  readonly signal: AbortSignal;
  readonly progress: ProgressLine;
}

/** `names` is the JSON of the `--names` file. Throws UsageError or NoVirtualTimeError. */
export async function runCourseTests(
  lab: Lab,
  flags: StressFlags,
  names: unknown,
  signal: AbortSignal,
): Promise<void> {
  const runsPerTest = chooseRunsPerTest(lab, flags);
  // The tests choose their own faults, so only the seed of the plan is needed.
  const { seed } = buildStressPlan(flags, []);
  const buildFolder = createGuardedFolder('raft-lab-');
  const progress = new ProgressLine();

  try {
    progress.show('Building for virtual time. The first build takes about half a minute.');
    const built = await buildCourseTests(lab, buildFolder.path, flags.tests ?? '');
    const title = `${lab.service ?? lab.raft} (in virtual time)`;
    const session = { lab, built, title, flags, signal, progress };

    // Make the --out folder now, so that a bad path fails before the long search.
    if (flags.out !== undefined) prepareRecordingPath(flags.out, { isLab: true });

    const jobs = await createJobs(session, names, seed);
    const [firstJob] = jobs;
    const isSingleRun = firstJob !== undefined && runsPerTest * jobs.length === 1;
    if (isSingleRun) await reportSingleRun(session, firstJob);
    else await reportManyRuns(session, await tallyRuns(session, jobs, runsPerTest));
  } finally {
    progress.clear();
    buildFolder.remove();
  }
}

function chooseRunsPerTest(lab: Lab, flags: StressFlags): number {
  if (flags.runs !== undefined) return flags.runs;
  if (flags.seed !== undefined) return 1;
  return lab.service ? defaultRunsForService : defaultRunsForRaft;
}

/** Returns one job for each test, with the first seed. */
async function createJobs(
  session: Session,
  names: unknown,
  seed: number,
): Promise<CourseTestJob[]> {
  const { lab, built, title, signal } = session;
  const jobs: CourseTestJob[] = [];
  for (const test of built.tests) {
    const job = { program: built.program, title, names, test, seed };
    // The tests of a service announce their servers as they run, so they need no count in advance.
    // For them, the count is 0.
    const servers = lab.service ? 0 : await countTestServers(job, signal);
    jobs.push({ ...job, servers });
  }
  return jobs;
}

/** Runs each job with consecutive seeds on a pool of threads, and counts the outcomes. */
async function tallyRuns(
  { progress, signal }: Session,
  jobs: readonly CourseTestJob[],
  runsPerTest: number,
): Promise<CourseTestTally> {
  // All tests run with one seed before the next, so that an interruption leaves results for each.
  function* generateRuns(): Generator<CourseTestJob> {
    for (let run = 0; run < runsPerTest; run++) {
      for (const job of jobs) yield { ...job, seed: job.seed + run };
    }
  }

  const totalRuns = formatGroupedCount(runsPerTest * jobs.length, 'run');
  const tally = new CourseTestTally();
  const pool = new StressThreadPool();
  try {
    progress.clear();
    progress.show(`Starting ${totalRuns}. Press Ctrl-C to stop and see the results so far.`);
    for await (const [job, outcome] of pool.results(task, generateRuns(), signal)) {
      tally.add(job, outcome);
      progress.show(`Of ${totalRuns}, so far: ${tally.counts}`);
    }
  } finally {
    await pool.stop();
  }
  return tally;
}

async function reportSingleRun(session: Session, job: CourseTestJob): Promise<void> {
  const { title, signal, progress } = session;
  progress.clear();

  const run = await recordAndSummarize(session, job, { title, signal });
  process.exitCode = computeExitCode([computeStressVerdict(run.judge)], {
    isInterrupted: signal.aborted,
  });
  await printLookCloser(session, job, run);
}

async function reportManyRuns(session: Session, tally: CourseTestTally): Promise<void> {
  const { built, title, signal, progress } = session;
  // This is the most informative run, or the last one if no run stands out.
  const { chosen } = tally;
  if (!chosen) throw new UsageError('The tests were interrupted before any of them finished.');

  progress.clear();
  printSummary({
    title,
    summary: tally.sections(built, (job) => formatRepeatCommand(session, job)),
  });
  console.log(signal.aborted ? '\nThe other runs were interrupted.\n' : '');

  // This run gets no abort signal, so that one Ctrl-C doesn't lose a failure that has been found. A
  // second Ctrl-C ends the command.
  const run = await recordAndSummarize(session, chosen, {
    title: `One of these runs: ${chosen.test}, seed ${chosen.seed}`,
  });
  const verdicts = [tally.verdict, computeStressVerdict(run.judge)];
  process.exitCode = computeExitCode(verdicts, { isInterrupted: signal.aborted });
  await printLookCloser(session, chosen, run);
}

interface RecordedRun {
  /** What was concluded from the run's messages. */
  readonly judge: StressJudge;
  readonly recording: string;
}

/** Runs one test, records it together with what the lab prints, and prints its summary. */
async function recordAndSummarize(
  { lab, flags, progress }: Session,
  job: CourseTestJob,
  { title, signal }: { readonly title: string; readonly signal?: AbortSignal },
): Promise<RecordedRun> {
  const recording = prepareRecordingPath(flags.out, { isLab: true });
  // Porcupine, the course's linearizability checker, may write a page. A page that is left from an
  // earlier run would be mistaken for this run's.
  if (lab.service) rmSync(porcupinePagePath(recording), { force: true });

  progress.show(`Recording ${job.test} with seed ${job.seed}, with your program's output`);
  const { judge } = await runCourseTest(job, signal, recording);
  progress.clear();

  printSummary({ title, summary: summarizeStressRun(judge, formatStressLessonCommand) });
  return { judge, recording };
}

/** Prints the end of the report, with the files and commands for examining the recorded run. */
async function printLookCloser(
  session: Session,
  job: CourseTestJob,
  { judge, recording }: RecordedRun,
): Promise<void> {
  const { lab, built, flags } = session;
  const lines: LabeledLine[] = [];
  const porcupinePage = porcupinePagePath(recording);
  if (lab.service && existsSync(porcupinePage)) lines.push(['Porcupine', porcupinePage]);
  lines.push(['prints', await writePrints(recording)]);
  lines.push(['repeat', formatRepeatCommand(session, job)]);

  // Some editions of the course give each server its own process. In virtual time, the servers run
  // in one process and so share the lab's package variables, which the report points out.
  const sections: SummarySection[] = [];
  if (built.sharedVariables) sections.push(buildSharedVariablesSection(built.sharedVariables));
  sections.push(await prepareLookCloserSection(judge, recording, flags, lines));
  printSummary({ summary: sections });
}

/**
 * Writes everything that the lab has printed to a text file, and returns its path. The diagram
 * shows only the prints of one excerpt of the run, and of one group of servers.
 */
async function writePrints(recording: string): Promise<string> {
  const path = join(dirname(recording), 'prints.txt');
  const source = await openLogSource(recording, basename(recording));
  const file = openSync(path, 'w');
  try {
    await exportLabPrints(source, (line) => writeSync(file, line));
  } finally {
    closeSync(file);
  }
  return path;
}

/** Returns a command that repeats a run from any folder. */
function formatRepeatCommand({ lab, flags }: Session, { test, seed }: CourseTestJob): string {
  const exactTestPattern = `^${test}$`;
  const args = [
    quoteForShell(lab.service ?? lab.raft),
    `--tests ${quoteForShell(exactTestPattern)} --seed ${seed}`,
  ];
  if (flags.names !== undefined) args.push(`--names ${quoteForShell(resolve(flags.names))}`);
  return `${formatCommand('stress')} ${args.join(' ')}`;
}
