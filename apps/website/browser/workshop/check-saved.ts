// Checks the saved exercises whose code has no result yet, as when a student has left the editor
// in the middle of a check. The front page loads this script if there are any.

import { exerciseStorageKey, readExerciseResult } from '../platform/exercise-results.ts';
import { readStorage } from '../platform/storage.ts';
import { exerciseNames } from './exercise-files.ts';
import { checkAndSaveResult } from './saved-results.ts';

/** The text of each exercise's latest check. A check that has broken off is not repeated. */
const triedTexts = new Map<string, string>();

export async function checkSavedExercises(onChecked: () => void): Promise<void> {
  for (const exercise of exerciseNames) {
    const text = readStorage(exerciseStorageKey(exercise));
    if (text === undefined || readExerciseResult(exercise) !== 'unchecked') continue;
    if (triedTexts.get(exercise) === text) continue;

    triedTexts.set(exercise, text);
    await checkAndSaveResult(exercise, text);
    onChecked();
  }
}
