// Remembers in the browser what a student's exercises have earned. A result is stored together with
// the code that earned it, and counts only while that is the exercise's saved code. So an edit, a
// reset, or a loaded file can't leave a claim behind, and reading a result needs no grader.
// An exercise is named after its chapter (`03-voting`), or is `capstone`.

import { readStorage, readStoredObject, removeFromStorage, writeStorage } from './storage.ts';

export interface ExerciseResult {
  readonly isSolved: boolean;
  /** How many of the capstone's milestones the code reaches. A chapter has none. */
  readonly milestones: number;
}

export const exerciseStorageKey = (exercise: string): string => `exercise:${exercise}`;

const resultStorageKey = (exercise: string): string => `result:${exercise}`;

/** False if the browser refuses, or has no room left. */
export const saveExerciseResult = (exercise: string, code: string, result: ExerciseResult) =>
  writeStorage(resultStorageKey(exercise), JSON.stringify({ ...result, code }));

/** Undefined if the exercise is blank, and 'unchecked' if no check of its code has ended. */
export function readExerciseResult(exercise: string): ExerciseResult | 'unchecked' | undefined {
  const savedCode = readStorage(exerciseStorageKey(exercise));
  if (savedCode === undefined) return undefined;

  const { code, isSolved, milestones } = readStoredObject(resultStorageKey(exercise));
  if (code !== savedCode) return 'unchecked';
  return {
    isSolved: isSolved === true,
    milestones: typeof milestones === 'number' ? milestones : 0,
  };
}

export function isExerciseSolved(exercise: string): boolean {
  const result = readExerciseResult(exercise);
  return typeof result === 'object' && result.isSolved;
}

/**
 * Releases up to 0.14.0 stored only the names of the solved exercises, as in "01-roles 03-voting".
 * Each name becomes a result of the code that is saved now, so call this before any edit.
 */
export function migrateSolvedNames(): void {
  const namesKey = 'solved';
  const names = readStorage(namesKey)?.split(' ');
  if (!names) return;

  const outcomes = names.map((exercise) => {
    const code = readStorage(exerciseStorageKey(exercise));
    const wasReset = code === undefined;
    return wasReset || saveExerciseResult(exercise, code, { isSolved: true, milestones: 0 });
  });
  // If the storage is full, the names stay, and the next page tries again.
  if (outcomes.every(Boolean)) removeFromStorage(namesKey);
}
