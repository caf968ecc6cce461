// Links and solutions store the names of moves, so those must never change.

import test from 'tape';
import { withLinkMoves } from '../../../apps/website/browser/run/link-moves.ts';
import { makeMove, listPossibleMoves } from '../../../lib/cluster/moves.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { worldOf } from '../../../lib/cluster/world.ts';
import { chapterNamed } from '../../support.ts';

test('the moves on messages and links have the names that stored links use', (t) => {
  const run = new Run(chapterNamed('03-voting').node, { nodes: ['A', 'B'] });
  const powers = { drop: true, copy: true };
  run.timeout('A');
  t.ok(makeMove(run, powers, 'copy RequestVote A B'));
  run.cut('B', 'A');
  const world = worldOf(run.cluster);
  const moves = withLinkMoves(world, listPossibleMoves(world, powers));
  t.same(
    moves.filter(({ act }) => act.type !== 'timeout').map(({ name, act }) => [name, act.type]),
    [
      ['deliver RequestVote A B', 'deliver'],
      ['drop RequestVote A B', 'drop'],
      ['copy RequestVote A B', 'duplicate'],
      ['deliver RequestVote A B 2', 'deliver'],
      ['drop RequestVote A B 2', 'drop'],
      ['copy RequestVote A B 2', 'duplicate'],
      ['cut A B', 'cut'],
      ['mend B A', 'heal'],
    ],
  );
  t.end();
});
