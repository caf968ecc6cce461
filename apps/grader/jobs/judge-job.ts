// Carries out a job that judges a submission for one chapter. If an exercise is unfinished, our rules stand in for the rest.

import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { firstLost } from '../../../lib/exercise/attack-progress.ts';
import { gapsOf } from '../../../lib/exercise/gaps.ts';
import { buildProblemAtLine } from '../../../lib/grader/compiler-errors/in-source.ts';
import type { Problem } from '../../../lib/exercise/problem.ts';
import { asUnfinished, failAll } from '../../../lib/grader/report/results.ts';
import { cleanLine } from '../../../lib/grader/report/clean.ts';
import type { UnscoredResult } from '../../../lib/grader/report/manifest.ts';
import type { SourceLocation } from '../../../lib/grader/sandbox/errors.ts';
import { LimitError, ProgramError } from '../../../lib/grader/sandbox/errors.ts';
import { ProcessNode } from '../../../lib/grader/sandbox/process-node.ts';
import type { Submitted } from '../../../lib/grader/sandbox/submitted.ts';
import {
  fileAt,
  linkSubmittedSource,
  withExerciseText,
} from '../../../lib/grader/sandbox/submitted.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import type { Interim, Job, JobResult } from './job.ts';
import type { Judging } from './judge-node.ts';
import { judgeInFull, runSmokeTest, playAttacks } from './judge-node.ts';
import { BuildError, nodeOf } from '../submission/load.ts';
import { sayOtherChapter } from '../submission/wrong-chapter.ts';
import { doubtAbout } from '../submission/outdated-toolchain.ts';
import { tellFirstCrash } from './first-crash.ts';
import { placeOfUse } from './forbidden-global.ts';
import { Cancelled, Pulse } from './job-signals.ts';
import { processRunner, scriptRunner } from './runner.ts';
import { shareRuns } from './shared-runs.ts';

type Tell = (interim: Interim) => void;

export async function judgeJob(job: Job, tell: Tell = () => {}): Promise<JobResult> {
  const assignment = assignmentNamed(job.chapter);
  if (!assignment) throw new Error(`there is no chapter ${job.chapter}`);
  const judged = await loadAndJudge(assignment, job, tell);
  if (!('results' in judged)) return judged;
  return { ...judged, results: withOtherChapter(judged.results, assignment, job) };
}

async function loadAndJudge(assignment: Assignment, job: Job, tell: Tell): Promise<JobResult> {
  try {
    return await (job.kind === 'runs'
      ? gradeRuns(assignment, job, tell)
      : runPrecheck(assignment, job));
  } catch (error) {
    if (error instanceof Cancelled) return { results: [] };
    if (!(error instanceof ProgramError || error instanceof LimitError)) throw error;
    if (error instanceof LimitError && error.wasTooSlow)
      return { stopped: error.message, wasTooSlow: true };
    const place =
      error instanceof ProgramError ? (error.place ?? placeOfUse(error.refused, job)) : undefined;
    const problem = loadingProblem(error, place, job);
    const results = failAll(assignment, `it cannot be loaded: ${error.message}`, {
      ...place,
      problem,
      failsToLoad: true,
      doubt: sayUnloaded(job, error.message),
    });
    return { results: withDoubt(results, error instanceof BuildError ? error.doubt : undefined) };
  }
}

function sayUnloaded({ submitted }: Job, why: string): string {
  const file = 'files' in submitted ? submitted.files.get(submitted.place)?.name : submitted.file;
  return `${file ?? 'It'} cannot be loaded: ${cleanLine(why, 200).replace(/(?<![.?!…])$/, '.')}`;
}

/** The same points, but the failures say so if the file belongs to another chapter. */
function withOtherChapter(
  results: readonly UnscoredResult[],
  assignment: Assignment,
  { submitted }: Job,
) {
  const file = 'files' in submitted ? submitted.files.get(submitted.place) : undefined;
  const says = file && sayOtherChapter(assignment, file);
  if (says === undefined) return results;
  // A run that shows what the node lacks is still worth reading.
  if (results.some(({ status, isMain }) => status === 'passed' || isMain))
    return withDoubt(results, says);
  const details = `This chapter's exercise is ${exerciseFile(assignment)}. If your file is meant to solve it, rename its node to see what fails.`;
  const problem = { says, facts: [details], code: [] };
  return results.map((result) => ({ ...result, verdict: says, doubt: says, details, problem }));
}

