// The grader needs certain fields in the state that a node's `init` returns. If several are
// missing, it throws with the advice that fixes the most.

import test from 'tape';
import { ValidatingNode } from '../../../../lib/grader/contract/contract.ts';
import { chapterNamed } from '../../../support.ts';

const roles = chapterNamed('01-roles');

/** Starts a node A whose `init` returns this state, and has the grader validate it. */
function startNodeWith(state) {
  const node = new ValidatingNode({ ...roles.node, init: () => state }, roles);
  node.init('A', []);
}

test('a Go struct without JSON tags is told to rename its fields, not that it lacks an id', (t) => {
  const capitalized = { ID: 'A', Role: 'follower', Peers: [] };

  t.throws(() => startNodeWith(capitalized), /rename `Role` to `role`/);
  t.end();
});

test('a state that lacks only its id is told which id it must have', (t) => {
  const withoutId = { role: 'follower', peers: [] };

  // `init(id, peers, saved)` must return a state whose `id` is "A", not undefined
  t.throws(() => startNodeWith(withoutId), /init.* whose `id` is "A", not undefined/);
  t.end();
});
