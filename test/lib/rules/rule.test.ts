// A node is a list of rules. A rule listens to an event (`on`), and fires (`then`) if all its named
// conditions hold (`when`). If one fails, the rule is refused, and runs `otherwise`. These tests
// use a tiny protocol: a counter, to which a peer can add.

import test from 'tape';
import type { NodeEvent, NodeState } from '../../../lib/node/contract.ts';
import { nodeFromRules } from '../../../lib/rules/node.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';

interface Counter {
  state: NodeState & { count: number };
  messages: { Add: { amount: number }; AddReply: { total: number } };
}

const { rule, refine } = rulesFor<Counter>();

const add = rule({
  name: 'add',
  paper: '§0',
  says: 'Add the amount.',
  on: 'Add',
  when: {
    'the amount is positive': (me, { amount }) => amount > 0,
    'the amount is small': (me, { amount }) => amount < 10 + me.count,
  },
  then(me, { amount }, act) {
    me.count += amount;
    act.reply({ type: 'AddReply', total: me.count });
  },
  otherwise(me, request, act) {
    act.reply({ type: 'AddReply', total: -1 });
  },
});

const stop = rule({
  name: 'stop',
  paper: '§0',
  says: 'Nothing comes after a big count.',
  on: 'any message',
  when: { 'the count is big': (me) => me.count >= 5 },
  then(me, message, act) {
    act.stopElectionTimer();
  },
  last: true,
});

const wait = rule({
  name: 'wait',
  paper: '§0',
  says: 'Restart the timer.',
  on: 'any event',
  then(me, event, act) {
    act.restartElectionTimer();
  },
});

const nodeWith = (...rules: (typeof add | typeof stop | typeof wait)[]) =>
  nodeFromRules<Counter>({
    init: (id, peers) => ({ id, peers, role: 'follower', count: 0 }),
    rules,
  });
const node = nodeWith(add, stop, wait);
const start = Object.freeze(node.init('A', ['B', 'C']));

/** B asks A to add this amount. */
const request = (amount: number): NodeEvent =>
  Object.freeze({ type: 'Add', from: 'B', to: 'A', amount });

/** The effect of A's reply. The total is -1 if A refuses. */
const reply = (total: number) => ({
  type: 'send',
  message: { type: 'AddReply', from: 'A', to: 'B', total },
});

test('rules see an event in order, and one that is `last` keeps it from the others', (t) => {
  const { state, effects, fired } = node.step(start, request(7));

  // `stop` sees the count that `add` has left, and so `wait` never gets the event.
  t.equal(state.count, 7);
  t.deepEqual(fired, [{ rule: 'add' }, { rule: 'stop' }]);
  t.deepEqual(effects, [reply(7), { type: 'stopTimer', timer: 'election' }]);
  t.end();
});

test('a timeout reaches a rule for any event, but none for messages', (t) => {
  const { fired } = node.step(start, { type: 'ElectionTimeout' });

  t.deepEqual(fired, [{ rule: 'wait' }]);
  t.end();
});

test('a refused rule names its first failed condition, and runs `otherwise`', (t) => {
  const { state, effects, fired } = node.step(start, request(0));

  // `stop` is refused, too, but it has no `otherwise`, and is not listed.
  t.deepEqual(fired, [{ rule: 'add', refused: 'the amount is positive' }, { rule: 'wait' }]);
  t.deepEqual(effects[0], reply(-1));
  t.equal(state, start, 'a step that changes nothing returns the same state');
  t.end();
});

test('`refine` can replace or add a condition, and add an action; it keeps the rest', (t) => {
  const refined = refine(add, {
    when: {
      'the amount is small': () => true,
      'the count is even': (me) => me.count % 2 === 0,
    },
    also(me, message, act) {
      act.broadcast({ type: 'Add', amount: 1 });
    },
  });
  const refinedNode = nodeWith(refined);

  const { state: at99, effects } = refinedNode.step(start, request(99));

  t.equal(at99.count, 99, 'the original action runs, and 99 now counts as small');
  t.equal(effects.length, 3, 'the original reply, and a message to each of the two peers');

  const negativeAmount = refinedNode.step(at99, request(-1));
  const oddCount = refinedNode.step(at99, request(1));

  // Both conditions fail for the negative amount, but the original one is checked first.
  t.deepEqual(negativeAmount.fired, [{ rule: 'add', refused: 'the amount is positive' }]);
  t.deepEqual(oddCount.fired, [{ rule: 'add', refused: 'the count is even' }]);
  t.end();
});

