// Judges a submission for one chapter: by our rubric, and then by the course's own tests.

import { assignmentNamed } from '../chapters/assignments.ts';
import { gapsOf } from '../lib/exercise/gaps.ts';
import { explain, worstOf } from '../lib/grader/explain.ts';
import type { Verdict } from '../lib/grader/judge.ts';
import { judge } from '../lib/grader/judge.ts';
import type { Context } from '../lib/grader/results.ts';
import { asUnfinished, failAll, resultsOf } from '../lib/grader/results.ts';
import { Screening } from '../lib/grader/screening.ts';
import { hasThrown } from '../lib/grader/thrown.ts';
import { traceOf } from '../lib/grader/trace.ts';
import type { Source } from '../lib/grader/words.ts';
import type { Unscored } from '../lib/report/manifest.ts';
import { DirectNode } from '../lib/sandbox/direct-node.ts';
import { LimitError, ProgramError } from '../lib/sandbox/errors.ts';
import type { JsonNode } from '../lib/sandbox/json-node.ts';
import { mappedProgramOf, programOf } from '../lib/sandbox/program.ts';
import { Sandbox } from '../lib/sandbox/sandbox.ts';
import { unavailable } from '../lib/sandbox/script.ts';
import type { Submitted } from '../lib/sandbox/submitted.ts';
import { fileAt, withText } from '../lib/sandbox/submitted.ts';
import type { Assignment } from '../lib/scenario/assignment.ts';
import type { Interim, Job, JobResult } from './job.ts';
import { nodeOf } from './load.ts';

interface Judged {
  readonly node: JsonNode;
  readonly verdict: Verdict;
  /** The script, if it is one. */
  readonly program?: string;
  /** The same node, with errors that say where they were thrown, if `node` is not like that. */
  readonly traced?: JsonNode | undefined;
}

export async function judgeJob(job: Job, tell?: (interim: Interim) => void): Promise<JobResult> {
  const assignment = assignmentNamed(job.chapter);
  if (!assignment) throw new Error(`there is no chapter ${job.chapter}`);
  try {
    if (job.kind === 'runs')
      return { results: await gradeRuns(assignment, job, (interim) => tell?.({ interim })) };
    new Screening(job.shared).screen(assignment, await nodeOf(job.submitted), job.seed);
    return { results: [] };
  } catch (error) {
    if (!(error instanceof ProgramError || error instanceof LimitError)) throw error;
    const place = (error instanceof ProgramError && error.place) || placeOfUse(error.message, job);
    return { results: failAll(assignment, `it cannot be loaded: ${error.message}`, place) };
  }
}

/** Hears the results as soon as their points are known. */
type OnPoints = (results: readonly Unscored[]) => void;

async function gradeRuns(
  assignment: Assignment,
  job: Job,
  onPoints: OnPoints,
): Promise<readonly Unscored[]> {
  const { submitted } = job;
  if ('command' in submitted) {
    const node = await nodeOf(submitted);
    try {
      return await resultsFor(assignment, job, judged(assignment, node, job), onPoints);
    } finally {
      node.stop();
    }
  }
  const { name, text: written } = fileAt(submitted, submitted.place);
  const source = { file: name, text: written };
  const first = await judgedScript(assignment, submitted, job);
  const gaps = gapsOf(assignment, written).length;
  if (first.verdict.gap === undefined || gaps === 0)
    return resultsFor(assignment, job, first, onPoints, source);
  const { filledInExercise } = await import('./exercises.ts');
  const { text, unwritten } = filledInExercise(assignment, written);
  if (unwritten.length === 0 || unwritten.length === gaps)
    return resultsFor(assignment, job, first, onPoints, source);
  const alone = { ...job, shared: undefined };
  const filledIn = await judgedScript(assignment, withText(submitted, text), alone, written);
  const unfinished = (results: readonly Unscored[]) => asUnfinished(results, unwritten, gaps);
  return unfinished(
    await resultsFor(assignment, job, filledIn, (results) => onPoints(unfinished(results)), source),
  );
}

function judged(assignment: Assignment, node: JsonNode, { seed, shared }: Job): Judged {
  const verdict = judge(assignment, node, seed, { screening: shared && new Screening(shared) });
  return { node, verdict };
}

