// The state of a challenge's page: the reader's game, the games that Undo can bring back, and the
// replay that they are watching. This file changes that state, and writes it as addresses (the part
// of a link after `#`), such as `moves=timeout+A,crash+B` or `moves=…&watch=real-rules&step=9`.

import { parseCountField } from '../run/address.ts';

export interface Game {
  readonly moves: readonly string[];
  /** False for the moves of a link, until the reader adds one. Only their own win is credited. */
  readonly isOwn: boolean;
}

interface DiscardedGame extends Game {
  /** How many of its first moves the game after it has kept. */
  readonly keptCount: number;
}

export interface Replay {
  /** A solution, or the winning moves played against nodes without the challenge's flaw. */
  readonly of: 'solution' | 'real-rules';
  /** With a step, the replay opens there, paused. */
  readonly step?: number | undefined;
}

export interface GameState extends Game {
  /** The latest comes last. */
  readonly discarded: readonly DiscardedGame[];
  readonly replay?: Replay | undefined;
}

/** This is more moves than anybody plays. The limit keeps a link from freezing the page. */
const maxLinkedMoves = 300;

/** Replaces the moves. If that discards any, `undoInGame` can bring them back. */
export function changeGameMoves(state: GameState, moves: readonly string[]): GameState {
  const keptCount = state.moves.findIndex((name, position) => name !== moves[position]);
  if (keptCount < 0) return { moves, isOwn: true, discarded: state.discarded };

  const discardedGame = { moves: state.moves, isOwn: state.isOwn, keptCount };
  return { moves, isOwn: true, discarded: [...state.discarded, discardedGame] };
}

/** Takes back the last move, or else the change that discarded a game. */
export function undoInGame({ moves, isOwn, discarded }: GameState): GameState {
  const latest = discarded.at(-1);
  if (!latest || moves.length > latest.keptCount) {
    return { moves: moves.slice(0, -1), isOwn, discarded };
  }
  return { moves: latest.moves, isOwn: latest.isOwn, discarded: discarded.slice(0, -1) };
}

export const canUndoInGame = ({ moves, discarded }: GameState): boolean =>
  moves.length > 0 || discarded.length > 0;

export function formatGameAddress(moves: readonly string[], replay?: Replay): string {
  if (moves.length === 0 && !replay) return '';

  const fields = new URLSearchParams({ moves: moves.join(',') });
  if (replay) fields.set('watch', replay.of);
  if (replay?.step !== undefined) fields.set('step', String(replay.step));
  return String(fields);
}

export function parseGameAddress(address: string): GameState {
  const fields = new URLSearchParams(address);
  const moves = (fields.get('moves') ?? '').split(',').filter(Boolean).slice(0, maxLinkedMoves);

  const of = fields.get('watch');
  const step = parseCountField(fields.get('step'));
  const game = { moves, isOwn: false, discarded: [] };
  return of === 'solution' || of === 'real-rules' ? { ...game, replay: { of, step } } : game;
}

/** Returns an address for each game, the current one first, with the fields that no link has. */
export function formatSavedGames({ moves, isOwn, replay, discarded }: GameState): string[] {
  return [
    `${formatGameAddress(moves, replay)}&own=${isOwn}`,
    ...discarded.map((game) => {
      return `${formatGameAddress(game.moves)}&own=${game.isOwn}&kept=${game.keptCount}`;
    }),
  ];
}

export function parseSavedGames(addresses: readonly string[]): GameState | undefined {
  const [current, ...discarded] = addresses.map((address) => {
    const fields = new URLSearchParams(address);
    const keptCount = parseCountField(fields.get('kept')) ?? 0;
    return { ...parseGameAddress(address), isOwn: fields.get('own') === 'true', keptCount };
  });
  return current && { ...current, discarded };
}
