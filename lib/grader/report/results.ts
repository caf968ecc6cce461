// Turns a verdict into one result for each test: the goals, `paper`, and `safety`. score.ts decides which of them fail.

import type { RaftNode } from '../../node/contract.ts';
import type { UnscoredResult } from './manifest.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import { isAboutSafety } from '../../checks/stakes.ts';
import type { Cause } from '../diagnose/evidence.ts';
import { formatCheckAssertion, formatGoalAssertion } from './tape-code.ts';
import type { Diagnosis } from '../diagnose/diagnose.ts';
import type { Failure, Verdict } from '../judge/verdict.ts';
import type { GradedTest } from '../score/score.ts';
import { paperTest, safetyTest, scoreVerdict, listGradedTests } from '../score/score.ts';
import { buildDiagnostic } from '../describe/describe.ts';
import { findThrowStack } from '../diagnose/throw-stack.ts';
import { renderFullText, renderProblem } from '../render/render.ts';
import type { GradedSource } from '../describe/source.ts';
import { locateCause } from '../describe/source.ts';
import { describeUnchargedFailure } from '../describe/sentences.ts';

/** The result of a test in which nothing went wrong. */
export const buildPassingResult = (
  assignment: Assignment,
  { name, title }: GradedTest,
): UnscoredResult => ({
  id: `${assignment.name}/${name}`,
  name: `${assignment.title}: ${title}`,
  chapter: assignment.name,
  status: 'passed',
  verdict: 'passed',
  details: '',
  milliseconds: 0,
});

/** A result for each test, all with the same verdict. */
export const failAllTests = (
  assignment: Assignment,
  verdict: string,
  more: Partial<UnscoredResult> = {},
): UnscoredResult[] =>
  listGradedTests(assignment).map((test) => ({
    ...buildPassingResult(assignment, test),
    status: 'failed',
    verdict,
    ...more,
  }));

export interface ResultContext {
  readonly diagnosis?: Diagnosis | undefined;
  /** The rule that makes the node break the contract. */
  readonly causeOfContract?: Cause | undefined;
  /** The diagnosed failure's run, in the forms in which a student can open it. */
  readonly shown?:
    | Pick<UnscoredResult, 'picture' | 'command' | 'trace' | 'notes' | 'debug'>
    | undefined;
  readonly source?: GradedSource | undefined;
  /** The node that was judged. A verdict asks it what its functions return. */
  readonly node?: RaftNode;
  /** The node, with errors that say where they were thrown. */
  readonly traced?: RaftNode | undefined;
  /** The goals for which a course gives no points. A node can earn the points for safety without them. */
  readonly waived?: readonly string[] | undefined;
  readonly notes?: readonly string[];
}

export function buildTestResults(
  assignment: Assignment,
  verdict: Verdict,
  context: ResultContext = {},
): UnscoredResult[] {
  const { contract, gap, departures, differences, milliseconds } = verdict;
  if (gap !== undefined) {
    return failAllTests(assignment, `The rule ${gap} is still to be written.`, {
      waitsForTodo: true,
    });
  }
  if (contract !== undefined) {
    const { causeOfContract: cause, source } = context;
    const says = `it does not keep the contract: ${contract}`;
    if (!cause) return failAllTests(assignment, says);
    const diagnostic = buildDiagnostic(assignment, { breach: says, cause }, source);
    return failAllTests(assignment, says, {
      ...renderFullText(diagnostic),
      problem: renderProblem(diagnostic),
      ...locateCause(cause, source),
    });
  }
  const resultOf = (
    test: GradedTest,
    failure: Failure | string | undefined,
    took = 0,
  ): UnscoredResult => ({
    ...buildPassingResult(assignment, test),
    code: codeOf(assignment, test),
    milliseconds: Math.round(took),
    ...(failure !== undefined && {
      status: 'failed',
      ...reportFailure(assignment, failure, context),
    }),
  });
  const { goals } = assignment.rubric;
  const outcomes = scoreVerdict(assignment, verdict, context.waived);
  const paper = outcomes.get(paperTest);
  const safety = outcomes.get(safetyTest);
  const uncharged = departures.filter((each) => each !== paper).map(describeUnchargedFailure);
  // If `paper` passes only because a missed goal has cost points already, the departures are listed under that goal.
  const missed = paper === undefined && uncharged.length > 0 ? [...verdict.missed.keys()] : [];
  const charged = missed.find(({ name }) => !context.waived?.includes(name)) ?? missed[0];
  const notes = [
    ...(context.notes ?? []),
    ...(charged ? [] : uncharged),
    ...differences.map(describeUnchargedFailure),
  ];
  return [
    ...goals.map((goal) =>
      appendResultNotes(
        resultOf(goal, outcomes.get(goal), milliseconds.get(goal)),
        goal === charged ? [notChargedTwice, ...uncharged] : [],
      ),
    ),
    {
      ...appendResultNotes(resultOf(paperTest, paper), notes),
      ...(charged && { details: describeLeftOut(charged) }),
    },
    {
      ...resultOf(safetyTest, safety, milliseconds.get(undefined)),
      ...(safety === undefined && { details: describeCoverage(assignment, verdict) }),
    },
  ];
}

