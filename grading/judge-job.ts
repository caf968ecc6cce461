// Loads a submission into the sandbox, or starts it as a process, and judges it.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { assignmentNamed } from '../chapters/assignments.ts';
import { gapsOf } from '../lib/exercise/gaps.ts';
import { explain } from '../lib/grader/explain.ts';
import type { Verdict } from '../lib/grader/judge.ts';
import { judge } from '../lib/grader/judge.ts';
import { asUnfinished, failAll, resultsOf } from '../lib/grader/results.ts';
import { Screening } from '../lib/grader/screening.ts';
import type { Suite } from '../lib/grader/suite.ts';
import { traceOf } from '../lib/grader/trace.ts';
import type { Source } from '../lib/grader/words.ts';
import type { Unscored } from '../lib/report/manifest.ts';
import { DirectNode } from '../lib/sandbox/direct-node.ts';
import { LimitError, ProgramError } from '../lib/sandbox/errors.ts';
import type { JsonNode } from '../lib/sandbox/json-node.ts';
import type { Program } from '../lib/sandbox/process-node.ts';
import { ProcessNode } from '../lib/sandbox/process-node.ts';
import type { Submitted } from '../lib/sandbox/program.ts';
import { programOf, readerOf } from '../lib/sandbox/program.ts';
import { Sandbox } from '../lib/sandbox/sandbox.ts';
import type { Assignment } from '../lib/scenario/assignment.ts';
import { root } from '../lib/root.ts';
import type { Job, JobResult } from './job.ts';
import { shownPath } from './submissions.ts';

interface Judged {
  readonly node: JsonNode;
  readonly verdict: Verdict;
  readonly explanation: ReturnType<typeof explain>;
}

async function gradeRuns(assignment: Assignment, job: Job): Promise<readonly Unscored[]> {
  const { submitted } = job;
  try {
    if ('command' in submitted) {
      const node = new ProcessNode(built(submitted));
      return await resultsFor(assignment, job, judged(assignment, node, job)).finally(() =>
        node.stop(),
      );
    }
    const first = await judgedScript(assignment, submitted, job);
    const source = { file: shownPath(submitted.file), text: readerOf(submitted)(submitted.file) };
    const gaps = gapsOf(assignment).length;
    if (first.verdict.gap === undefined || gaps === 0)
      return await resultsFor(assignment, job, first, source);
    const { filledInExercise } = await import('./exercises.ts');
    const { text, unwritten } = filledInExercise(assignment, source.text);
    if (unwritten.length === 0 || unwritten.length === gaps)
      return await resultsFor(assignment, job, first, source);
    const filledIn = await judgedScript(
      assignment,
      { ...submitted, text },
      { ...job, shared: undefined },
    );
    return asUnfinished(await resultsFor(assignment, job, filledIn, source), unwritten, gaps);
  } catch (error) {
    if (!(error instanceof ProgramError || error instanceof LimitError)) throw error;
    const line = error instanceof ProgramError ? error.line : undefined;
    return failAll(
      assignment,
      `it cannot be loaded: ${error.message}`,
      line === undefined ? {} : { line },
    );
  }
}

function judged(assignment: Assignment, node: JsonNode, { seed, shared }: Job): Judged {
  const verdict = judge(assignment, node, seed, { screening: shared && new Screening(shared) });
  return { node, verdict, explanation: explain(assignment, node, verdict, () => node.byRule()) };
}

/** Its author's own program runs without the sandbox, unless only the sandbox can tell. */
async function judgedScript(
  assignment: Assignment,
  submitted: Submitted,
  job: Job,
): Promise<Judged> {
  const program = await programOf(submitted);
  const direct = job.isOwn ? DirectNode.load(program) : undefined;
  return (
    direct?.outcomeOf(() => judged(assignment, direct, job)) ??
    judged(assignment, await Sandbox.load(program), job)
  );
}

/** The program after it was compiled. Throws ProgramError if it cannot be. */
function built(program: Program): Program {
  const { build, folder } = program;
  if (build === undefined) return program;
  const { status, stderr } = spawnSync('sh', ['-c', build], { cwd: folder, encoding: 'utf8' });
  const lines = stderr.trim().split('\n');
  // The first line with a line number says what to fix.
  if (status !== 0)
    throw new ProgramError(lines.find((line) => /:\d+/.test(line)) ?? lines.at(-1) ?? '');
  return program;
}

const mutation =
  'A step changes the state or the event that it is given. The grader gives it copies, but the stepper does not.';

async function resultsFor(
  assignment: Assignment,
  { seed, runs, waived }: Job,
  { node, verdict, explanation }: Judged,
  source?: Source,
): Promise<readonly Unscored[]> {
  const trace = explanation && traceOf(assignment, node, explanation.shortest);
  const shown =
    trace === undefined || runs === undefined
      ? undefined
      : (await import('./write-run.ts')).writeRun(trace, runs, explanation?.cause?.step);
  const notes = node.mutates ? [mutation] : [];
  const results = resultsOf(assignment, verdict, { explanation, shown, source, waived, notes });
  const suite = await courseSuite(assignment);
  if (!suite) return results;
  const { runSuite } = await import('../lib/grader/suite.ts');
  return [...results, ...(await runSuite(assignment, suite, node, seed))];
}

/** The tests that a course has added to a chapter. */
async function courseSuite({ name }: Assignment): Promise<Suite | undefined> {
  const file = join(root, 'chapters', name, 'course.ts');
  if (!existsSync(file)) return undefined;
  const { loadTrusted } = await import('../lib/sandbox/trusted.ts');
  return ((await loadTrusted(file)) as { default: Suite }).default;
}

export async function judgeJob(job: Job): Promise<JobResult> {
  const assignment = assignmentNamed(job.chapter);
  if (!assignment) return { stopped: `there is no chapter ${job.chapter}` };
  if (job.kind === 'runs' || 'command' in job.submitted)
    return { results: await gradeRuns(assignment, job) };
  const node = await Sandbox.load(await programOf(job.submitted));
  new Screening(job.shared).screen(assignment, node, job.seed);
  return { results: [] };
}
