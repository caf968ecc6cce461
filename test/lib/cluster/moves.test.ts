// A move is what a reader does with one click, such as `drop RequestVote A B`. It stands for an act
// of the simulator. Shared URLs and solutions store the names of moves, so those must never change.

import test from 'tape';
import { withLinkMoves } from '../../../apps/website/browser/run/link-moves.ts';
import { makeMove, listPossibleMoves } from '../../../lib/cluster/moves.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { worldOf } from '../../../lib/cluster/world.ts';
import { chapterNamed } from '../../support.ts';

test('the moves on messages and network links keep the names that shared URLs use', (t) => {
  const run = new Run(chapterNamed('03-voting').node, { nodes: ['A', 'B'] });
  const powers = { drop: true, copy: true };

  // Two copies of A's request are in flight, and only the link from B to A is cut.
  run.timeout('A');
  const copyMove = makeMove(run, powers, 'copy RequestVote A B');
  t.ok(copyMove, 'a move can be made by its name');
  run.cut('B', 'A');

  const world = worldOf(run.cluster);
  const moves = withLinkMoves(world, listPossibleMoves(world, powers));

  const namesAndActTypes = moves
    .filter(({ act }) => act.type !== 'timeout')
    .map(({ name, act }) => [name, act.type]);
  t.same(namesAndActTypes, [
    ['deliver RequestVote A B', 'deliver'],
    ['drop RequestVote A B', 'drop'],
    ['copy RequestVote A B', 'duplicate'],
    // The 2 means the second-oldest such message.
    ['deliver RequestVote A B 2', 'deliver'],
    ['drop RequestVote A B 2', 'drop'],
    ['copy RequestVote A B 2', 'duplicate'],
    ['cut A B', 'cut'],
    ['mend B A', 'heal'],
  ]);
  t.end();
});