/** What a pass of `safety` covers. */
function describeCoverage({ rubric, untested }: Assignment, { covered }: Verdict): string {
  const kinds = rubric.smallCases.map((kind) => {
    const count = covered.get(kind) ?? 0;
    return count === kind.runs
      ? `every small case of ${kind.covers}`
      : `the ${count} of ${kind.runs} small runs of ${kind.covers} that it could be steered through`;
  });
  if (kinds.length === 0) return '';
  const coverage = `The runs include ${kinds.join(', and ')}. That is no proof.`;
  return untested === undefined ? coverage : `${coverage} ${untested}`;
}

export const appendResultNotes = (
  result: UnscoredResult,
  notes: readonly string[],
): UnscoredResult =>
  notes.length > 0 ? { ...result, notes: [...(result.notes ?? []), ...notes] } : result;

function codeOf({ rubric: { checks } }: Assignment, test: GradedTest): string {
  if (test === safetyTest) return checks.filter(isAboutSafety).map(formatCheckAssertion).join('\n');
  if (test !== paperTest) return formatGoalAssertion(test);
  return checks
    .filter(({ stake }) => stake === 'departure')
    .map(formatCheckAssertion)
    .join('\n');
}

const notChargedTwice = `The node also departs from the paper, as follows. That costs no extra points in "${paperTest.title}", because the same mistake may be why it misses a goal.`;

const describeLeftOut = ({ title }: GradedTest) =>
  `This test doesn't count the departures listed under "${title}", so that no mistake costs twice. They still need a repair.`;

function reportFailure(
  assignment: Assignment,
  failure: Failure | string,
  { diagnosis, shown, source, node, traced }: ResultContext,
): Partial<UnscoredResult> {
  if (typeof failure === 'string') return { verdict: failure };
  const isMain = diagnosis?.original === failure;
  const thrownAt = traced ? findThrowStack(traced, isMain ? diagnosis.shortest : failure) : [];
  const subject = isMain ? diagnosis : { undiagnosed: failure };
  const diagnostic = buildDiagnostic(assignment, subject, source, thrownAt, node);
  if (!isMain) return { ...renderFullText(diagnostic), ...thrownAt[0] };
  const { cause } = diagnosis;
  return {
    ...renderFullText(diagnostic),
    isMain: true,
    problem: renderProblem(diagnostic),
    ...shown,
    ...(cause && {
      finding: {
        rule: cause.rule,
        paper: cause.paper,
        condition: cause.condition,
        step: cause.step,
      },
      ...locateCause(cause, source),
    }),
    ...thrownAt[0],
  };
}

/** A pass of `safety` counts only once every rule is the student's. */
export const markWaitingForTodo = (
  safety: UnscoredResult,
  unwritten: readonly string[],
): UnscoredResult => ({
  ...safety,
  status: 'failed',
  verdict: `Still to be written: ${unwritten.join(', ')}. Until then, our rules stand in.`,
  details: '',
  waitsForTodo: true,
});

/** The results of an exercise in which our rules stood in for some. Where no attacks decide, a pass earns the share of the rules that are written. */
export function markResultsUnfinished(
  results: readonly UnscoredResult[],
  unwritten: readonly string[],
  gaps: number,
): UnscoredResult[] {
  const share = 1 - unwritten.length / gaps;
  const whyShare = `With ${gaps - unwritten.length} of ${gaps} rules written, a test that passes earns that share of its points.`;
  return results.map((result) => {
    if (result.status !== 'passed' || result.share !== undefined) return result;
    return result.id.endsWith(`/${safetyTest.name}`)
      ? markWaitingForTodo(result, unwritten)
      : { ...result, share, details: `${result.details} ${whyShare}`.trimStart() };
  });
}
