// What the paper and the thesis say about partitions, and about entries from older terms.
// `npm run generate` copies these tests into the chapter's suite, and ../fairness.long.ts runs them on every correct node.

import test from 'tape';
import { logOf, underTest } from 'raft-notebook';

const { start } = underTest(6);

// A leader commits older entries only along with one of its own term, so it appends a no-op. (§5.4.2, §8)
test('A new leader commits old entries through one of its own', async (t) => {
  const run = start('A', 'B', 'C', 'D', 'E');
  run.timeout('A');
  run.settle(); // Every message arrives, and no timer runs out.
  run.request('A', 'x=1');
  run.timeout('A', 'heartbeat'); // Some leaders append and send a command only now.
  run.settle('A', 'B'); // Only B gets x=1, so A can't commit it.
  const index = logOf(run.stateOf('A')).lastIndex;

  run.partition(['B', 'C', 'D'], ['A', 'E']);
  t.equal(run.leader(), 'B', 'B wins, with x=1 in its log');

  run.runFor(500);
  const b = run.stateOf('B');
  t.ok(b.commitIndex >= index, 'B commits x=1, although no client sends more');
  t.equal(logOf(b).termAt(b.commitIndex), b.currentTerm, 'it does so with an entry of its own');
});

// A leader that hears from no majority sends its clients away, so that they can try elsewhere. (thesis §6.2)
test('A leader in a minority stops taking commands', async (t) => {
  const run = start('A', 'B', 'C', 'D', 'E');
  run.timeout('A');
  run.settle();

  run.partition(['A', 'B'], ['C', 'D', 'E']);
  run.runFor(2000);
  run.request('A', 'x=1');
  t.deepEqual(run.commands('A'), [], 'A, which hears only B, appends nothing');
  t.ok(['C', 'D', 'E'].includes(run.leader()), 'the majority has a leader of its own');
});

// A leader needs to hear from a majority, not from everybody, and it counts itself. (thesis §6.2)
test('A leader with a bare majority stays', async (t) => {
  const run = start('A', 'B', 'C', 'D', 'E');
  run.timeout('A');
  run.settle();

  run.partition(['A', 'B', 'C'], ['D', 'E']);
  run.runFor(2000);
  t.deepEqual(run.leaders(), ['A'], 'A, which hears B and C, still leads');
  t.equal(run.stateOf('A').currentTerm, 1, 'it has needed no new election');
});
