// Remembers in the browser which challenges a reader has won, and where to continue.

import { writeStorage, readStoredObject } from './storage.ts';

const write = (key: string, value: object) => void writeStorage(key, JSON.stringify(value));

/** The fewest moves with which the reader has won a challenge. */
export function readFewestMoves(challenge: string): number | undefined {
  const moves = readStoredObject('won')[challenge];
  return typeof moves === 'number' ? moves : undefined;
}

export const saveChallengeWin = (challenge: string, moves: number): void =>
  write('won', {
    ...readStoredObject('won'),
    [challenge]: Math.min(moves, readFewestMoves(challenge) ?? moves),
  });

/** `page` is a path from the website's root. */
export const savePageToContinue = (page: string, title: string): void =>
  write('continue', { page, title });

export function readPageToContinue():
  | { readonly page: string; readonly title: string }
  | undefined {
  const { page, title } = readStoredObject('continue');
  return typeof page === 'string' && typeof title === 'string' ? { page, title } : undefined;
}
