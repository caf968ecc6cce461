// Decides which tests a node fails, given its verdict (the failures that the grader's runs found).
// There are three kinds of tests. A goal passes if the cluster gets something done in time, such as
// electing a leader. `paper` asks that the node neither throws nor contradicts the Raft paper or
// the dissertation, and `safety` that no run shows it to be unsafe. Both also require some
// progress. A chapter also has a test for each of its attacks, which attacks.ts decides. Every test
// earns all its points or none. docs/scoring.md explains the same for teachers.

import type { Assignment } from '../../chapter/assignment.ts';
import type { Attack } from '../../chapter/attack.ts';
import type { Trial } from '../../trials/trial.ts';
import { hasAttacks } from '../judge/attacks.ts';
import { maxFloods } from '../judge/run-policies.ts';
import type { Failure, LivenessFailure, Verdict } from '../judge/verdict.ts';
import { isShownUnsafe } from '../judge/verdict.ts';
import { slugify } from './test-name.ts';

/** A test that is worth points: a goal, `paper`, `safety`, or the test of an attack. */
export interface GradedTest {
  readonly name: string;
  readonly title: string;
}

export interface AttackTest extends GradedTest {
  readonly attack: Attack;
}

export const paperTest: GradedTest = { name: 'paper', title: 'Otherwise keeps to the paper' };
export const safetyTest: GradedTest = {
  name: 'safety',
  title: 'Is safe, whatever the network does',
};

/** Lists the tests that the rubric's runs decide: the goals, `paper`, and `safety`. */
export const listRubricTests = ({ rubric }: Assignment): GradedTest[] => [
  ...rubric.goals,
  paperTest,
  safetyTest,
];

/** Lists a test for each attack, with a name such as `survives-a-vote-that-arrives-twice`. */
export function listAttackTests(assignment: Assignment): AttackTest[] {
  const attacks = hasAttacks(assignment) ? (assignment.attacks ?? []) : [];
  return attacks.map((attack) => {
    const title = `Survives ${attack.name}`;
    return { name: slugify(title), title, attack };
  });
}

/** Lists all built-in tests. Attacks come last, because Gradescope numbers tests by position. */
export const listGradedTests = (assignment: Assignment): GradedTest[] => [
  ...listRubricTests(assignment),
  ...listAttackTests(assignment),
];

/**
 * Lists the tests that an attacked node passes only together with `safety`. The first goals
 * (`rubric.idea`) are not among them, because `safety` itself requires those.
 */
export const listTestsNeedingSafety = ({ rubric }: Assignment): GradedTest[] => [
  ...rubric.goals.filter((goal) => !rubric.idea.includes(goal)),
  paperTest,
];

/** Why a test fails: a run, or a sentence if no single run shows it. Undefined if it passes. */
export type TestOutcome = Failure | string | undefined;

/**
 * Scores a node that has the required interface, and whose runs reached no unwritten rule.
 * `waivedGoals` names the goals for which a course gives no points.
 */
export function scoreVerdict(
  assignment: Assignment,
  verdict: Verdict,
  waivedGoals?: readonly string[],
): ReadonlyMap<GradedTest, TestOutcome> {
  const { goals } = assignment.rubric;
  return new Map<GradedTest, TestOutcome>([
    ...goals.map((goal) => [goal, findGoalFailureReason(goal, verdict)] as const),
    [paperTest, findPaperFailureReason(goals, verdict)],
    [safetyTest, findSafetyFailureReason(assignment, verdict, waivedGoals)],
  ]);
}

export const waitsForSafetyReason =
  'This test waits for the safety test, and counts only once that passes.';

const floodingReason = `Checking stopped early, because the nodes sent too many messages in ${maxFloods} runs.`;

const noGoalReachedReason =
  'This test waits until the node passes a test that checks for progress. Otherwise, a node that does nothing would pass.';

/**
 * A verdict has `noProgress` if the node stops working in random runs, and that `isTotal` if it
 * does next to nothing there. Such a node may have memorized the fixed runs, so they don't count.
 */
const describeTotalStandstill = ({ says }: LivenessFailure) =>
  `The node must work in random runs, too, not just in the fixed test runs. ${says}`;

export function findGoalFailureReason(goal: Trial, { missed, noProgress }: Verdict): TestOutcome {
  const failure = missed.get(goal);
  if (failure) return failure;
  return noProgress?.isTotal ? describeTotalStandstill(noProgress) : undefined;
}

export function findPaperFailureReason(goals: readonly Trial[], verdict: Verdict): TestOutcome {
  const { keepsFlooding, threw, noProgress, missed, departures } = verdict;
  if (isShownUnsafe(verdict)) return waitsForSafetyReason;
  if (keepsFlooding) return floodingReason;
  if (missed.size === goals.length) return noGoalReachedReason;
  if (noProgress?.isTotal) return describeTotalStandstill(noProgress);

  // With every goal reached, a departure from the paper fails this test, and so does a throw. Both
  // count only in the fixed runs (see run-policies.ts).
  if (missed.size === 0) return departures[0];

  // A departure from the paper may be why a goal was missed, and one mistake should not cost points
  // twice. So from here on, only a throw fails this test.
  if (!threw) return undefined;

  // If a missed goal already shows the run that throws, we give just its one-sentence `harm`.
  const isAlreadyShown = [...missed.values()].includes(threw);
  return isAlreadyShown ? threw.harm : threw;
}

/** Finds a missed goal that `safety` requires: one of those that measure the chapter's new idea. */
const findMissedIdea = (
  { rubric }: Assignment,
  { missed }: Verdict,
  waivedGoals: readonly string[] = [],
) => rubric.idea.find((goal) => missed.has(goal) && !waivedGoals.includes(goal.name));

/** Whether the node misses every goal, or does next to nothing in random runs. */
export const failsEveryGoal = (goals: readonly Trial[], { missed, noProgress }: Verdict): boolean =>
  missed.size === goals.length || noProgress?.isTotal === true;

/** Whether `safety` can't pass until a goal does. */
export const failsGoalNeededForSafety = (
  assignment: Assignment,
  verdict: Verdict,
  waivedGoals?: readonly string[],
): boolean =>
  failsEveryGoal(assignment.rubric.goals, verdict) ||
  findMissedIdea(assignment, verdict, waivedGoals) !== undefined;

export function findSafetyFailureReason(
  assignment: Assignment,
  verdict: Verdict,
  waivedGoals?: readonly string[],
): TestOutcome {
  const { unsafe, unsafeInCourse, exhausted, keepsFlooding, noProgress, missed } = verdict;
  if (unsafe) return unsafe;
  if (unsafeInCourse !== undefined) return unsafeInCourse;
  if (keepsFlooding) return floodingReason;
  if (exhausted !== undefined) {
    return `The node's safety could not be determined, because ${exhausted}.`;
  }

  // A node that does nothing is safe, so these points also require progress.
  if (missed.size === assignment.rubric.goals.length) return noGoalReachedReason;
  const missedGoal = findMissedIdea(assignment, verdict, waivedGoals);
  if (missedGoal) {
    return `No run was unsafe. But to earn these points, the node must also pass the test "${missedGoal.title}".`;
  }
  if (noProgress) {
    return `No run was unsafe. But to earn these points, the node must keep making progress. ${noProgress.says}`;
  }
  return undefined;
}
