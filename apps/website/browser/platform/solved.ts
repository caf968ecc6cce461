// Remembers in the browser which chapters a student has solved.

import { store, stored } from './storage.ts';

const place = 'solved';

export const solved = (): readonly string[] => (stored(place) ?? '').split(' ').filter(Boolean);

export function setSolved(chapter: string): void {
  store(place, [...new Set([...solved(), chapter])].join(' '));
}
