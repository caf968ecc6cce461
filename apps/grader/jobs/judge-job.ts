// Carries out a job that judges a submission for one chapter: loads the node, takes it through the
// phases of judge-node.ts, and turns a failure to load into test results. A submission is a script
// (it has `files`) or an external program (it has a `command`).

import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { chooseLossToShow } from '../../../lib/exercise/attack-progress.ts';
import { buildProblemAtLine } from '../../../lib/type-check/advice/problem-at-line.ts';
import type { Problem } from '../../../lib/exercise/problem.ts';
import { failAllTests } from '../../../lib/grader/report/results.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import type { UnscoredResult } from '../../../lib/grader/report/report.ts';
import type { SourceLocation } from '../../../lib/student-code/errors.ts';
import { LimitError, ProgramError } from '../../../lib/student-code/errors.ts';
import { readExceededBudget } from '../../../lib/grader/child-process/budget-file.ts';
import { DiskFullError, findFullDisk } from '../../../lib/grader/child-process/disk-space.ts';
import type { ExternalProgram } from '../../../lib/grader/child-process/process-node.ts';
import { ProcessNode } from '../../../lib/grader/child-process/process-node.ts';
import type { SubmittedProgram } from '../../../lib/student-code/submitted.ts';
import { requireSubmissionFile, linkSubmittedSource } from '../../../lib/student-code/submitted.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import type { InterimMessage, GradingJob, JobResult } from './job.ts';
import type { JudgingContext, Outcome } from './judge-node.ts';
import { judgeInFull, judgeMutant, runSmokeTest, playAttacks } from './judge-node.ts';
import { BuildError, loadSubmittedNode } from '../submission/load.ts';
import { describeOtherChapter } from '../submission/wrong-chapter.ts';
import { describeOutdatedToolchain } from '../submission/outdated-toolchain.ts';
import { createFirstCrashNotifier } from './first-crash.ts';
import { locateForbiddenGlobal } from './forbidden-global.ts';
import { JobCancelledError, StepWatchdog } from './step-watchdog.ts';
import { createProcessRunner, createScriptRunner } from './runner.ts';
import { shareRuns } from './shared-runs.ts';
import { loadOwnChapter } from '../../own-chapter/load.ts';

type Notify = (interim: InterimMessage) => void;

export async function judgeJob(job: GradingJob, notify: Notify = () => {}): Promise<JobResult> {
  const { chapter, chapterFolder } = job;
  const assignment =
    chapterFolder === undefined ? assignmentNamed(chapter) : loadOwnChapter(chapterFolder);
  if (!assignment) throw new Error(`there is no chapter ${chapter}`);
  const judged = await loadAndJudge(assignment, job, notify);
  if (!('results' in judged)) return judged;
  return { ...judged, results: withWrongChapterNote(judged.results, assignment, job) };
}

async function loadAndJudge(
  assignment: Assignment,
  job: GradingJob,
  notify: Notify,
): Promise<JobResult> {
  try {
    return await (job.kind === 'runs'
      ? gradeRuns(assignment, job, notify)
      : runPrecheck(assignment, job));
  } catch (error) {
    if (error instanceof JobCancelledError) return { results: [] };
    if (error instanceof DiskFullError) throw error;

    const isStudentsFault = error instanceof ProgramError || error instanceof LimitError;
    if (!isStudentsFault) {
      // On a full disk, even our own `mkfifo` fails, and its error has no code that says why.
      if (job.submitted.kind === 'program') throwIfDiskIsFull(job.submitted);
      throw error;
    }

    // The caller may repeat a job that ran out of time, so that is not yet a failure to load.
    if (error instanceof LimitError && error.wasTooSlow) {
      return { stopped: error.message, wasTooSlow: true };
    }

    const location =
      error instanceof ProgramError
        ? (error.location ?? locateForbiddenGlobal(error.refused, job))
        : undefined;
    const problem = buildLoadProblem(error, location, job);
    const results = failAllTests(assignment, `the code cannot be loaded: ${error.message}`, {
      ...location,
      problem,
      failsToLoad: true,
      doubt: describeLoadFailure(job, error.message),
    });
    return {
      results: withReviewNote(results, error instanceof BuildError ? error.doubt : undefined),
    };
  }
}

