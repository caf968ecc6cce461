// A node is a list of named rules, and one that was written for an earlier release must behave as
// it did then. Only the names of its rules show how old it is. These tests cover the two things in
// compat/running-node.ts that depend on them: `nodeLacks`, which 0.3.0 exported, and the field
// `change.timedOut`, which a node of 0.1.0 never sets.

import test from 'tape';
import { membership } from '../../chapters/11-membership/membership.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import { nodeLacks } from '../../lib/rules/step.ts';

const timeout = { type: 'HeartbeatTimeout' };

/** A node with a single rule, which runs `then` on every event. */
const nodeWithRule = (name, then) =>
  nodeFromRules({
    init: membership.init,
    rules: [rulesFor().rule({ name, paper: '', says: '', on: 'any event', when: {}, then })],
  });

test('nodeLacks tells a rule whether its node lacks a rule of some name', (t) => {
  const node = nodeWithRule('ask', (me) => {
    me.lacks = [nodeLacks('ask'), nodeLacks('other')];
  });

  const { state } = node.step(node.init('A', []), timeout);

  t.deepEqual(state.lacks, [false, true], 'it has "ask", and lacks "other"');
  t.notOk(nodeLacks('other'), 'outside of a step, the answer is false');
  t.end();
});

// While a new server catches up, today's rule note-slow-round sets `change.timedOut`, and other
// rules wait for that. A node of 0.1.0 lacks the rule, so its rules are shown `timedOut: true`.

/** A state in which B is catching up to become a voter. */
const catchingUp = () => ({
  ...membership.init('A', []),
  change: { voters: ['A', 'B'], upTo: 0, began: 0 },
});

function noteTimedOut(me) {
  me.sawTimedOut = me.change.timedOut;
}

test('a node of 0.1.0 sees a catch-up round as timed out, but its state does not keep that', (t) => {
  const before = catchingUp();

  const afterLooking = nodeWithRule('look', noteTimedOut).step(before, timeout).state;
  const afterIdling = nodeWithRule('idle', () => {}).step(before, timeout).state;

  t.equal(afterLooking.sawTimedOut, true);
  t.equal(afterLooking.change, before.change, '`change` is still the same object');
  t.equal(afterIdling, before, 'a step that changes nothing returns the same state');
  t.end();
});

test('a node with the rule note-slow-round is not shown a catch-up round as timed out', (t) => {
  const node = nodeWithRule('note-slow-round', noteTimedOut);

  const { state } = node.step(catchingUp(), timeout);

  t.equal(state.sawTimedOut, undefined);
  t.end();
});
