// Stores what a check has found, so that other pages can show a student's progress. The exercise in
// the editor is checked as the student types. Any other is checked here.

import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import { capstoneStarter, exerciseFile } from '../../../../lib/chapter/files.ts';
import { exerciseStorageKey, saveExerciseResult } from '../platform/exercise-results.ts';
import { readStorage } from '../platform/storage.ts';
import { EditorChecker } from './checker.ts';
import type { WorkshopVerdict } from './workshop-verdict.ts';
import { buildErrorVerdict, countReachedMilestones } from './workshop-verdict.ts';

/** Returns an exercise's path, and what it is judged against: a chapter, or the milestones. */
export function lookUpExercise(name: string) {
  const chapter = gradedChapters.find((each) => each.name === name);
  const [first, ...later] = chapter ? [chapter] : milestones;
  if (!first) throw new Error('the capstone has no milestones');

  const assignments: readonly [Assignment, ...Assignment[]] = [first, ...later];
  return { assignments, file: chapter ? exerciseFile(chapter) : capstoneStarter };
}

/** Stores what `text` has earned, if that is the exercise's saved code. */
export function saveVerdict(exercise: string, text: string, verdict: WorkshopVerdict): void {
  // A slow check of older code must not replace the result of the code that is saved now.
  if (text !== readStorage(exerciseStorageKey(exercise))) return;
  // A check that has broken off, as without a network, says nothing about the code.
  if (verdict.kind === 'error' && !verdict.blamesCode) return;

  const result =
    verdict.kind === 'judged'
      ? { isSolved: verdict.isSolved, milestones: countReachedMilestones(verdict.stages) }
      : { isSolved: false, milestones: 0 };
  saveExerciseResult(exercise, text, result);
}

/** Checks an exercise that is not open. */
export async function checkAndSaveResult(exercise: string, text: string): Promise<void> {
  const { assignments, file } = lookUpExercise(exercise);
  const checker = new EditorChecker(assignments, file);
  try {
    const compiled = await checker.compile(text);
    const { signal } = new AbortController();
    const verdict = await checker.judge({ text, compiled, signal, report: () => undefined });
    saveVerdict(exercise, text, verdict);
  } catch (error) {
    // The exercise's own page checks it again, and explains the error.
    saveVerdict(exercise, text, buildErrorVerdict(error));
  } finally {
    checker.stop();
  }
}
