// What 0.3.0 exported to tell the releases apart still answers, and what a node of 0.1.0 is shown stays out of its state.

import test from 'tape';
import { membership } from '../../chapters/11-membership/membership.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import { nodeLacks } from '../../lib/rules/step.ts';

const timeout = { type: 'HeartbeatTimeout' };

/** A node with one rule of this name and action. */
const nodeWith = (name, then) =>
  nodeFromRules({
    init: membership.init,
    rules: [rulesFor().rule({ name, paper: '', says: '', on: 'any event', when: {}, then })],
  });

test('a rule can ask what its node lacks', (t) => {
  const node = nodeWith('ask', (me) => (me.lacks = [nodeLacks('ask'), nodeLacks('other')]));
  t.deepEqual(node.step(node.init('A', []), timeout).state.lacks, [false, true]);
  t.notOk(nodeLacks('other'), 'outside of a step');
  t.end();
});

test('only a node of 0.1.0 sees a catch-up round as timed out, and its state does not keep that', (t) => {
  const before = { ...membership.init('A', []), change: { voters: ['A', 'B'], upTo: 0, began: 0 } };
  const look = (me) => (me.saw = me.change.timedOut);
  const { state } = nodeWith('look', look).step(before, timeout);
  t.equal(state.saw, true);
  t.equal(state.change, before.change);
  t.equal(nodeWith('idle', () => {}).step(before, timeout).state, before);
  t.equal(nodeWith('note-slow-round', look).step(before, timeout).state.saw, undefined);
  t.end();
});
