// Gives points to the attacks of a chapter whose entry in points.json lists none, as every file
// from release 0.14.0 and before does. The attacks and the first goal are worth half of the
// built-in tests' points, and the chapter keeps its maximum.

import type { Assignment } from '../../../lib/chapter/assignment.ts';
import type { GradedTest } from '../../../lib/grader/score/score.ts';
import {
  listAttackTests,
  listRubricTests,
  listTestsNeedingSafety,
  safetyTest,
} from '../../../lib/grader/score/score.ts';

type PointsByTest = ReadonlyMap<string, number>;

export const listsAnyAttack = (assignment: Assignment, points: PointsByTest): boolean =>
  listAttackTests(assignment).some(({ name }) => points.has(name));

/**
 * Appends the attacks. Their points come from `safety`, and if that has too few, from the tests
 * that need `safety`, in proportion. For example, chapter 3 has 30 points, of which the first goal
 * has 3. So its seven attacks share 15 - 3 = 12 points, and `safety` goes from 15 to 3.
 */
export function addAttackPoints(assignment: Assignment, written: PointsByTest): PointsByTest {
  const attacks = listAttackTests(assignment);
  if (attacks.length === 0 || listsAnyAttack(assignment, written)) return written;

  const pointsOf = ({ name }: GradedTest) => written.get(name) ?? 0;
  const half = sum(listRubricTests(assignment).map(pointsOf)) / 2;
  const firstGoals = sum(assignment.rubric.idea.map(pointsOf));
  const forAttacks = Math.max(0, Math.floor(tidy((half - firstGoals) * 100)) / 100);

  const points = new Map(written);
  const divideAmong = (tests: readonly GradedTest[], total: number, weights: readonly number[]) => {
    const shares = dividePoints(total, weights);
    for (const [position, { name }] of tests.entries()) points.set(name, shares[position] ?? 0);
  };

  const fromSafety = Math.min(forAttacks, pointsOf(safetyTest));
  points.set(safetyTest.name, tidy(pointsOf(safetyTest) - fromSafety));

  if (fromSafety < forAttacks) {
    const others = listTestsNeedingSafety(assignment).filter((test) => pointsOf(test) > 0);
    const weights = others.map(pointsOf);
    divideAmong(others, tidy(sum(weights) - (forAttacks - fromSafety)), weights);
  }

  const equalWeights = attacks.map(() => 1);
  divideAmong(attacks, forAttacks, equalWeights);
  return points;
}

/** The steps in which points read well, from the best to the worst. */
const units = [1, 0.5, 0.25, 0.1, 0.05, 0.01, 0.001];

/**
 * Divides points in proportion to the weights, in the largest unit of which everybody gets at least
 * one. For example, 5 points for 8 equal weights are 1, 1, and six times 0.5.
 */
function dividePoints(total: number, weights: readonly number[]): number[] {
  const exactShares = weights.map((weight) => (total * weight) / sum(weights));
  const unit = units.find(
    (each) =>
      [total, ...weights].every((points) => Number.isInteger(tidy(points / each))) &&
      exactShares.every((share) => tidy(share) >= each),
  );
  if (unit === undefined) return exactShares;

  // Round each share down, and give the units that are left to those who lost most by that.
  const shares = exactShares.map((share) => {
    const count = Math.floor(tidy(share / unit));
    return { count, remainder: tidy(share / unit - count) };
  });
  const unitsLeft = Math.round(total / unit) - sum(shares.map(({ count }) => count));
  const roundedUp = shares.toSorted((a, b) => b.remainder - a.remainder).slice(0, unitsLeft);
  return shares.map((share) => tidy((share.count + (roundedUp.includes(share) ? 1 : 0)) * unit));
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);

/** Removes the error of floating point, in which 3 * 0.1 is 0.30000000000000004. */
const tidy = (value: number) => Number(value.toFixed(9));
