// Turns a verdict (the failures that the grader found) into one result for each test. There is a
// test for each goal of the chapter, such as electing a leader, and two more: `paper` fails if the
// node departs from the Raft paper, and `safety` if it is unsafe, or does too little to show that
// it is safe. score/score.ts decides which tests fail, and this file adds the explanations. A
// failure is "charged" if it costs points.

import type { RaftNode } from '../../node/contract.ts';
import type { UnscoredResult } from './report.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import { isAboutSafety } from '../../checks/stakes.ts';
import type { SourceLocation } from '../../student-code/errors.ts';
import { describeContractBreach } from '../diagnose/contract-breach.ts';
import type { Cause } from '../diagnose/evidence.ts';
import { formatCheckAssertion, formatGoalAssertion } from './tape-code.ts';
import type { Diagnosis } from '../diagnose/diagnose.ts';
import type { Failure, Verdict } from '../judge/verdict.ts';
import { findWorstFailure, isShownUnsafe } from '../judge/verdict.ts';
import type { AttackTest, GradedTest } from '../score/score.ts';
import {
  failsEveryGoal,
  failsGoalNeededForSafety,
  paperTest,
  safetyTest,
  scoreVerdict,
  listGradedTests,
  listRubricTests,
} from '../score/score.ts';
import { buildExplanation } from '../describe/describe.ts';
import { findThrowStack } from '../diagnose/throw-stack.ts';
import { renderFullText, renderProblem } from '../render/render.ts';
import type { GradedSource } from '../describe/source.ts';
import { locateCause } from '../describe/source.ts';
import { describeUnchargedFailure } from '../describe/sentences.ts';

/** The result of a test in which nothing went wrong. */
export const buildPassingResult = (
  assignment: Assignment,
  test: GradedTest | AttackTest,
): UnscoredResult => ({
  id: `${assignment.name}/${test.name}`,
  name: `${assignment.title}: ${test.title}`,
  chapter: assignment.name,
  ...('attack' in test && { section: 'attacks' }),
  status: 'passed',
  verdict: 'passed',
  details: '',
  milliseconds: 0,
});

/** Returns a failed result for each built-in test, all with the same verdict. */
export const failAllTests = (
  assignment: Assignment,
  verdict: string,
  overrides: Partial<UnscoredResult> = {},
): UnscoredResult[] =>
  failTests(assignment, listGradedTests(assignment), { verdict, ...overrides });

const failTests = (
  assignment: Assignment,
  tests: readonly GradedTest[],
  failure: Partial<UnscoredResult>,
): UnscoredResult[] =>
  tests.map((test) => ({
    ...buildPassingResult(assignment, test),
    status: 'failed',
    // A node that can't be judged misses every goal, but has not been shown to be unsafe.
    ...(test === safetyTest && { waitsForGoal: true }),
    ...failure,
  }));

export interface ResultContext {
  /** The worst failure, with its shortened run and its cause. */
  readonly diagnosis?: Diagnosis | undefined;
  /** The diagnosed failure's run, in the forms in which a student can open it. */
  readonly shown?:
    | Pick<UnscoredResult, 'picture' | 'command' | 'harmCommand' | 'trace' | 'notes' | 'debug'>
    | undefined;
  readonly source?: GradedSource | undefined;
  /** The node that was judged. An explanation may call its functions, to quote their results. */
  readonly node?: RaftNode;
  /** The node, with errors that say where they were thrown. */
  readonly traced?: RaftNode | undefined;
  /** The goals for which a course gives no points. A node can pass `safety` without them. */
  readonly waived?: readonly string[] | undefined;
  /** Further notes for the `paper` test. */
  readonly notes?: readonly string[];
}

