// What the paper says about roles and heartbeats.
// `npm run generate` copies these tests into the chapter's suite, and ../fairness.long.ts runs them on every correct node.

import test from 'tape';
import { underTest } from 'raft-notebook';

const { start } = underTest(1);

// Every node begins as a follower, and tries to lead when its election timer runs out. (§5.2)
test('The first follower to time out takes over', async (t) => {
  const run = start('A', 'B', 'C');
  t.deepEqual(run.leaders(), [], 'at first, nobody leads');

  run.timeout('B');
  run.settle(); // Every message arrives, and no timer runs out.
  t.deepEqual(run.leaders(), ['B'], 'B times out, and leads');
  t.equal(run.stateOf('A').role, 'follower', 'A is still a follower');
});

// A node remains a follower for as long as it hears from the leader. (§5.2)
test('Heartbeats keep the followers from taking over', async (t) => {
  const run = start('A', 'B', 'C');
  run.timeout('A');
  run.settle();

  const rolesOfB = new Set();
  run.listen(() => rolesOfB.add(run.stateOf('B').role)); // This runs after every step.
  run.runFor(2000);
  t.deepEqual([...rolesOfB], ['follower'], 'for two seconds, B only follows');
  t.deepEqual(run.leaders(), ['A'], 'A still leads');
});

// When the heartbeats stop, the followers assume that the leader is gone. (§5.2)
test('A leader that crashes is replaced', async (t) => {
  const run = start('A', 'B', 'C');
  const first = run.leader(); // This waits until the nodes follow one leader.

  run.crash(first);
  t.deepEqual(run.leaders(), [], 'right after the crash, nobody leads');

  const second = run.leader();
  t.deepEqual(run.leaders(), [second], 'soon, exactly one of the others leads');
});
