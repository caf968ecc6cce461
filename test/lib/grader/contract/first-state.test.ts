// A node whose first state is wrong gets the advice that fixes the most.

import test from 'tape';
import { ValidatingNode } from '../../../../lib/grader/contract/contract.ts';
import { chapterNamed } from '../../../support.ts';

const roles = chapterNamed('01-roles');
const startWith = (state) => () =>
  new ValidatingNode({ ...roles.node, init: () => state }, roles).init('A', []);

test('a Go struct without JSON tags is told to rename its fields, not that it lacks an id', async (t) => {
  t.throws(startWith({ ID: 'A', Role: 'follower', Peers: [] }), /rename `Role` to `role`/);
  t.throws(startWith({ role: 'follower', peers: [] }), /init.* whose `id` is "A", not undefined/);
});
