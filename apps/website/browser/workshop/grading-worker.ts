// A web worker that grades the editor's code with the same sandbox, checks, and wording as the
// `grade` command. `grade()` below has the phases: play the attacks, play the runs, diagnose the
// worst failure, and build the response. A "run" is a simulation of a cluster.

import { gradedChapters } from '../../../../chapters/chapters.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { isReached } from '../../../../chapters/capstone/teaching/reached.ts';
import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import type { AttackResult } from '../../../../lib/exercise/attack-progress.ts';
import { countTodos } from '../../../../lib/exercise/gaps.ts';
import { judgeAttacks } from '../../../../lib/grader/judge/attacks.ts';
import type { PassedRuns } from '../../../../lib/grader/judge/lookahead.ts';
import { Lookahead } from '../../../../lib/grader/judge/lookahead.ts';
import { Precheck } from '../../../../lib/grader/judge/precheck.ts';
import { reportAttacks } from '../../../../lib/grader/report/attack-results.ts';
import { isPassed } from '../../../../lib/grader/report/report.ts';
import { findFailingTest } from '../../../../lib/grader/exercise-status.ts';
import type { DiagnosedResults } from '../../../../lib/grader/assess.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import {
  buildSmokeTestOptions,
  isConclusiveVerdict,
} from '../../../../lib/grader/judge/smoke-test.ts';
import { Printout, collectPrintedLines } from '../../../../lib/grader/diagnose/printed-output.ts';
import type { Problem } from '../../../../lib/exercise/problem.ts';
import { hasThrown } from '../../../../lib/grader/diagnose/throw-stack.ts';
import type { SourceMap } from '../../../../lib/student-code/stack-locations.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';
import type { EarlierExerciseFiles } from './chapters-to-build-on.ts';
import { editorFileNames, buildSourceWithEarlierExercises } from './chapters-to-build-on.ts';
import { describeCheckError, isCausedByCode } from './code-errors.ts';
import type { GradingFailure } from './grading-failure.ts';
import { describeFailure } from './grading-failure.ts';

export interface GradingRequest {
  /** The name of the assignment: a chapter, or a milestone of the capstone. */
  readonly chapter: string;
  /** The bundled code. */
  readonly program: string;
  readonly map: SourceMap;
  /** What the student wrote. */
  readonly text: string;
  /** The student's earlier exercises, if the program builds on them instead of on our chapters. */
  readonly earlier?: EarlierExerciseFiles;
  readonly seed: number;
  /** A smoke test plays only the shortest runs. If they are inconclusive, it answers undefined. */
  readonly plays: 'attacks' | 'smoke test' | 'all';
  /** The names of the assignments that will judge this program next. */
  readonly later?: readonly string[];
  /** The runs that the program has passed already, which may be skipped. */
  readonly passed?: readonly PassedRuns[];
}

/** `prepare` names an assignment whose smoke test will soon be requested. */
export type GradingWorkerRequest = GradingRequest | { readonly prepare: string };

export interface GradingResponse {
  /** Empty if the attacks were not played. */
  readonly attacks: readonly AttackResult[];
  /** The worst failure of a test. */
  readonly failed: GradingFailure | undefined;
  /** A function of the exercise that returns a wrong result, although every run passes. */
  readonly wrongFunction?: Problem | undefined;
  /** Whether the safety test passes, so that the next milestone is graded. Only 'all' can tell. */
  readonly isReached: boolean;
  /** The IDs of the tests that pass. Only 'all' can tell. */
  readonly passedTests?: readonly string[] | undefined;
  readonly notes: readonly string[];
  /** The first lines that the rules printed: in the failing run, or else in any run. */
  readonly printed: readonly string[];
  /** The runs that the `later` assignments need not play again. */
  readonly passed?: readonly PassedRuns[];
  /** Whether a step has timed out, so that another attempt may end differently. */
  readonly wasTooSlow: boolean;
}

/** A request with what every phase derives from it. */
interface Job {
  readonly request: GradingRequest;
  readonly assignment: Assignment;
  /** The student's code, from which a failure quotes. */
  readonly source: ReturnType<typeof buildSource>;
  readonly isSmokeTest: boolean;
}

type PlayedAttacks = Awaited<ReturnType<typeof playAttacks>>;
type PlayedRuns = Awaited<ReturnType<typeof playRuns>>;

// worker-client.ts is the other end of these messages.
onmessage = ({
  data,
}: MessageEvent<{ readonly id: number; readonly asks: GradingWorkerRequest }>) => {
  const { id, asks: request } = data;
  const response = 'prepare' in request ? prepareSmokeTest(request.prepare) : grade(request);
  response.then(
    (answer) => postMessage({ id, answer }),
    (error: unknown) => {
      postMessage({ id, error: describeCheckError(error), blamesCode: isCausedByCode(error) });
    },
  );
};

async function grade(request: GradingRequest): Promise<GradingResponse | undefined> {
  const job = createJob(request);

  const attacks = await playAttacks(job);
  if (request.plays === 'attacks') return buildAttacksResponse(job, attacks);

  const runs = await playRuns(job, attacks);
  // If skipping the runs that passed earlier may have changed the verdict, play them all.
  if (runs.mustRepeatWithoutSkipping) return grade({ ...request, passed: [] });
  if (job.isSmokeTest && !isConclusiveVerdict(runs.verdict)) return undefined;

  const diagnosed = await diagnose(job, runs);
  return buildResponse(job, attacks, runs, diagnosed);
}

