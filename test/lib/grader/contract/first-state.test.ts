// The grader needs certain fields in the state that a node's `init` returns. If several are
// missing, it throws with the advice that fixes the most.

import test from 'tape';
import { ValidatingNode } from '../../../../lib/grader/contract/contract.ts';
import { chapterNamed } from '../../../support.ts';

/** Starts a node A whose `init` returns this state, and has the grader validate it. */
function startNodeWith(state, chapter = chapterNamed('01-roles')) {
  const node = new ValidatingNode({ ...chapter.node, init: () => state }, chapter);
  node.init('A', []);
}

test('a Go struct without JSON tags is told to rename its fields, not that it lacks an id', (t) => {
  const capitalized = { ID: 'A', Role: 'follower', Peers: [] };

  t.throws(() => startNodeWith(capitalized), /rename `Role` to `role`/);
  t.end();
});

test('a state is told the one field that it capitalizes, or leaves out because it is null', (t) => {
  const voting = chapterNamed('03-voting');
  const follower = { id: 'A', role: 'follower', peers: [] };
  const withoutJsonTag = { ...follower, CurrentTerm: 0, votedFor: null };
  const withOmitEmpty = { ...follower, currentTerm: 0 };

  t.throws(
    () => startNodeWith(withoutJsonTag, voting),
    /the state has no field `currentTerm`; rename `CurrentTerm` to `currentTerm`/,
  );
  t.throws(() => startNodeWith(withOmitEmpty, voting), /`votedFor`, even if it is null/);
  t.end();
});

test('a state that lacks only its id is told which id it must have', (t) => {
  const withoutId = { role: 'follower', peers: [] };

  // `init(id, peers, saved)` must return a state whose `id` is "A", not undefined
  t.throws(() => startNodeWith(withoutId), /init.* whose `id` is "A", not undefined/);
  t.end();
});
