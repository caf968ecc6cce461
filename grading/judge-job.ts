// Judges a submission for one chapter: by our rubric, and then by the course's own tests.

import { assignmentNamed } from '../chapters/assignments.ts';
import { gapsOf } from '../lib/exercise/gaps.ts';
import { explain } from '../lib/grader/explain.ts';
import type { Verdict } from '../lib/grader/judge.ts';
import { judge } from '../lib/grader/judge.ts';
import { asUnfinished, failAll, resultsOf } from '../lib/grader/results.ts';
import { Screening } from '../lib/grader/screening.ts';
import { traceOf } from '../lib/grader/trace.ts';
import type { Source } from '../lib/grader/words.ts';
import type { Unscored } from '../lib/report/manifest.ts';
import { DirectNode } from '../lib/sandbox/direct-node.ts';
import { LimitError, ProgramError } from '../lib/sandbox/errors.ts';
import type { JsonNode } from '../lib/sandbox/json-node.ts';
import { programOf } from '../lib/sandbox/program.ts';
import { Sandbox } from '../lib/sandbox/sandbox.ts';
import { unavailable } from '../lib/sandbox/script.ts';
import type { Submitted } from '../lib/sandbox/submitted.ts';
import { fileAt, withText } from '../lib/sandbox/submitted.ts';
import type { Assignment } from '../lib/scenario/assignment.ts';
import type { Job, JobResult } from './job.ts';
import { nodeOf } from './load.ts';

interface Judged {
  readonly node: JsonNode;
  readonly verdict: Verdict;
  readonly explanation: ReturnType<typeof explain>;
  /** The script, if it is one. */
  readonly program?: string;
}

export async function judgeJob(job: Job): Promise<JobResult> {
  const assignment = assignmentNamed(job.chapter);
  if (!assignment) throw new Error(`there is no chapter ${job.chapter}`);
  try {
    if (job.kind === 'runs') return { results: await gradeRuns(assignment, job) };
    new Screening(job.shared).screen(assignment, await nodeOf(job.submitted), job.seed);
    return { results: [] };
  } catch (error) {
    if (!(error instanceof ProgramError || error instanceof LimitError)) throw error;
    const place = (error instanceof ProgramError && error.place) || placeOfUse(error.message, job);
    return { results: failAll(assignment, `it cannot be loaded: ${error.message}`, place) };
  }
}

async function gradeRuns(assignment: Assignment, job: Job): Promise<readonly Unscored[]> {
  const { submitted } = job;
  if ('command' in submitted) {
    const node = await nodeOf(submitted);
    try {
      return await resultsFor(assignment, job, judged(assignment, node, job));
    } finally {
      node.stop();
    }
  }
  const { name, text: written } = fileAt(submitted, submitted.place);
  const source = { file: name, text: written };
  const first = await judgedScript(assignment, submitted, job);
  const gaps = gapsOf(assignment).length;
  if (first.verdict.gap === undefined || gaps === 0)
    return resultsFor(assignment, job, first, source);
  const { filledInExercise } = await import('./exercises.ts');
  const { text, unwritten } = filledInExercise(assignment, written);
  if (unwritten.length === 0 || unwritten.length === gaps)
    return resultsFor(assignment, job, first, source);
  const filledIn = await judgedScript(assignment, withText(submitted, text), {
    ...job,
    shared: undefined,
  });
  return asUnfinished(await resultsFor(assignment, job, filledIn, source), unwritten, gaps);
}

function judged(assignment: Assignment, node: JsonNode, { seed, shared }: Job): Judged {
  const verdict = judge(assignment, node, seed, { screening: shared && new Screening(shared) });
  const explanation = explain(assignment, node, verdict, () => node.byRule());
  return { node, verdict, explanation };
}

/** Its author's own program runs without the sandbox, unless only the sandbox can tell. */
async function judgedScript(
  assignment: Assignment,
  submitted: Submitted,
  job: Job,
): Promise<Judged> {
  const program = await programOf(submitted);
  const direct = job.isOwn ? DirectNode.load(program) : undefined;
  const outcome =
    direct?.outcomeOf(() => judged(assignment, direct, job)) ??
    judged(assignment, await Sandbox.load(program), job);
  return { ...outcome, program };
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

async function resultsFor(
  assignment: Assignment,
  job: Job,
  { node, verdict, explanation, program }: Judged,
  source?: Source,
): Promise<readonly Unscored[]> {
  const { seed, runs, waived, suite } = job;
  const trace = explanation && traceOf(assignment, node, explanation.shortest);
  const { writeRun } = runs && (trace || suite) ? await import('./write-run.ts') : {};
  const shown = runs && trace && writeRun?.(trace, runs, explanation?.cause?.step);
  const notes = node.mutates ? [mutation] : [];
  const place = placeOfUse(verdict.contract, job);
  const ours = resultsOf(assignment, verdict, { explanation, shown, source, waived, notes });
  const results = ours.map((result) => ({ ...result, ...place }));
  // Then the course's tests never ran: all that they could say has been said.
  if (suite === undefined || verdict.gap !== undefined || verdict.contract !== undefined)
    return results;
  const [{ runSuite }, { suiteFileAt }] = await Promise.all([
    import('../lib/grader/suite.ts'),
    import('./suite-file.ts'),
  ]);
  // What our runs have used up of its limits must not count against it here.
  const fresh = program === undefined ? node : await Sandbox.load(program);
  // A file that has changed since it was tried is no mistake of the student.
  const file = await suiteFileAt(suite).catch((cause: unknown) => {
    throw new Error(`${suite} can no longer be loaded`, { cause });
  });
  const own = await runSuite(assignment, file, fresh, seed, {
    write: runs && writeRun && ((run) => writeRun(run, runs, run.header.steps)),
  });
  return [...results, ...own];
}
