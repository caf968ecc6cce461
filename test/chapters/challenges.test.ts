// In a challenge, a reader plays the network, move by move, usually against nodes with a flaw, such
// as a missing rule. These tests check that each challenge's stored solution wins without a
// needless move. challenge-endings.test.ts shows that it wins only because of that flaw.

import test from 'tape';
import { chapters } from '../../chapters/chapters.ts';
import { playAttempt } from '../../lib/chapter/game/attempt.ts';
import { games } from './challenges-search.ts';
import { longTest } from '../tiers.ts';

longTest('the solution of each challenge wins with its last move, and needs every move', (t) => {
  for (const { chapter, challenge } of games) {
    const { name, solution } = challenge;

    const { moves, wonAt } = playAttempt(chapter, challenge, solution);
    const needlessMoves = solution.filter((_, index) => {
      const withoutMove = solution.toSpliced(index, 1);
      return playAttempt(chapter, challenge, withoutMove).wonAt;
    });

    // An attempt ends at the win, so an early win would leave out some moves here.
    const madeMoves = moves.filter(({ isPossible }) => isPossible).map((move) => move.name);
    t.deepEqual(madeMoves, solution, `${name}: every move is possible`);
    t.ok(wonAt, `${name}: it wins`);
    t.deepEqual(needlessMoves, [], `${name}: no move can be left out`);
  }
  t.end();
});

test('chapters 1 to 11 have at least two challenges each, all with at least two hints', (t) => {
  for (const { name, challenges = [] } of chapters.slice(0, 11)) {
    const haveEnoughHints = challenges.every(({ hints }) => hints.length >= 2);

    t.ok(challenges.length >= 2 && haveEnoughHints, name);
  }
  t.end();
});

test('no two challenges have the same name', (t) => {
  const distinctNames = new Set(games.map(({ challenge }) => challenge.name));

  t.equal(distinctNames.size, games.length);
  t.end();
});
