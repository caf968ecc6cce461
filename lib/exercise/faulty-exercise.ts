// Finds which of a student's earlier exercises makes a node fail. A rule may have parts from five chapters, so its name doesn't tell.

import { parseChapterNumber } from '../chapter/files.ts';
import type { Chapter } from '../chapter/scenario.ts';
import type { StudentSource } from './earlier-exercises.ts';
import type { EarlierExerciseSource } from './imports.ts';
import type { Problem } from './problem.ts';
import { explainLostGuard } from './replaced-actions.ts';

interface Fault<Exercise> {
  /** Undefined if the node also fails on our chapters. */
  readonly exercise: Exercise | undefined;
  /** The node fails with these, and passes once ours takes the place of `exercise`. */
  readonly carried: readonly Exercise[];
  readonly problem: Problem;
}

/** Bisects for the first exercise with which the node fails. `problemWith` grades it on some of them, and on ours for the rest. */
export async function findFaultyExercise<Exercise extends EarlierExerciseSource>(
  all: readonly Exercise[],
  withAll: Problem,
  problemWith: (carried: readonly Exercise[]) => Promise<Problem | undefined>,
): Promise<Fault<Exercise>> {
  let [passing, failing, problem] = [-1, all.length, withAll];
  while (failing - passing > 1) {
    // Most mistakes are in the chapter at hand, so the first try is without any earlier one.
    const count = passing < 0 ? 0 : Math.floor((passing + failing) / 2);
    const found = await problemWith(all.slice(0, count));
    if (found) [failing, problem] = [count, found];
    else passing = count;
  }
  const carried = all.slice(0, failing);
  const exercise = carried.at(-1);
  if (exercise && showsCodeFromExercises(carried.slice(0, -1), problem)) {
    // A diagnosis may point to a correct rule that merely differs from ours.
    const alone = await problemWith([exercise]);
    if (alone) return { exercise, carried: [exercise], problem: alone };
  }
  return { exercise, carried, problem };
}

export const showsCodeFromExercises = (
  exercises: readonly EarlierExerciseSource[],
  { code }: Problem,
): boolean => code.some(({ file }) => exercises.some(({ name }) => name === file));

/** A correct earlier exercise can change the timing of a run, and so expose a mistake in the chapter at hand. */
const isInChapterAtHand = ({ code }: Problem, source: StudentSource): boolean =>
  code.length > 0 && code.every(({ file }) => file === source.file);

/** The earlier chapter whose hints fit a problem. Undefined if those of the chapter at hand do. */
export const findChapterAtFault = (
  { exercise, problem }: Pick<Fault<EarlierExerciseSource>, 'exercise' | 'problem'>,
  source: StudentSource,
  chapters: readonly Chapter[],
): Chapter | undefined =>
  isInChapterAtHand(problem, source)
    ? undefined
    : chapters.find(({ name }) => name === exercise?.chapter);

/** Names the faulty exercise in a problem, and puts its code first, unless the diagnosis clears it. */
export function blameExercise(
  { chapter, name }: EarlierExerciseSource,
  found: Problem,
  source: StudentSource,
): Problem {
  const problem = explainLostGuard(found, source, name);
  if (isInChapterAtHand(problem, source)) return problem;
  const its = problem.code.filter(({ file }) => file === name);
  const where = its.length > 0 ? '' : `, ${name}`;
  return {
    ...problem,
    says: `It fails with your chapter ${parseChapterNumber(chapter)}${where}. ${problem.says}`,
    code: [...new Set([...its, ...problem.code])],
  };
}
