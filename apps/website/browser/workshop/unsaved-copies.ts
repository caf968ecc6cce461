// Keeps the texts that a tab was not allowed to save as the exercise, until the student decides
// about them. Each copy has a storage key of its own, so any tab can add one without having the
// turn to write, and every tab with that exercise offers it.

import {
  listStorageKeys,
  readStorage,
  removeFromStorage,
  writeStorage,
} from '../platform/storage.ts';
import { createRandomId } from './writing-turn.ts';

export interface UnsavedCopy {
  readonly key: string;
  readonly text: string;
  /** False if the storage is full or blocked, so that only this page has the copy. */
  readonly isStored: boolean;
}

export class UnsavedCopies {
  private readonly keyPrefix: string;
  private inMemory: readonly UnsavedCopy[] = [];

  constructor(exercise: string) {
    this.keyPrefix = `copy:${exercise}:`;
  }

  /** Newest first. */
  list(): UnsavedCopy[] {
    const stored = listStorageKeys()
      .filter((key) => key.startsWith(this.keyPrefix))
      .map((key) => ({ key, text: readStorage(key) ?? '', isStored: true }));
    return [...stored, ...this.inMemory].toSorted((a, b) => (a.key < b.key ? 1 : -1));
  }

  add(text: string): void {
    if (this.list().some((copy) => copy.text === text)) return;

    const key = `${this.keyPrefix}${Date.now()}-${createRandomId()}`;
    const isStored = writeStorage(key, text);
    if (!isStored) this.inMemory = [...this.inMemory, { key, text, isStored }];
  }

  remove({ key }: UnsavedCopy): void {
    removeFromStorage(key);
    this.inMemory = this.inMemory.filter((copy) => copy.key !== key);
  }
}