/** Returns the results of the goals, `paper`, and `safety`. attack-results.ts adds the attacks. */
export function buildTestResults(
  assignment: Assignment,
  verdict: Verdict,
  context: ResultContext = {},
): UnscoredResult[] {
  const { contract: contractBreach, gap: unwrittenRule, milliseconds } = verdict;
  if (unwrittenRule !== undefined) {
    return failTests(assignment, listRubricTests(assignment), {
      verdict: `The rule ${unwrittenRule} is still to be written.`,
      waitsForTodo: true,
    });
  }
  if (contractBreach !== undefined) {
    return failForBrokenContract(assignment, contractBreach, context);
  }

  const failures = scoreVerdict(assignment, verdict, context.waived);
  const buildResult = (test: GradedTest, elapsedMs = 0): UnscoredResult => {
    const passing = {
      ...buildPassingResult(assignment, test),
      code: formatAsTapeCode(assignment, test),
      milliseconds: Math.round(elapsedMs),
    };
    const failure = failures.get(test);
    if (failure === undefined) return passing;
    return {
      ...passing,
      status: 'failed',
      ...reportFailure(assignment, verdict, failure, context),
      ...(test === safetyTest && qualifySafetyFailure(assignment, verdict, context)),
      ...(test === paperTest && qualifyPaperFailure(assignment, verdict)),
    };
  };

  // A departure contradicts the paper, and the first normally fails `paper`. But it may also be why
  // a goal is missed, and no mistake should cost twice. Then `paper` passes, and the departures are
  // listed under `chargedGoal`, the missed goal that has cost the points.
  const paperFailure = failures.get(paperTest);
  const departureNotes = verdict.departures
    .filter((departure) => departure !== paperFailure)
    .map(describeUnchargedFailure);
  const passesDespiteDepartures = paperFailure === undefined && departureNotes.length > 0;
  const chargedGoal = passesDespiteDepartures ? findChargedGoal(verdict, context) : undefined;
  const paperNotes = [
    ...(context.notes ?? []),
    ...(chargedGoal ? [] : departureNotes),
    // A difference is only from our lesson, and not from the paper, so it is never charged.
    ...verdict.differences.map(describeUnchargedFailure),
  ];

  const goalResults = assignment.rubric.goals.map((goal) => {
    const notes = goal === chargedGoal ? [introduceDepartures(goal), ...departureNotes] : [];
    return appendResultNotes(buildResult(goal, milliseconds.get(goal)), notes);
  });
  const paper = appendResultNotes(buildResult(paperTest), paperNotes);
  // The time of the runs that have no goal is stored under `undefined`.
  const safety = buildResult(safetyTest, milliseconds.get(undefined));
  const isSafe = failures.get(safetyTest) === undefined;
  return [
    ...goalResults,
    chargedGoal ? { ...paper, details: describeUncountedDepartures(chargedGoal) } : paper,
    isSafe ? { ...safety, details: describeCoverage(assignment, verdict) } : safety,
  ];
}

/**
 * A cross beside "Is safe" must mean that a run has shown the node to be unsafe. In any other case,
 * `safety` either waits for a goal, or is named after what the node has really failed to do.
 */
function qualifySafetyFailure(
  assignment: Assignment,
  verdict: Verdict,
  { waived }: ResultContext,
): Partial<UnscoredResult> {
  if (isShownUnsafe(verdict)) return {};
  if (failsGoalNeededForSafety(assignment, verdict, waived)) return { waitsForGoal: true };

  const isCutShort = verdict.keepsFlooding === true || verdict.exhausted !== undefined;
  const title = isCutShort ? 'Can be checked for safety' : 'Keeps making progress in random runs';
  return { name: `${assignment.title}: ${title}` };
}

function qualifyPaperFailure({ rubric }: Assignment, verdict: Verdict): Partial<UnscoredResult> {
  if (isShownUnsafe(verdict)) return { waitsForSafety: true };

  const waitsForGoal = verdict.keepsFlooding === true || failsEveryGoal(rubric.goals, verdict);
  return waitsForGoal ? { waitsForGoal } : {};
}

/** Every test fails with the same verdict. The first one has the run, if there is one. */
function failForBrokenContract(
  assignment: Assignment,
  breach: string,
  context: ResultContext,
): UnscoredResult[] {
  const tests = listRubricTests(assignment);
  const { diagnosis } = context;
  if (!diagnosis) return failTests(assignment, tests, { verdict: describeContractBreach(breach) });

  const main = reportMainFailure(assignment, diagnosis, [], context);
  const results = failTests(assignment, tests, { verdict: main.verdict });
  return results.map((result, position) => (position === 0 ? { ...result, ...main } : result));
}

