// Undo in a challenge, and the state that a reload returns to.

import test from 'tape';
import {
  changeGameMoves,
  formatSavedGames,
  parseGameAddress,
  parseSavedGames,
  undoInGame,
} from '../../../../../apps/website/browser/challenges/game-state.ts';

const linked = parseGameAddress('moves=crash+A,crash+B,crash+C');

test('Undo takes back the new moves, and then brings back the discarded game', (t) => {
  const shortened = changeGameMoves(linked, ['crash A']);
  const continued = changeGameMoves(shortened, ['crash A', 'restart A']);

  const undoneOnce = undoInGame(continued);
  const undoneTwice = undoInGame(undoneOnce);

  t.deepEqual(undoneOnce.moves, ['crash A']);
  t.deepEqual(undoneTwice, linked, "the game is still the link's, and not the reader's own");
  t.deepEqual(undoInGame(undoneTwice).moves, ['crash A', 'crash B']);
  t.end();
});

test("a saved game keeps its replay and Undo, and a link can't claim to be the reader's", (t) => {
  const game = { ...changeGameMoves(linked, []), replay: { of: 'solution', step: 4 } };

  const opened = parseSavedGames(formatSavedGames(game));

  t.deepEqual([opened.moves, opened.isOwn, opened.replay], [[], true, game.replay]);
  t.deepEqual(undoInGame(opened), linked);
  t.equal(parseGameAddress('moves=crash+A&own=true').isOwn, false);
  t.end();
});