/** A program that has exceeded its budget is graded, even if it has filled the disk. */
function throwIfDiskIsFull({ budgetFile, folder }: ExternalProgram): void {
  if (readExceededBudget(budgetFile) !== undefined) return;

  const fullDisk = findFullDisk('run', [folder]);
  if (fullDisk) throw fullDisk;
}

function describeLoadFailure({ submitted }: GradingJob, reason: string): string {
  const file =
    submitted.kind === 'script' ? submitted.files.get(submitted.place)?.name : submitted.file;
  const maxLength = 200;
  // Add a period, unless the line already ends a sentence.
  const sentence = sanitizeLine(reason, maxLength).replace(/(?<![.?!…])$/, '.');
  return `${file ?? 'The submission'} cannot be loaded: ${sentence}`;
}

/** If the file seems to belong to another chapter, says so in the failures. The points stay. */
function withWrongChapterNote(
  results: readonly UnscoredResult[],
  assignment: Assignment,
  { submitted }: GradingJob,
) {
  const file = submitted.kind === 'script' ? submitted.files.get(submitted.place) : undefined;
  const says = file && describeOtherChapter(assignment, file);
  if (says === undefined) return results;

  // The results are still worth reading if a test passes, or if there is a main failure (the one
  // shown first), whose run shows what the node lacks. Otherwise the note replaces them.
  if (results.some(({ status, isMain }) => status === 'passed' || isMain)) {
    return withReviewNote(results, says);
  }

  const details = `The grader expected your version of ${exerciseFile(assignment)}, but your node has the same name as another chapter's node. If this is the right file, rename the node's variable, for example to myNode. The grader will then show why the tests fail.`;
  const problem = { says, facts: [details], code: [] };
  const wasTooSlow = results.some((result) => result.wasTooSlow);
  const failure = { doubt: says, details, problem, ...(wasTooSlow && { wasTooSlow }) };
  return failAllTests(assignment, says, failure);
}

function buildLoadProblem(
  { message }: Error,
  location: SourceLocation | undefined,
  { submitted }: GradingJob,
): Problem {
  const says = `Your code cannot be loaded: ${message}`;
  const files = submitted.kind === 'script' ? [...submitted.files.values()] : [];
  const text = files.find(({ name }) => name === location?.file)?.text;
  if (!location || text === undefined) return { says, facts: [], code: [] };
  return buildProblemAtLine(says, { file: location.file, text }, location.line);
}

/**
 * Adds a note to each test that has not passed. The student reads it in `details`, and the
 * instructor in `doubt`, which is listed under "Please check".
 */
const withReviewNote = (
  results: readonly UnscoredResult[],
  doubt: string | undefined,
): readonly UnscoredResult[] =>
  results.map((result) =>
    doubt === undefined || result.status === 'passed'
      ? result
      : {
          ...result,
          doubt: [result.doubt, doubt].filter(Boolean).join(' '),
          details: [result.details, doubt].filter(Boolean).join('\n'),
        },
  );

/** Helps the grading thread by playing its runs from the end of the list. It yields no results. */
async function runPrecheck(assignment: Assignment, job: GradingJob): Promise<JobResult> {
  if (job.submitted.kind === 'program') return { results: [] };
  const runner = await createScriptRunner(job.submitted, { pulse: undefined });
  const node = await runner.fresh();
  const { precheck, lookahead, passedForLater } = shareRuns(job, runner, node);
  precheck.playRunsBackward(assignment, node, job.seed, lookahead);
  return { results: [], passed: passedForLater() };
}

/** The context of a job whose node has not been loaded yet. */
type BaseContext = Omit<JudgingContext, 'runner'>;

