// Carries out a job that judges a submission for one chapter. If an exercise is unfinished, our rules stand in for the rest.

import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { chooseLossToShow } from '../../../lib/exercise/attack-progress.ts';
import { listGaps } from '../../../lib/exercise/gaps.ts';
import { buildProblemAtLine } from '../../../lib/grader/compiler-errors/problem-at-line.ts';
import type { Problem } from '../../../lib/exercise/problem.ts';
import { markResultsUnfinished, failAllTests } from '../../../lib/grader/report/results.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import type { UnscoredResult } from '../../../lib/grader/report/manifest.ts';
import type { SourceLocation } from '../../../lib/grader/sandbox/errors.ts';
import { LimitError, ProgramError } from '../../../lib/grader/sandbox/errors.ts';
import { ProcessNode } from '../../../lib/grader/sandbox/process-node.ts';
import type { SubmittedProgram } from '../../../lib/grader/sandbox/submitted.ts';
import {
  requireSubmissionFile,
  linkSubmittedSource,
  withExerciseText,
} from '../../../lib/grader/sandbox/submitted.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import type { InterimMessage, GradingJob, JobResult } from './job.ts';
import type { JudgingContext } from './judge-node.ts';
import { judgeInFull, runSmokeTest, playAttacks } from './judge-node.ts';
import { BuildError, loadSubmittedNode } from '../submission/load.ts';
import { describeOtherChapter } from '../submission/wrong-chapter.ts';
import { describeOutdatedToolchain } from '../submission/outdated-toolchain.ts';
import { createFirstCrashNotifier } from './first-crash.ts';
import { locateForbiddenGlobal } from './forbidden-global.ts';
import { JobCancelledError, StepWatchdog } from './step-watchdog.ts';
import { createProcessRunner, createScriptRunner } from './runner.ts';
import { shareRuns } from './shared-runs.ts';

type Tell = (interim: InterimMessage) => void;

export async function judgeJob(job: GradingJob, tell: Tell = () => {}): Promise<JobResult> {
  const assignment = assignmentNamed(job.chapter);
  if (!assignment) throw new Error(`there is no chapter ${job.chapter}`);
  const judged = await loadAndJudge(assignment, job, tell);
  if (!('results' in judged)) return judged;
  return { ...judged, results: withOtherChapter(judged.results, assignment, job) };
}

async function loadAndJudge(
  assignment: Assignment,
  job: GradingJob,
  tell: Tell,
): Promise<JobResult> {
  try {
    return await (job.kind === 'runs'
      ? gradeRuns(assignment, job, tell)
      : runPrecheck(assignment, job));
  } catch (error) {
    if (error instanceof JobCancelledError) return { results: [] };
    if (!(error instanceof ProgramError || error instanceof LimitError)) throw error;
    if (error instanceof LimitError && error.wasTooSlow) {
      return { stopped: error.message, wasTooSlow: true };
    }
    const place =
      error instanceof ProgramError
        ? (error.location ?? locateForbiddenGlobal(error.refused, job))
        : undefined;
    const problem = loadingProblem(error, place, job);
    const results = failAllTests(assignment, `it cannot be loaded: ${error.message}`, {
      ...place,
      problem,
      failsToLoad: true,
      doubt: sayUnloaded(job, error.message),
    });
    return { results: withDoubt(results, error instanceof BuildError ? error.doubt : undefined) };
  }
}

function sayUnloaded({ submitted }: GradingJob, why: string): string {
  const file = 'files' in submitted ? submitted.files.get(submitted.place)?.name : submitted.file;
  return `${file ?? 'It'} cannot be loaded: ${sanitizeLine(why, 200).replace(/(?<![.?!…])$/, '.')}`;
}

/** The same points, but the failures say so if the file belongs to another chapter. */
function withOtherChapter(
  results: readonly UnscoredResult[],
  assignment: Assignment,
  { submitted }: GradingJob,
) {
  const file = 'files' in submitted ? submitted.files.get(submitted.place) : undefined;
  const says = file && describeOtherChapter(assignment, file);
  if (says === undefined) return results;
  // A run that shows what the node lacks is still worth reading.
  if (results.some(({ status, isMain }) => status === 'passed' || isMain)) {
    return withDoubt(results, says);
  }
  const details = `This chapter's exercise is ${exerciseFile(assignment)}. If your file is meant to solve it, rename its node to see what fails.`;
  const problem = { says, facts: [details], code: [] };
  return results.map((result) => ({ ...result, verdict: says, doubt: says, details, problem }));
}