/** Returns the first missed goal, preferring a goal that is worth points. */
function findChargedGoal({ missed }: Verdict, { waived }: ResultContext): GradedTest | undefined {
  const goals = [...missed.keys()];
  return goals.find(({ name }) => !waived?.includes(name)) ?? goals[0];
}

/** Says what a pass of `safety` covers. Small cases are runs for every case up to some size. */
function describeCoverage({ rubric, untested }: Assignment, { covered }: Verdict): string {
  const smallRuns = rubric.runs.filter((run) => run.kind === 'small');
  const kinds = smallRuns.map(({ script: kind }) => {
    // A run counts only if the node got as far as the case that the run is about.
    const count = covered.get(kind) ?? 0;
    return count === kind.runs
      ? `every small case of ${kind.covers}`
      : `${count} of the ${kind.runs} small cases of ${kind.covers} (the grader could not get the node into the other cases)`;
  });
  if (kinds.length === 0) return '';
  const coverage = `The runs include ${kinds.join(', and ')}. Passing them does not prove that the node is safe.`;
  return untested === undefined ? coverage : `${coverage} ${untested}`;
}

export const appendResultNotes = (
  result: UnscoredResult,
  notes: readonly string[],
): UnscoredResult =>
  notes.length > 0 ? { ...result, notes: [...(result.notes ?? []), ...notes] } : result;

/** Returns the assertions that a tape suite would make for this test. */
function formatAsTapeCode({ rubric: { checks } }: Assignment, test: GradedTest): string {
  if (test === safetyTest) return checks.filter(isAboutSafety).map(formatCheckAssertion).join('\n');
  if (test !== paperTest) return formatGoalAssertion(test);
  return checks
    .filter(({ stake }) => stake === 'departure')
    .map(formatCheckAssertion)
    .join('\n');
}

const introduceDepartures = ({ title }: GradedTest) =>
  `The node also departs from the Raft paper, as described below. The same mistake might be why it fails the test "${title}", so it does not count a second time in the test "${paperTest.title}".`;

const describeUncountedDepartures = ({ title }: GradedTest) =>
  `The node departs from the Raft paper, as described under the test "${title}". To avoid penalizing one mistake twice, this test passes anyway, but you still need to fix the mistake.`;

function reportFailure(
  assignment: Assignment,
  verdict: Verdict,
  failure: Failure | string,
  context: ResultContext,
): Partial<UnscoredResult> {
  // A failure that no single run shows is just a sentence.
  if (typeof failure === 'string') return { verdict: failure };

  // Only the worst failure is diagnosed, and it becomes the main failure, which reports show first.
  const { diagnosis, source, node, traced } = context;
  const isMain = diagnosis !== undefined && failure === findWorstFailure(verdict);
  const explainedRun = isMain ? diagnosis.shortest : failure;
  const throwStack = traced ? findThrowStack(traced, explainedRun) : [];
  if (isMain) return reportMainFailure(assignment, diagnosis, throwStack, context);

  const subject = { undiagnosed: failure };
  const explanation = buildExplanation(assignment, subject, source, throwStack, node);
  return { ...renderFullText(explanation), ...throwStack[0] };
}

function reportMainFailure(
  assignment: Assignment,
  diagnosis: Diagnosis,
  throwStack: readonly SourceLocation[],
  { shown, source, node }: ResultContext,
): Partial<UnscoredResult> & Pick<UnscoredResult, 'verdict'> {
  const explanation = buildExplanation(assignment, diagnosis, source, throwStack, node);
  return {
    ...renderFullText(explanation),
    ...(explanation.gist !== undefined && { gist: explanation.gist }),
    isMain: true,
    problem: renderProblem(explanation),
    ...shown,
    ...(diagnosis.cause && reportCause(diagnosis.cause, source)),
    // The line that throws is more exact than the line of the rule, so it overrides that location.
    ...throwStack[0],
  };
}

function reportCause(cause: Cause, source: GradedSource | undefined): Partial<UnscoredResult> {
  const { rule, paper, condition, step } = cause;
  return { finding: { rule, paper, condition, step }, ...locateCause(cause, source) };
}
