// Keeps a player's moves in the tab's history, so that they survive a reload, or a visit to another
// page and the Back button. The address has them too, as in `#moves=timeout+A,crash+B`. A link to
// other moves thus opens a new entry of the history, and Back returns to the player's own game.

import { useLayoutEffect } from 'preact/hooks';
import { fieldOf } from '../../../../lib/presentation/moment/step-summary.ts';

/** This is more moves than anybody plays. The limit keeps a link from freezing the page. */
const maxLinkedMoves = 300;

/** Returns the part of a link after `#`. */
export function formatMovesAddress(moves: readonly string[]): string {
  if (moves.length === 0) return '';
  return String(new URLSearchParams({ moves: moves.join(',') }));
}

export function saveMoves(moves: readonly string[]): void {
  const address = new URL(location.href);
  address.hash = formatMovesAddress(moves);
  saveInHistory(moves, address.href);
}

function saveInHistory(moves: readonly string[], address: string): void {
  try {
    history.replaceState({ moves }, '', address);
  } catch {
    // A browser may refuse frequent changes to its history. The game goes on without them.
  }
}

/** Returns the moves that were made in this entry of the history, or else those of the link. */
export function readSavedMoves(): string[] {
  const moves = fieldOf(history.state, 'moves');
  if (Array.isArray(moves)) return moves.map(String);

  const field = new URLSearchParams(location.hash.slice(1)).get('moves') ?? '';
  return field.split(',').filter(Boolean).slice(0, maxLinkedMoves);
}

/** Handles a change to another entry of this page. ../notebook.tsx handles links with moves. */
export function useMovesAcrossEntries(moves: readonly string[]): void {
  useLayoutEffect(() => {
    const followEntry = () => {
      if (location.hash.startsWith('#moves=')) return;

      // Back has led to a game without moves.
      if (location.hash === '' && moves.length > 0) return location.reload();

      // A link within the page, such as the one that skips the navigation, continues the game.
      saveInHistory(moves, location.href);
    };
    addEventListener('popstate', followEntry);
    return () => removeEventListener('popstate', followEntry);
  }, [moves]);
}
