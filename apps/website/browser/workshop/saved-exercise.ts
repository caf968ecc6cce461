// Keeps an exercise in the browser's storage, which all tabs share. A tab saves an edit only while
// it has the turn (see writing-turn.ts), and only if the edit began from the text that is saved.
// Two texts are never merged: an edit that can't be saved under these rules becomes a copy (see
// unsaved-copies.ts), and the tab shows the saved text again.
//
// A page may be left while an edit still waits for the turn. That edit is "interrupted". It becomes
// a copy, too, but the next page with this exercise resumes it, unless the saved text has changed.

import { exerciseStorageKey } from '../platform/exercise-results.ts';
import {
  readStorage,
  readStoredObject,
  removeFromStorage,
  writeStorage,
} from '../platform/storage.ts';
import { tickMs } from './pause-detector.ts';
import { UnsavedCopies } from './unsaved-copies.ts';
import { WritingTurn } from './writing-turn.ts';

/** 'refused' means that the storage is full or blocked. The next edit tries again. */
export type SaveOutcome = 'saved' | 'refused' | 'copied';

interface Listener {
  /** The tab must now show this text, which is the saved one. */
  readonly onText: (text: string) => void;
  /** Says what has become of the latest edit. */
  readonly onOutcome: (outcome: SaveOutcome) => void;
}

export class SavedExercise {
  readonly copies: UnsavedCopies;
  private readonly key: string;
  private readonly interruptedKey: string;
  private readonly blankText: string;
  private readonly listener: Listener;
  private readonly turn: WritingTurn;
  private readonly stopper = new AbortController();
  /** The saved text that this tab shows, or from which its unsaved edit began. */
  private baseText: string;
  /** Whether this tab has written `baseText` during the turn that it still has. */
  private isBaseOwn = false;
  private unsavedText: string | undefined;
  private wantsTurn = false;
  private retryTimer: number | undefined;

  /** `shownText` is what the student has last seen of the exercise. */
  constructor(exercise: string, blankText: string, shownText: string, listener: Listener) {
    this.key = exerciseStorageKey(exercise);
    this.interruptedKey = `interrupted:${exercise}`;
    this.blankText = blankText;
    this.baseText = shownText;
    this.listener = listener;
    this.copies = new UnsavedCopies(exercise);
    this.turn = new WritingTurn(exercise);

    const { signal } = this.stopper;
    addEventListener('storage', () => this.update(), { signal });
    addEventListener('pagehide', () => this.leave(), { signal });
    // A page in the browser's back/forward cache gets no storage events.
    addEventListener('pageshow', () => this.resume(), { signal });
  }

  /** Shows the saved text, or an interrupted edit of it, which is then saved. */
  resume(): void {
    this.update();
    if (this.unsavedText !== undefined) return;

    const { baseText, text } = readStoredObject(this.interruptedKey);
    removeFromStorage(this.interruptedKey);
    // The student may have deleted the copy in another tab.
    const copy = this.copies.list().find((each) => each.text === text);
    if (!copy || baseText !== this.baseText) return;

    this.copies.remove(copy);
    this.listener.onText(copy.text);
    this.save(copy.text);
  }

  /** Starts the handover early, so that it is over when the student types. */
  requestTurn(): void {
    // If the turn was lost unnoticed, this asks for a new one.
    this.update();
    this.wantsTurn = true;
    this.update();
  }

  /** Saves the text at once if this tab has the turn, and otherwise after the handover. */
  save(text: string): void {
    this.unsavedText = text;
    this.wantsTurn = true;
    this.update();
  }

  stop(): void {
    this.stopper.abort();
    clearTimeout(this.retryTimer);
    this.turn.release();
  }

  /** Acts on what the other tabs have stored, and saves the latest edit if that is allowed. */
  update(): void {
    if (this.turn.isLost()) this.endTurn();
    if (this.read() !== this.baseText) this.showSavedText();
    if (!this.wantsTurn) return;

    const status = this.turn.take();
    if (status === 'waiting') {
      clearTimeout(this.retryTimer);
      this.retryTimer = window.setTimeout(() => this.update(), tickMs);
      return;
    }
    this.wantsTurn = false;

    const text = this.unsavedText;
    if (text === undefined) return;
    const isSaved = status === 'held' && this.write(text);
    if (isSaved) {
      this.baseText = text;
      this.isBaseOwn = true;
      this.unsavedText = undefined;
    }
    this.listener.onOutcome(isSaved ? 'saved' : 'refused');
  }

  private leave(): void {
    this.update();

    if (this.unsavedText !== undefined) {
      const edit = { baseText: this.baseText, text: this.unsavedText };
      writeStorage(this.interruptedKey, JSON.stringify(edit));
    }
    this.endTurn();
  }

  private endTurn(): void {
    this.turn.release();
    this.wantsTurn = false;
    this.isBaseOwn = false;
    if (this.unsavedText !== undefined) this.showSavedText();
  }

  /** Keeps a copy of whatever the student would lose by that. */
  private showSavedText(): void {
    // A text can be replaced during its tab's own turn, as by a tab with an earlier release.
    const ownText = this.unsavedText ?? (this.isBaseOwn ? this.baseText : undefined);
    this.baseText = this.read();
    this.isBaseOwn = false;
    this.unsavedText = undefined;

    if (ownText !== undefined) {
      const isSaved = ownText === this.baseText;
      if (!isSaved && ownText !== this.blankText) this.copies.add(ownText);
      this.listener.onOutcome(isSaved ? 'saved' : 'copied');
    }
    this.listener.onText(this.baseText);
  }

  private read(): string {
    return readStorage(this.key) ?? this.blankText;
  }

  private write(text: string): boolean {
    // A blank exercise is not stored, so that loading a file over it needs no confirmation.
    return text === this.blankText ? removeFromStorage(this.key) : writeStorage(this.key, text);
  }
}

/** Saves an exercise that this page doesn't show, in place of `replacedText`, which may be ''. */
export async function saveOtherExercise(exercise: string, replacedText: string, text: string) {
  let saved: SavedExercise | undefined;
  const outcome = await new Promise<SaveOutcome>((onOutcome) => {
    saved = new SavedExercise(exercise, '', replacedText, { onOutcome, onText: () => undefined });
    saved.save(text);
  });
  saved?.stop();
  return outcome;
}