function loadingProblem(
  { message }: Error,
  place: SourceLocation | undefined,
  { submitted }: Job,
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

async function runPrecheck(assignment: Assignment, job: Job): Promise<JobResult> {
  if ('command' in job.submitted) return { results: [] };
  const runner = await scriptRunner(job.submitted, { pulse: undefined });
  const node = await runner.fresh();
  const { precheck, lookahead, passedForLater } = shareRuns(job, runner, node);
  precheck.screen(assignment, node, job.seed, lookahead);
  return { results: [], passed: passedForLater() };
}

async function gradeRuns(assignment: Assignment, job: Job, tell: Tell): Promise<JobResult> {
  const { submitted } = job;
  const common = { assignment, job, pulse: new Pulse(job.pulse) };
  if (!('command' in submitted)) return gradeScript(common, submitted, tell);
  const node = await nodeOf(submitted);
  try {
    const { results, passed } = await inStages(
      { ...common, runner: processRunner(node, submitted) },
      tell,
    );
    if (!(node instanceof ProcessNode) || !node.crash) return { results, passed };
    const { during, says } = node.crash;
    const unloaded = during === 'start' && { doubt: sayUnloaded(job, says) };
    const doubted = withDoubt(
      results.map((result) => ({ ...result, ...unloaded })),
      doubtAbout(submitted.version, node.crash),
    );
    return { results: doubted };
  } finally {
    node.stop();
  }
}

async function gradeScript(
  common: Omit<Judging, 'runner'>,
  submitted: Submitted,
  tell: Tell,
): Promise<JobResult> {
  const { assignment, job } = common;
  const { name, text: written } = fileAt(submitted, submitted.place);
  const source = submitted.carried ? linkSubmittedSource(submitted) : { file: name, text: written };
  const pulse = job.skipsSandbox ? common.pulse : undefined;
  const loaded = { ...common, source, runner: await scriptRunner(submitted, { pulse }) };
  const attacked = await playAttacks(loaded);
  if (attacked?.shown.length) tell({ attacks: attacked.shown });
  const asWritten = { ...loaded, attacked };
  const { results, hasGap, passed } = await inStages(asWritten, tell);
  const gaps = gapsOf(assignment, written).length;
  if (!hasGap || gaps === 0) return { results, passed };
  const { filledInExercise } = await import('../exercises/exercises.ts');
  const { text, unwritten } = filledInExercise(assignment, written);
  if (unwritten.length === 0 || unwritten.length === gaps) return { results };
  const runner = await scriptRunner(withExerciseText(submitted, text), { pulse, written });
  // The precheck was of another program.
  const filledIn = { ...asWritten, runner, unwritten, job: { ...job, shared: undefined } };
  const unfinished = (each: readonly UnscoredResult[]) => asUnfinished(each, unwritten, gaps);
  const second = await inStages(filledIn, (told) =>
    tell('interim' in told ? { interim: unfinished(told.interim) } : told),
  );
  return { results: unfinished(second.results) };
}

async function inStages(given: Judging, tell: Tell) {
  const { job, attacked, runner, source } = given;
  // A script's smoke test is about as fast, and tracing the script would delay every save.
  const tellsCrash = job.tellsCrash && ('command' in job.submitted || !job.tellsSmokeTest);
  const onThrow = tellsCrash
    ? tellFirstCrash(await runner.traced(), source, (crash) => tell({ crash }))
    : undefined;
  const judging = { ...given, onThrow };
  const hasStory = firstLost(attacked?.shown ?? [])?.problem !== undefined;
  const inSmokeTest =
    job.tellsSmokeTest && !hasStory
      ? await runSmokeTest(judging, (smokeTest) => tell({ smokeTest }))
      : [];
  const rest = { ...job, passed: [...(job.passed ?? []), ...inSmokeTest] };
  const outcome = await judgeInFull({ ...judging, job: rest }, (interim) => tell({ interim }));
  return { ...outcome, passed: [...inSmokeTest, ...outcome.passed] };
}
