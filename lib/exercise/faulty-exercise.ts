// A node that builds on a student's earlier exercises may fail because of any of them. One rule can
// have parts from five chapters, so the failing rule's name doesn't tell which. This file finds the
// faulty exercise by grading the node again, with our solutions in place of some of the exercises.
//
// Each grading that fails gives a `Problem`, whose `code` quotes the lines that the grader
// suspects. Those lines aren't always in the faulty exercise.

import { parseChapterNumber } from '../chapter/files.ts';
import type { Chapter } from '../chapter/scenario.ts';
import type { StudentSource } from './earlier-exercises.ts';
import type { EarlierExerciseSource } from './imports.ts';
import type { Problem } from './problem.ts';
import { explainLostGuard } from './replaced-actions.ts';

interface Fault<Exercise> {
  /** Undefined if the node also fails on our solutions alone. */
  readonly exercise: Exercise | undefined;
  /** The exercises with which the node has this `problem`. The last of them is `exercise`. */
  readonly carried: readonly Exercise[];
  readonly problem: Problem;
}

/**
 * Bisects for the shortest prefix of `all` with which the node fails, and blames its last exercise.
 * `gradeWith` grades the node on the given exercises, and on our solutions for the other chapters.
 */
export async function findFaultyExercise<Exercise extends EarlierExerciseSource>(
  all: readonly Exercise[],
  problemWithAll: Problem,
  gradeWith: (carried: readonly Exercise[]) => Promise<Problem | undefined>,
): Promise<Fault<Exercise>> {
  if (all.length === 0) return { exercise: undefined, carried: [], problem: problemWithAll };

  // Most mistakes are in the current chapter, so the first try uses no earlier exercise.
  const problemWithNone = await gradeWith([]);
  if (problemWithNone) return { exercise: undefined, carried: [], problem: problemWithNone };

  // The node passes with the first `passingCount` exercises, and fails with `failingCount`.
  let passingCount = 0;
  let failingCount = all.length;
  let problem = problemWithAll;
  while (failingCount - passingCount > 1) {
    const count = Math.floor((passingCount + failingCount) / 2);
    const result = await gradeWith(all.slice(0, count));
    if (result) {
      failingCount = count;
      problem = result;
    } else {
      passingCount = count;
    }
  }

  const carried = all.slice(0, failingCount);
  const exercise = carried.at(-1);
  const passedExercises = carried.slice(0, -1);

  // The problem may quote an exercise that passed, perhaps a correct rule that merely differs from
  // ours. If the node also fails with the faulty exercise alone, report that problem instead: our
  // solutions replace the other exercises there, so it can't quote them.
  if (exercise && showsCodeFromExercises(passedExercises, problem)) {
    const problemAlone = await gradeWith([exercise]);
    if (problemAlone) return { exercise, carried: [exercise], problem: problemAlone };
  }
  return { exercise, carried, problem };
}

export const showsCodeFromExercises = (
  exercises: readonly EarlierExerciseSource[],
  { code }: Problem,
): boolean => code.some(({ file }) => exercises.some(({ name }) => name === file));

/**
 * True if all the suspect code is in the current exercise. That can happen although the bisection
 * blames an earlier exercise: correct code can change the timing of a run, and so expose a mistake.
 */
const showsOnlyCurrentExercise = ({ code }: Problem, source: StudentSource): boolean =>
  code.length > 0 && code.every(({ file }) => file === source.file);

/** Finds the earlier chapter whose hints fit a problem. Undefined if the current chapter's do. */
export const findChapterAtFault = (
  { exercise, problem }: Pick<Fault<EarlierExerciseSource>, 'exercise' | 'problem'>,
  source: StudentSource,
  chapters: readonly Chapter[],
): Chapter | undefined =>
  showsOnlyCurrentExercise(problem, source)
    ? undefined
    : chapters.find(({ name }) => name === exercise?.chapter);

/**
 * Names the faulty exercise in a problem and puts its code first, unless the problem quotes only
 * the current exercise.
 */
export function blameExercise(
  { chapter, name }: EarlierExerciseSource,
  original: Problem,
  source: StudentSource,
): Problem {
  // The cause may be an `if` in an action that a later chapter has replaced. If so, say that.
  const problem = explainLostGuard(original, source, name);
  if (showsOnlyCurrentExercise(problem, source)) return problem;

  const codeInExercise = problem.code.filter(({ file }) => file === name);
  // An excerpt comes with its file's name. Without an excerpt, the sentence has to name the file.
  const fileSuffix = codeInExercise.length > 0 ? '' : ` in ${name}`;
  return {
    ...problem,
    says: `Your node fails with your chapter ${parseChapterNumber(chapter)} code${fileSuffix}. ${problem.says}`,
    code: [...new Set([...codeInExercise, ...problem.code])],
  };
}
