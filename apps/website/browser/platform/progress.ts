// Remembers in the browser which challenges a reader has won, and where to continue.

import { store, stored } from './storage.ts';

/** What the browser has stored may be damaged. */
function read(key: string): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(stored(key) ?? '{}');
    return typeof value === 'object' ? { ...value } : {};
  } catch {
    return {};
  }
}

const write = (key: string, value: object) => void store(key, JSON.stringify(value));

/** The fewest moves with which the reader has won a challenge. */
export function bestOf(challenge: string): number | undefined {
  const moves = read('won')[challenge];
  return typeof moves === 'number' ? moves : undefined;
}

export const setWon = (challenge: string, moves: number): void =>
  write('won', { ...read('won'), [challenge]: Math.min(moves, bestOf(challenge) ?? moves) });

/** `page` is a path from the first page. */
export const continueAt = (page: string, title: string): void => write('continue', { page, title });

export function placeToContinue(): { readonly page: string; readonly title: string } | undefined {
  const { page, title } = read('continue');
  return typeof page === 'string' && typeof title === 'string' ? { page, title } : undefined;
}
