// Remembers in the browser which chapters a student has solved.

import { writeStorage, readStorage } from './storage.ts';

const storageKey = 'solved';

export const readSolvedChapters = (): readonly string[] =>
  (readStorage(storageKey) ?? '').split(' ').filter(Boolean);

export function markChapterSolved(chapter: string): void {
  writeStorage(storageKey, [...new Set([...readSolvedChapters(), chapter])].join(' '));
}
