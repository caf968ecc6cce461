// Every challenge can be won in as many moves as its par says, and only because of what its nodes lack.

import test from 'tape';
import { chapters } from '../../chapters/chapters.ts';
import { playAttempt } from '../../lib/chapter/game/attempt.ts';
import { findChallengeFlaw } from '../../lib/chapter/challenge.ts';
import { games } from './challenges-search.ts';
import { longTest } from '../tiers.ts';

longTest('the solution of each challenge wins with its last move, and needs every move', (t) => {
  for (const { chapter, challenge } of games) {
    const { name, solution } = challenge;
    const { moves, wonAt } = playAttempt(chapter, challenge, solution);
    const made = moves.filter(({ isPossible }) => isPossible).map((move) => move.name);
    t.deepEqual(made, solution, `${name}: every move is possible`);
    t.ok(wonAt, `${name}: it wins`);
    const needless = solution.filter(
      (_, place) => playAttempt(chapter, challenge, solution.toSpliced(place, 1)).wonAt,
    );
    t.deepEqual(needless, [], `${name}: no move can be left out`);
  }
  t.end();
});

longTest('where the nodes lack something, the same moves fail against the real rules', (t) => {
  for (const { chapter, challenge } of games.filter(({ challenge }) =>
    findChallengeFlaw(challenge),
  )) {
    const { wonAt } = playAttempt(chapter, challenge, challenge.solution, true);
    t.equal(wonAt, undefined, challenge.name);
  }
  t.end();
});

test('chapters 1 to 11 have at least two challenges each, with hints and with names of their own', (t) => {
  for (const { name, challenges = [] } of chapters.slice(0, 11))
    t.ok(challenges.length >= 2 && challenges.every(({ hints }) => hints.length >= 2), name);
  t.equal(new Set(games.map(({ challenge }) => challenge.name)).size, games.length);
  t.end();
});
