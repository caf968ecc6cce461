// Decides which tests a verdict fails. docs/grader.md says the same for teachers.

import type { Assignment } from '../../chapter/assignment.ts';
import type { Trial } from '../../trials/trial.ts';
import { maxFloods } from '../judge/run-policies.ts';
import type { Failure, LivenessFailure, Verdict } from '../judge/verdict.ts';

/** A test that is worth points: a goal, `paper`, or `safety`. */
export interface GradedTest {
  readonly name: string;
  readonly title: string;
}

export const paperTest: GradedTest = { name: 'paper', title: 'Otherwise keeps to the paper' };
export const safetyTest: GradedTest = {
  name: 'safety',
  title: 'Is safe, whatever the network does',
};

/** The tests of an assignment, in the order in which they are shown. */
export const listGradedTests = ({ rubric }: Assignment): GradedTest[] => [
  ...rubric.goals,
  paperTest,
  safetyTest,
];

/** Why a test fails: a failing run, or a sentence if no single run shows it. Undefined if it passes. */
export type TestOutcome = Failure | string | undefined;

/** Scores a node that keeps the contract and has no gap. `waived` names the goals for which a course gives no points. */
export function scoreVerdict(
  assignment: Assignment,
  verdict: Verdict,
  waived?: readonly string[],
): ReadonlyMap<GradedTest, TestOutcome> {
  const { goals } = assignment.rubric;
  return new Map<GradedTest, TestOutcome>([
    ...goals.map((goal) => [goal, findGoalFailureReason(goal, verdict)] as const),
    [paperTest, findPaperFailureReason(goals, verdict)],
    [safetyTest, findSafetyFailureReason(assignment, verdict, waived)],
  ]);
}

const unchecked = `It was not checked to the end, because the nodes send more and more messages in ${maxFloods} runs.`;

const nothingReached = 'It reaches no goal, and a node that does nothing breaks nothing.';

const onlyInKnownRuns = ({ says }: LivenessFailure) =>
  `The runs that are the same for everybody count only if it also works in others. ${says}`;

/** Why a goal earns no points. Undefined if it passes. */
export const findGoalFailureReason = (goal: Trial, { missed, noProgress }: Verdict) =>
  missed.get(goal) ?? (noProgress?.isTotal ? onlyInKnownRuns(noProgress) : undefined);

/** Why `paper` fails. After a missed goal, departures are free, because one of them may be its cause. Throwing always costs. */
export function findPaperFailureReason(goals: readonly Trial[], verdict: Verdict) {
  const { unsafe, threw, noProgress, missed, departures } = verdict;
  if (unsafe) return 'A node that fails a safety check also fails this test.';
  if (verdict.keepsFlooding) return unchecked;
  if (missed.size === goals.length) return nothingReached;
  if (noProgress?.isTotal) return onlyInKnownRuns(noProgress);
  // If a missed goal already shows the run that throws, don't show that run twice.
  if (threw && missed.size > 0) return [...missed.values()].includes(threw) ? threw.harm : threw;
  return missed.size > 0 ? undefined : departures[0];
}

export function findSafetyFailureReason(
  { rubric }: Assignment,
  { unsafe, exhausted, keepsFlooding, noProgress, missed }: Verdict,
  waived: readonly string[] = [],
) {
  if (unsafe) return unsafe;
  if (keepsFlooding) return unchecked;
  if (exhausted !== undefined) return `Its safety is unknown, because ${exhausted}.`;
  if (missed.size === rubric.goals.length) return nothingReached;
  const lacking = rubric.idea.find((goal) => missed.has(goal) && !waived.includes(goal.name));
  if (lacking) return `These points have to be earned with the goal "${lacking.title}".`;
  return (
    noProgress && `These points have to be earned by a node that keeps working. ${noProgress.says}`
  );
}