function loadingProblem(
  { message }: Error,
  place: SourceLocation | undefined,
  { submitted }: GradingJob,
): Problem {
  const says = `Your code cannot be loaded: ${message}`;
  const files = 'files' in submitted ? [...submitted.files.values()] : [];
  const text = files.find(({ name }) => name === place?.file)?.text;
  if (!place || text === undefined) return { says, facts: [], code: [] };
  return buildProblemAtLine(says, { file: place.file, text }, place.line);
}

/** The student reads it in the details, and the instructor of a class under "Please check". */
const withDoubt = (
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

async function runPrecheck(assignment: Assignment, job: GradingJob): Promise<JobResult> {
  if ('command' in job.submitted) return { results: [] };
  const runner = await createScriptRunner(job.submitted, { pulse: undefined });
  const node = await runner.fresh();
  const { precheck, lookahead, passedForLater } = shareRuns(job, runner, node);
  precheck.playRunsBackward(assignment, node, job.seed, lookahead);
  return { results: [], passed: passedForLater() };
}

async function gradeRuns(assignment: Assignment, job: GradingJob, tell: Tell): Promise<JobResult> {
  const { submitted } = job;
  const common = { assignment, job, pulse: new StepWatchdog(job.pulse) };
  if (!('command' in submitted)) return gradeScript(common, submitted, tell);
  const node = await loadSubmittedNode(submitted);
  try {
    const { results, passed } = await inStages(
      { ...common, runner: createProcessRunner(node, submitted) },
      tell,
    );
    if (!(node instanceof ProcessNode) || !node.crash) return { results, passed };
    const { during, says } = node.crash;
    const unloaded = during === 'start' && { doubt: sayUnloaded(job, says) };
    const doubted = withDoubt(
      results.map((result) => ({ ...result, ...unloaded })),
      describeOutdatedToolchain(submitted.version, node.crash),
    );
    return { results: doubted };
  } finally {
    node.stop();
  }
}

async function gradeScript(
  common: Omit<JudgingContext, 'runner'>,
  submitted: SubmittedProgram,
  tell: Tell,
): Promise<JobResult> {
  const { assignment, job } = common;
  const { name, text: written } = requireSubmissionFile(submitted, submitted.place);
  const source = submitted.carried ? linkSubmittedSource(submitted) : { file: name, text: written };
  const pulse = job.skipsSandbox ? common.pulse : undefined;
  const loaded = { ...common, source, runner: await createScriptRunner(submitted, { pulse }) };
  const attacked = await playAttacks(loaded);
  if (attacked?.shown.length) tell({ attacks: attacked.shown });
  const asWritten = { ...loaded, attacked };
  const { results, hasGap, passed } = await inStages(asWritten, tell);
  const gaps = listGaps(assignment, written).length;
  if (!hasGap || gaps === 0) return { results, passed };
  const { fillInExercise: filledInExercise } = await import('../exercises/exercises.ts');
  const { text, unwritten } = filledInExercise(assignment, written);
  if (unwritten.length === 0 || unwritten.length === gaps) return { results };
  const runner = await createScriptRunner(withExerciseText(submitted, text), { pulse, written });
  // The precheck was of another program.
  const filledIn = { ...asWritten, runner, unwritten, job: { ...job, shared: undefined } };
  const unfinished = (each: readonly UnscoredResult[]) =>
    markResultsUnfinished(each, unwritten, gaps);
  const second = await inStages(filledIn, (told) =>
    tell('interim' in told ? { interim: unfinished(told.interim) } : told),
  );
  return { results: unfinished(second.results) };
}

async function inStages(given: JudgingContext, tell: Tell) {
  const { job, attacked, runner, source } = given;
  // A script's smoke test is about as fast, and tracing the script would delay every save.
  const tellsCrash = job.tellsCrash && ('command' in job.submitted || !job.tellsSmokeTest);
  const onThrow = tellsCrash
    ? createFirstCrashNotifier(await runner.traced(), source, (crash) => tell({ crash }))
    : undefined;
  const judging = { ...given, onThrow };
  const hasStory = chooseLossToShow(attacked?.shown ?? [])?.problem !== undefined;
  const inSmokeTest =
    job.tellsSmokeTest && !hasStory
      ? await runSmokeTest(judging, (smokeTest) => tell({ smokeTest }))
      : [];
  const rest = { ...job, passed: [...(job.passed ?? []), ...inSmokeTest] };
  const outcome = await judgeInFull({ ...judging, job: rest }, (interim) => tell({ interim }));
  return { ...outcome, passed: [...inSmokeTest, ...outcome.passed] };
}
