// Keeps an exercise in the browser's storage, which all tabs share. A tab saves the student's own
// edits, and follows those from other tabs. It never saves a text that it has only received: by
// then, the other tab may have saved a newer one.

import {
  onStorageChange,
  readStorage,
  removeFromStorage,
  writeStorage,
} from '../platform/storage.ts';
import { exerciseStorageKey } from '../platform/exercise-results.ts';
import { mergeEdits } from './text-changes.ts';

export class SavedExercise {
  private readonly key: string;
  private readonly blankText: string;
  /** What this tab has last saved, until another tab builds on it. */
  private ownText: string | undefined;
  private hasUnsavedText = false;

  constructor(exercise: string, blankText: string) {
    this.key = exerciseStorageKey(exercise);
    this.blankText = blankText;
  }

  read(): string {
    return readStorage(this.key) ?? this.blankText;
  }

  /** False if the browser refuses, or has no room left. */
  save(text: string): boolean {
    // A blank exercise is not stored, so that loading a file over it needs no confirmation.
    const isSaved =
      text === this.blankText ? removeFromStorage(this.key) : writeStorage(this.key, text);
    this.ownText = text;
    this.hasUnsavedText = !isSaved;
    return isSaved;
  }

  /** Calls `show` with the text that this tab should have after another tab's edit. */
  follow(show: (text: string) => void): void {
    onStorageChange(this.key, (change) => {
      // The editor has the only copy of a text that could not be saved.
      if (this.hasUnsavedText) return;

      const before = change.before ?? this.blankText;
      const after = change.after ?? this.blankText;
      const stored = this.read();

      // A busy tab handles a key before the news of an earlier edit, and so saves over that edit.
      const isOverwritten = stored === this.ownText && stored !== before && stored !== after;
      if (isOverwritten) {
        const merged = mergeEdits(before, stored, after);
        this.save(merged);
        show(merged);
      } else {
        this.ownText = undefined;
        // The storage may be ahead of this news. If a key were typed into that newer text, the
        // edits that have yet to be reported would be merged into it a second time.
        show(after);
      }
    });
  }
}
