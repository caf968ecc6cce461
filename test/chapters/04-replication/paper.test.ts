// What the paper says about replicating and committing entries.
// `npm run generate` copies these tests into the chapter's suite, and ../fairness.long.ts runs them on every correct node.

import test from 'tape';
import { logOf, underTest } from 'raft-notebook';

const { start } = underTest(4);

// A leader commits an entry of its own term once a majority has stored it. (§5.3)
test('Two of five copies are too few, and three are enough', async (t) => {
  const run = start('A', 'B', 'C', 'D', 'E');
  run.timeout('A');
  run.settle(); // Every message arrives, and no timer runs out.
  run.request('A', 'x=1');
  run.timeout('A', 'heartbeat'); // Some leaders append and send a command only now.
  const index = logOf(run.stateOf('A')).lastIndex;

  run.settle('A', 'B'); // Only the messages between these nodes arrive.
  t.ok(run.stateOf('A').commitIndex < index, 'with only B, A does not commit x=1');

  run.partition(['A', 'B', 'C'], ['D', 'E']);
  run.runFor(500);
  t.equal(run.stateOf('A').commitIndex, index, 'with B and C, it does');
});

// The leader tells the followers what is committed, and only then do they apply it. (§5.3)
test('A follower applies an entry once it is committed', async (t) => {
  const run = start('A', 'B', 'C', 'D', 'E');
  run.timeout('A');
  run.settle();
  run.request('A', 'x=1');
  run.timeout('A', 'heartbeat');
  const index = logOf(run.stateOf('A')).lastIndex;

  run.settle('A', 'B');
  t.deepEqual(run.commands('B'), ['x=1'], 'B has stored x=1');
  t.ok(run.stateOf('B').lastApplied < index, 'B has not applied it yet');

  run.runFor(500);
  t.equal(run.stateOf('B').lastApplied, index, 'B applies it after A has committed it');
});

// A node refuses its vote if its own log is more up to date than the candidate's. (§5.4.1)
test('A node that lacks a committed entry cannot win', async (t) => {
  const run = start('A', 'B', 'C');
  run.timeout('A');
  run.settle();
  run.partition(['A', 'B'], ['C']);
  run.commit('x=1'); // This waits until A and B have applied it.

  run.crash('A');
  run.heal();
  run.timeout('C');
  run.settle();
  t.deepEqual(run.leaders(), [], 'C asks first, but B refuses');
  t.equal(run.leader(), 'B', 'B, which has x=1, wins');
});
