// In a challenge, a reader plays the network, move by move, and the game says when no win is
// possible anymore. This test plays random games, and searches for a win from each position that
// is called lost. CHALLENGE_GAMES sets the number of random games for each challenge.

import test from 'tape';
import { randomFrom } from '../../lib/cluster/random.ts';
import { playAttempt } from '../../lib/chapter/game/attempt.ts';
import { sampleUnlessNightly } from '../tiers.ts';
import { games, randomGame, winFrom } from './challenges-search.ts';

const gamesPerChallenge = Number(process.env.CHALLENGE_GAMES ?? 6);

/** How many random continuations the search tries from one position. */
const playouts = 16;

test('the search finds no win after a losing move, though it finds wins before such moves', (t) => {
  let lossCount = 0;
  let winsBeforeLoss = 0;

  for (const game of sampleUnlessNightly(games, 2)) {
    const { chapter, challenge } = game;
    const random = randomFrom(1);
    const falseLosses = [];

    for (let round = 0; round < gamesPerChallenge; round++) {
      const { made: moves, isWon } = randomGame(game, random);
      // A win would clear the loss, so the winning move is left out.
      const { lost } = playAttempt(chapter, challenge, isWon ? moves.slice(0, -1) : moves);
      if (!lost) continue;
      lossCount++;

      const throughLosingMove = moves.slice(0, lost.afterMove + 1);
      const win = isWon ? moves : winFrom(game, throughLosingMove, random, playouts);
      if (win) falseLosses.push({ ...lost, win });

      const beforeLosingMove = moves.slice(0, lost.afterMove);
      const earlierWin = winFrom(game, beforeLosingMove, random, playouts);
      if (earlierWin) winsBeforeLoss++;
    }

    t.deepEqual(falseLosses, [], challenge.name);
  }

  // A search that is too weak to find wins would make the assertions above meaningless.
  t.ok(
    winsBeforeLoss > lossCount / 2,
    `it wins from just before ${winsBeforeLoss} of ${lossCount} losing moves`,
  );
  t.end();
});
