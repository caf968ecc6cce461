// No win can be found from a position that a challenge calls lost. CHALLENGE_GAMES sets the number of random games for each.

import test from 'tape';
import { randomFrom } from '../../lib/cluster/random.ts';
import { playAttempt } from '../../lib/chapter/game/attempt.ts';
import { games, randomGame, winFrom } from './challenges-search.ts';

const count = Number(process.env.CHALLENGE_GAMES ?? 6);
const playouts = 16;

test('the search finds no win after a losing move, though it finds wins before such moves', (t) => {
  let [losses, winsBefore] = [0, 0];
  for (const game of games) {
    const { chapter, challenge } = game;
    const random = randomFrom(1);
    const wrong = [];
    for (let round = 0; round < count; round++) {
      const { made, isWon } = randomGame(game, random);
      // A win would clear the loss, so the winning move is left out.
      const { lost } = playAttempt(chapter, challenge, isWon ? made.slice(0, -1) : made);
      if (!lost) continue;
      losses++;
      const win = isWon ? made : winFrom(game, made.slice(0, lost.afterMove + 1), random, playouts);
      if (win) wrong.push({ ...lost, win });
      if (winFrom(game, made.slice(0, lost.afterMove), random, playouts)) winsBefore++;
    }
    t.deepEqual(wrong, [], challenge.name);
  }
  t.ok(winsBefore > losses / 2, `it wins from just before ${winsBefore} of ${losses} losing moves`);
  t.end();
});