/** Its author's own program runs without the sandbox, unless only the sandbox can tell. */
async function judgedScript(
  assignment: Assignment,
  submitted: Submitted,
  job: Job,
  written?: string,
): Promise<Judged> {
  const program = await programOf(submitted);
  const loadTraced = async () => {
    const mapped = await mappedProgramOf(submitted, written);
    return Sandbox.loadTraced(mapped.program, mapped.map);
  };
  // If the program cannot be loaded, the second attempt also says where it fails.
  const load = () => Sandbox.load(program).catch(loadTraced);
  const direct = job.isOwn ? DirectNode.load(program) : undefined;
  const outcome =
    direct?.outcomeOf(() => judged(assignment, direct, job)) ??
    judged(assignment, await load(), job);
  const traced = hasThrown(outcome.verdict) ? await loadTraced().catch(() => undefined) : undefined;
  return { ...outcome, program, traced };
}

/** If a node is refused for using something such as `Date`: the first line that does. */
function placeOfUse(refusal: string | undefined, { submitted }: Job) {
  const [name] = [...unavailable].find(([, says]) => says === refusal) ?? [];
  if (name === undefined || 'command' in submitted) return {};
  const use = new RegExp(`\\b${name}\\b`);
  for (const { name: file, text } of submitted.files.values()) {
    const line =
      1 + text.split('\n').findIndex((each) => use.test(each.replace(/(\/\/|^\s*\/?\*).*/, '')));
    if (line > 0) return { file, line };
  }
  return {};
}

const mutation =
  'A step changes the state or the event that it is given. The grader gives it copies, but the stepper does not.';

/** All that is worth points comes first, so that explaining a failure cannot use up the node's limits for it. */
async function resultsFor(
  assignment: Assignment,
  job: Job,
  outcome: Judged,
  onPoints: OnPoints,
  source?: Source,
): Promise<readonly Unscored[]> {
  const { node, verdict, traced = node } = outcome;
  const { runs, waived } = job;
  const ofCourse = await courseResults(assignment, job, outcome);
  const place = node.brokenAt ?? placeOfUse(verdict.contract, job);
  const resultsWith = (context: Context) => {
    const notes = node.mutates ? [mutation] : [];
    const ours = resultsOf(assignment, verdict, { ...context, source, waived, notes });
    return [...ours.map((result) => ({ ...result, ...place })), ...ofCourse];
  };
  const unexplained = resultsWith({});
  if (!worstOf(verdict)) return unexplained;
  onPoints(unexplained);
  const { explanation, trace } = await explained(assignment, outcome);
  if (!runs || !trace) return resultsWith({ explanation, traced });
  const { writeRun } = await import('./write-run.ts');
  const shown = writeRun(trace, runs, explanation?.cause?.step);
  return resultsWith({ explanation, traced, shown });
}

async function explained(assignment: Assignment, { node, verdict, program }: Judged) {
  const explainedBy = (each: JsonNode) => {
    const explanation = explain(assignment, each, verdict, () => each.byRule());
    return { explanation, trace: explanation && traceOf(assignment, each, explanation.shortest) };
  };
  if (!(node instanceof DirectNode) || program === undefined) return explainedBy(node);
  return node.outcomeOf(() => explainedBy(node)) ?? explainedBy(await Sandbox.load(program));
}

async function courseResults(
  assignment: Assignment,
  { seed, runs, suite }: Job,
  { node, verdict, program }: Judged,
): Promise<readonly Unscored[]> {
  // Then the course's tests never ran: all that they could say has been said.
  if (suite === undefined || verdict.gap !== undefined || verdict.contract !== undefined) return [];
  const [{ runSuite }, { suiteFileAt }, { writeRun }] = await Promise.all([
    import('../lib/grader/suite.ts'),
    import('./suite-file.ts'),
    import('./write-run.ts'),
  ]);
  // What our runs have used up of its limits must not count against it here.
  const fresh = program === undefined ? node : await Sandbox.load(program);
  // A file that has changed since it was tried is no mistake of the student.
  const file = await suiteFileAt(suite).catch((cause: unknown) => {
    throw new Error(`${suite} can no longer be loaded`, { cause });
  });
  return runSuite(assignment, file, fresh, seed, {
    write: runs && ((run) => writeRun(run, runs, run.header.steps)),
  });
}
