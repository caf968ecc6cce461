// Keeps a player's moves in the tab's history, so that they survive a reload, or a visit to another
// page and the Back button. A link from another page opens a new entry, and so a new game.

import { fieldOf } from '../../../../lib/presentation/moment/step-summary.ts';

export function saveMovesInHistory(moves: readonly string[]): void {
  try {
    history.replaceState({ moves }, '');
  } catch {
    // A browser may refuse frequent changes to its history. The game goes on without them.
  }
}

/** Undefined if no move has been made in this entry of the history. */
export function readMovesFromHistory(): string[] | undefined {
  const moves = fieldOf(history.state, 'moves');
  return Array.isArray(moves) ? moves.map(String) : undefined;
}
