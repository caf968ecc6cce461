// Connects the workshop to what the browser keeps of its exercise: the code, the result that the
// code has earned, and the copies of edits that could not be saved.

import { useMemo, useState } from 'preact/hooks';
import { exerciseStorageKey } from '../platform/exercise-results.ts';
import { onStorageChange, readStorage } from '../platform/storage.ts';
import { SavedExercise } from './saved-exercise.ts';
import { saveVerdict } from './saved-results.ts';
import type { UnsavedCopy } from './unsaved-copies.ts';
import type { WorkshopVerdict } from './workshop-verdict.ts';

/** `show` must put a text into the editor. Call `start` as soon as the editor exists. */
export function useSavedExercise(
  exercise: string,
  blankText: string,
  show: (text: string) => void,
) {
  const [isRefused, setRefused] = useState(false);
  const [copies, setCopies] = useState<readonly UnsavedCopy[]>([]);

  const actions = useMemo(() => {
    const initialText = readStorage(exerciseStorageKey(exercise)) ?? blankText;
    let saved: SavedExercise | undefined;
    let checked: { readonly text: string; readonly verdict: WorkshopVerdict } | undefined;

    const showCopies = () => {
      const next = saved?.copies.list() ?? [];
      // Each key that is typed in another tab gets here, and should not redraw this one.
      setCopies((shown) => (shown.length + next.length === 0 ? shown : next));
    };

    const start = () => {
      saved = new SavedExercise(exercise, blankText, initialText, {
        onText: show,
        onOutcome(outcome) {
          setRefused(outcome === 'refused');
          showCopies();
          // A check may end before the handover does.
          if (outcome === 'saved' && checked) saveVerdict(exercise, checked.text, checked.verdict);
        },
      });
      saved.resume();
      showCopies();
      onStorageChange(showCopies);

      if (document.hasFocus()) saved.requestTurn();
      addEventListener('focus', () => saved?.requestTurn());
    };

    return {
      initialText,
      start,
      save: (text: string) => saved?.save(text),
      saveResult: (text: string, verdict: WorkshopVerdict) => {
        checked = { text, verdict };
        saveVerdict(exercise, text, verdict);
      },
      /** Deletes the copy, and keeps `text` as a copy instead, if there is one. */
      replaceCopy: (copy: UnsavedCopy, text?: string) => {
        saved?.copies.remove(copy);
        if (text !== undefined) saved?.copies.add(text);
        showCopies();
      },
    };
  }, []);

  const isStored = !isRefused && copies.every((copy) => copy.isStored);
  return { ...actions, copies, isStored };
}