function gradeRuns(assignment: Assignment, job: GradingJob, notify: Notify): Promise<JobResult> {
  const { submitted } = job;
  const base = { assignment, job, pulse: new StepWatchdog(job.pulse) };
  return submitted.kind === 'program'
    ? gradeProcess(base, submitted, notify)
    : gradeScript(base, submitted, notify);
}

/**
 * The full grading waits for a retry, so a program that hangs there is given up on sooner. That
 * costs only the early feedback.
 */
const processLimitsInRetry = { secondsPerAnswer: 5 };

async function gradeProcess(
  base: BaseContext,
  program: ExternalProgram,
  notify: Notify,
): Promise<JobResult> {
  const node = await loadSubmittedNode(program, base.job.retries && processLimitsInRetry);
  try {
    const runner = createProcessRunner(node, program, base.job.copyForHidden);
    const { results, passed, knownFailure } = await runPhases({ ...base, runner }, notify);
    // A program may catch the error of a write, and then give a wrong answer.
    if (results.some(({ status }) => status === 'failed')) throwIfDiskIsFull(program);

    const crash = node instanceof ProcessNode ? node.crash : undefined;
    if (!crash) return { results, passed, knownFailure };

    const note =
      crash.during === 'start' ? { doubt: describeLoadFailure(base.job, crash.says) } : {};
    const annotated = results.map((result) => ({ ...result, ...note }));
    return {
      results: withReviewNote(annotated, describeOutdatedToolchain(program.version, crash)),
      knownFailure,
    };
  } finally {
    node.stop();
  }
}

async function gradeScript(
  base: BaseContext,
  submitted: SubmittedProgram,
  notify: Notify,
): Promise<JobResult> {
  const { job } = base;
  const { name, text: written } = requireSubmissionFile(submitted, submitted.place);
  // An exercise may build on the student's earlier exercises (`carried`), which we may quote, too.
  const source = submitted.carried ? linkSubmittedSource(submitted) : { file: name, text: written };
  // `pulse` is the watchdog that notices an endless step. Passing it to a runner also permits that
  // runner to run the script outside the sandbox.
  const pulse = job.skipsSandbox ? base.pulse : undefined;
  const runner = await createScriptRunner(submitted, { pulse });
  return runPhases({ ...base, source, runner }, notify);
}

async function runPhases(context: JudgingContext, notify: Notify): Promise<Outcome> {
  const { job, runner, source } = context;
  if (job.retries) {
    const { retryKnownFailure } = await import('./retry-failure.ts');
    return { results: await retryKnownFailure(context, job.retries), passed: [] };
  }

  // First come the attacks.
  const attacked = await playAttacks(context);
  if (job.isMutant) return { results: await judgeMutant({ ...context, attacked }), passed: [] };
  if (attacked?.shown.length) notify({ attacks: attacked.shown });

  // The `tells…` flags say what the caller wants to hear early. A smoke test is a few quick runs.
  // A script's smoke test reports a crash about as fast as the notifier would, and loading the
  // traced copy for the notifier would delay the feedback on every save.
  const hasFastSmokeTest = job.tellsSmokeTest && job.submitted.kind === 'script';
  const onThrow =
    job.tellsCrash && !hasFastSmokeTest
      ? createFirstCrashNotifier(await runner.traced(), source, (crash) => notify({ crash }))
      : undefined;
  const judging = { ...context, attacked, onThrow };

  // A student who is shown a failed attack already has quick feedback.
  const showsLostAttack = chooseLossToShow(attacked?.shown ?? [])?.problem !== undefined;
  const passedInSmokeTest =
    job.tellsSmokeTest && !showsLostAttack
      ? await runSmokeTest(judging, (smokeTest) => notify({ smokeTest }))
      : [];

  const fullJob = { ...job, passed: [...(job.passed ?? []), ...passedInSmokeTest] };
  const outcome = await judgeInFull({ ...judging, job: fullJob }, (interim) => notify({ interim }));
  return { ...outcome, passed: [...passedInSmokeTest, ...outcome.passed] };
}
