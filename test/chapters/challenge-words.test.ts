// What a challenge (a puzzle in which the reader plays the network) says about a move: in the hint
// before it, and in the caption after it.

import test from 'tape';
import { playAttempt } from '../../lib/chapter/game/attempt.ts';
import { summarizeTalk } from '../../lib/chapter/game/describe-moves.ts';
import { findRestOfSolution, listChallengeHints } from '../../lib/chapter/game/hints.ts';
import { listPossibleMoves } from '../../lib/cluster/moves.ts';
import { gameNamed, games } from './challenges-search.ts';
import { longTest } from '../tiers.ts';

test('the talk that renews a lease says so', (t) => {
  const { chapter, challenge } = gameNamed('stopped-clock');
  const attempt = playAttempt(chapter, challenge, ['heartbeat A', 'talk A B']);
  const [before, after] = attempt.moves.map(({ ends }) => attempt.worlds[ends]);

  t.equal(summarizeTalk(attempt, before, after), 'A now holds a lease.');
  t.end();
});

longTest("the hint for a move on a node has the words of that node's menu", (t) => {
  const faults = [];
  for (const { chapter, challenge } of games) {
    for (const [position, name] of challenge.solution.entries()) {
      // A request is worded as a sentence in both places, and a message has its own menu.
      if (/^(talk|ask|deliver|drop|copy)/.test(name)) continue;

      const played = challenge.solution.slice(0, position);
      const world = playAttempt(chapter, challenge, played).worlds.at(-1);
      const { label } = listPossibleMoves(world, challenge.powers).find(
        (move) => move.name === name,
      );
      const hint = listChallengeHints(chapter, challenge, played).at(-1);

      // The hint skips a move if the rest of the solution wins without it.
      const [next] = findRestOfSolution(chapter, challenge, played);
      const hasWords = label
        .toLowerCase()
        .split(' ')
        .every((word) => hint.toLowerCase().includes(word));
      if (next === name && !hasWords) faults.push(`${challenge.name}: “${hint}” for “${label}”`);
    }
  }

  t.deepEqual(faults, []);
  t.end();
});

test('among two messages on a link, the hint names the right one by its label and its age', (t) => {
  const { chapter, challenge } = gameNamed('late-eraser');

  const hints = listChallengeHints(chapter, challenge, ['heartbeat A', 'ask A x=1']);

  t.equal(hints.at(-1), 'Next, deliver the AppendEntries from A to B (“x=1”, the newest one).');
  t.end();
});
