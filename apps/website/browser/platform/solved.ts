// Remembers in the browser which chapters a student has solved.

import { writeStorage, readStorage } from './storage.ts';

const place = 'solved';

export const readSolvedChapters = (): readonly string[] =>
  (readStorage(place) ?? '').split(' ').filter(Boolean);

export function markChapterSolved(chapter: string): void {
  writeStorage(place, [...new Set([...readSolvedChapters(), chapter])].join(' '));
}
