// What the paper says about the state that survives a crash.
// `npm run generate` copies these tests into the chapter's suite, and ../fairness.long.ts runs them on every correct node.

import test from 'tape';
import { logOf, underTest } from 'raft-notebook';

const { start } = underTest(8);

// A node writes its term and its vote to disk before it replies, so it can't vote twice in a term. (§5.2, Fig. 2)
test('A voter remembers its term and its vote', async (t) => {
  const run = start('A', 'B', 'C');
  run.timeout('A');
  run.settle('A', 'B'); // Only the messages between these nodes arrive.
  t.deepEqual(run.leaders(), ['A'], "A wins with B's vote");

  run.crash('B');
  run.restart('B'); // B has only what it wrote to disk.
  t.equal(run.stateOf('B').currentTerm, 1, 'B is still in term 1');
  t.equal(run.stateOf('B').votedFor, 'A', 'B knows that it has voted for A');
});

// The term is on disk, but the role is not: every node starts as a follower. (§5.2, Fig. 2)
test('A leader restarts as a follower', async (t) => {
  const run = start('A', 'B', 'C');
  run.timeout('A');
  run.settle();
  t.equal(run.stateOf('A').role, 'leader', 'A leads in term 1');

  run.crash('A');
  run.restart('A');
  t.equal(run.stateOf('A').role, 'follower', 'A no longer leads');
  t.equal(run.stateOf('A').currentTerm, 1, 'A is still in term 1');
});

// A committed entry is on the disks of a majority, so every later leader has it. (§5.3, §5.4, Fig. 2)
test('A committed entry survives a power failure', async (t) => {
  const run = start('A', 'B', 'C');
  run.timeout('A');
  run.settle();
  run.commit('x=1'); // This waits until every node has applied it.
  const index = run.stateOf('A').commitIndex;

  for (const id of ['A', 'B', 'C']) run.crash(id);
  for (const id of ['B', 'C']) run.restart(id); // The old leader stays down.
  const leader = run.leader();
  t.ok(logOf(run.stateOf(leader)).lastIndex >= index, "the new leader's log reaches x=1");

  run.commit('x=2');
  t.ok(run.stateOf(leader).lastApplied > index, 'it applies x=2 after x=1');
});
