// What the paper says about terms.
// `npm run generate` copies these tests into the chapter's suite, and ../fairness.long.ts runs them on every correct node.

import test from 'tape';
import { underTest } from 'raft-notebook';

const { start } = underTest(2);

// Terms count up with each election, and nodes learn them from each other's messages. (§5.1, §5.2)
test('Each election starts a new term', async (t) => {
  const run = start('A', 'B', 'C');
  run.timeout('A');
  run.settle(); // Every message arrives, and no timer runs out.
  t.equal(run.stateOf('A').currentTerm, 1, 'A leads in term 1');
  t.equal(run.stateOf('B').currentTerm, 1, 'B has learned that term');

  run.crash('A');
  const next = run.leader(); // This waits until the nodes follow one leader.
  t.ok(run.stateOf(next).currentTerm > 1, 'the next leader has a newer term');
});

// A node that sees a newer term adopts it, and becomes a follower. (§5.1)
test('A leader that sees a newer term steps down', async (t) => {
  const run = start('A', 'B', 'C');
  run.timeout('A');
  run.settle('A', 'B'); // Only the messages between these nodes arrive.
  run.timeout('B');
  run.settle('B', 'C');
  t.deepEqual(run.leaders(), ['A', 'B'], 'A does not know that B has replaced it');

  run.deliver('AppendEntries', 'B', 'A');
  t.equal(run.stateOf('A').role, 'follower', "B's heartbeat makes A a follower");
  t.equal(run.stateOf('A').currentTerm, 2, "A adopts B's term");
});

// A node rejects a request from an older term. (§5.1)
test('A heartbeat from an older term changes nothing', async (t) => {
  const run = start('A', 'B', 'C');
  run.timeout('A');
  run.settle('A', 'B');
  run.timeout('B');
  run.settle('B', 'C'); // Now B leads in term 2, but A has not heard of that.

  run.timeout('A', 'heartbeat');
  run.settle('A', 'B');
  t.equal(run.stateOf('B').role, 'leader', 'B still leads');
  t.equal(run.stateOf('B').currentTerm, 2, 'B keeps its term');
});