function createJob(request: GradingRequest): Job {
  const assignment = assignmentNamed(request.chapter);
  if (!assignment) throw new Error(`there is no chapter ${request.chapter}`);

  const source = buildSource(request, assignment);
  return { request, assignment, source, isSmokeTest: request.plays === 'smoke test' };
}

function buildSource({ earlier, text }: GradingRequest, assignment: Assignment) {
  if (earlier) return buildSourceWithEarlierExercises(earlier, assignment, text);

  const isChapter = gradedChapters.some(({ name }) => name === assignment.name);
  return { file: editorFileNames[isChapter ? 'chapter' : 'capstone'], text };
}

async function playAttacks({ request, assignment }: Job) {
  const { plays, program, text } = request;
  const printout = new Printout();
  const node = await Sandbox.load(program, printout.print);

  // The page has requested the attacks before the smoke test, which can't change their results.
  const needsAttacks = plays !== 'smoke test';
  const outcomes = needsAttacks ? judgeAttacks(assignment, node, text) : [];

  // The flag is read here, because a timeout while a loss is being reported changes no result.
  return { node, outcomes, printed: [...printout.lines], wasTooSlow: node.wasTooSlow };
}

/**
 * Plays the assignment's runs, but skips work that assignments share. `Precheck` skips the runs
 * that have passed before, and `Lookahead` finds the runs that later assignments may skip.
 */
async function playRuns({ request, assignment, source, isSmokeTest }: Job, attacks: PlayedAttacks) {
  const { program, seed, later = [], passed = [] } = request;
  const printout = new Printout();
  const node = await Sandbox.load(program, printout.print);

  const laterAssignments = later.flatMap((name) => assignmentNamed(name) ?? []);
  const lookahead = new Lookahead(laterAssignments, seed);
  const precheck = new Precheck({
    shareUsed: () => node.shareUsed(),
    passed: passed.filter((runs) => runs.assignment === request.chapter),
  });

  const { verdict, explained: explain } = assessNode(assignment, node, seed, {
    ...(isSmokeTest && buildSmokeTestOptions(assignment)),
    precheck,
    lookahead,
    source,
    attacks: attacks.outcomes,
  });

  const mustRepeatWithoutSkipping = precheck.mayHaveChangedVerdict(verdict);
  // A skipped run prints nothing, and a student who prints may be waiting for just those lines.
  const hasPrinted = printout.lines.length > 0;
  const skippableRuns = hasPrinted ? [] : lookahead.listPassedRuns(node.shareUsed());
  return { node, printout, verdict, explain, mustRepeatWithoutSkipping, skippableRuns };
}

/** Shrinks the worst failure to a short run, and finds its cause. */
async function diagnose(
  { request }: Job,
  { verdict, explain }: PlayedRuns,
): Promise<DiagnosedResults> {
  // The errors of a traced copy of the node say where they were thrown.
  const traced = hasThrown(verdict)
    ? await Sandbox.loadTraced(request.program, request.map)
    : undefined;
  return explain({ traced });
}

function buildAttacksResponse(
  { assignment, source }: Job,
  { node, outcomes, wasTooSlow }: PlayedAttacks,
): GradingResponse {
  const attacks = reportAttacks(assignment, outcomes, node, source);
  return { attacks, failed: undefined, isReached: false, notes: [], printed: [], wasTooSlow };
}

async function buildResponse(
  { request, assignment, source, isSmokeTest }: Job,
  attacks: PlayedAttacks,
  runs: PlayedRuns,
  { diagnosis, results }: DiagnosedResults,
): Promise<GradingResponse> {
  const hasTodos = countTodos(request.text) > 0;
  // The page shows the attacks of the editor's own chapter, but not those of a combination.
  const showsAttacks = !request.earlier;
  const failingTest = findFailingTest(results, { excusesTodos: hasTodos, showsAttacks });
  // The runs end at the first todo, perhaps before a finished rule has printed anything.
  const sample = hasTodos && attacks.printed.length > 0 ? attacks.printed : runs.printout.lines;
  const resultsOfRuns = results.filter((result) => !result.attacks);

  return {
    attacks: results.flatMap((result) => result.attacks ?? []),
    failed: failingTest && describeFailure(failingTest, diagnosis, assignment, source),
    wrongFunction: results.find((result) => result.wrongFunction)?.wrongFunction,
    isReached: !isSmokeTest && isReached(assignment, results),
    passedTests: isSmokeTest ? undefined : results.filter(isPassed).map(({ id }) => id),
    notes: isSmokeTest ? [] : resultsOfRuns.flatMap((result) => result.notes ?? []),
    printed: await collectPrintedLines(request.program, diagnosis, sample, 'run'),
    passed: runs.skippableRuns,
    wasTooSlow: runs.node.wasTooSlow || attacks.wasTooSlow,
  };
}

/** Choosing the runs of a smoke test takes time, and `buildSmokeTestOptions` caches its choice. */
async function prepareSmokeTest(assignmentName: string): Promise<void> {
  const assignment = assignmentNamed(assignmentName);
  if (assignment) buildSmokeTestOptions(assignment);
}