test('`refine` with `then` and `otherwise` replaces the original actions', (t) => {
  const silentNode = nodeWith(refine(add, { then() {}, otherwise() {} }));

  t.deepEqual(silentNode.step(start, request(1)).effects, [], 'no reply if the rule fires');
  t.deepEqual(silentNode.step(start, request(0)).effects, [], 'no reply if it is refused');
  t.end();
});

test('a node can leave out a rule or a condition, but only one that it has', (t) => {
  const withoutRule = node.without('add');
  const withoutCondition = node.without('add', 'the amount is positive');

  t.equal(withoutRule.step(start, request(2)).state.count, 0);
  t.equal(withoutCondition.step(start, request(-2)).state.count, -2);
  t.throws(() => node.without('subtract'), /no rule named subtract/);
  t.throws(() => node.without('add', 'the moon is full'), /no condition 'the moon is full'/);
  t.end();
});

test('an explanation shows for each condition which values it looked at', (t) => {
  // A step stops at the first failed condition, but an explanation tries them all. So it must
  // survive a condition that throws unless the earlier ones hold.
  const fragileAdd = refine(add, {
    when: {
      'the second peer has a long name': (me) => (me.peers[1] ?? '').length > 1,
      'relies on that': () => {
        throw new Error('it does not hold');
      },
    },
  });

  const [ofAdd, ofWait] = nodeWith(fragileAdd, wait).explain({ ...start, count: 1 }, request(20));

  t.equal(ofAdd?.refused, 'the amount is small');
  t.deepEqual(ofAdd?.conditions.slice(0, 2), [
    { name: 'the amount is positive', held: true, values: [{ field: 'Add.amount', value: 20 }] },
    {
      name: 'the amount is small',
      held: false,
      values: [
        { field: 'Add.amount', value: 20 },
        { field: 'count', value: 1 },
      ],
    },
  ]);
  t.equal(ofAdd?.conditions.at(-1)?.held, undefined, 'a condition that throws has no answer');
  t.deepEqual(ofAdd?.effects, [reply(-1)]);
  t.deepEqual(ofWait?.effects, [{ type: 'restartTimer', timer: 'election' }]);
  t.end();
});

/** Runs `action` as a leader's only rule. Returns the states that went in and came out. */
function stepLeader(action) {
  const before = {
    id: 'A',
    peers: ['B'],
    role: 'leader',
    nextIndex: { B: 3 },
    matchIndex: { B: 0 },
  };
  const rules = [rule({ name: 'a', paper: '', says: '', on: 'HeartbeatTimeout', then: action })];
  const leader = nodeFromRules({ init: () => before, rules });

  const { state: after } = leader.step(before, { type: 'HeartbeatTimeout' });
  return { before, after };
}

test('a rule may change nextIndex and matchIndex in place, without affecting the old state', (t) => {
  // `expected` is the new [nextIndex, matchIndex]. Before, they are [{ B: 3 }, { B: 0 }].
  const cases = [
    { action: (me) => me.nextIndex.B--, expected: [{ B: 2 }, { B: 0 }] },
    { action: (me) => (me.matchIndex.C = 1), expected: [{ B: 3 }, { B: 0, C: 1 }] },
    { action: (me) => delete me.matchIndex.B, expected: [{ B: 3 }, {}] },
  ];

  for (const { action, expected } of cases) {
    const { before, after } = stepLeader(action);

    t.deepEqual([before.nextIndex, before.matchIndex], [{ B: 3 }, { B: 0 }]);
    t.deepEqual([after.nextIndex, after.matchIndex], expected);
  }
  t.end();
});

test('a rule that assigns nextIndex[peer] its old value returns the same state object', (t) => {
  const { before, after } = stepLeader((me) => (me.nextIndex.B = 3));

  t.deepEqual([before.nextIndex, before.matchIndex], [{ B: 3 }, { B: 0 }]);
  t.equal(after, before);
  t.end();
});

test('refine removes a condition whose value is null, and refuses a name that the rule lacks', (t) => {
  const renamed = refine(add, {
    when: {
      'the amount is positive': null,
      'the amount is even': (me, { amount }) => amount % 2 === 0,
    },
  });

  t.deepEqual(
    renamed.conditions.map(({ name }) => name),
    ['the amount is small', 'the amount is even'],
  );
  t.throws(
    () => refine(add, { when: { 'is odd': null } }),
    /add has no condition 'is odd' to remove/,
  );
  t.end();
});
