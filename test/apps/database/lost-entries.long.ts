// In a real cluster, a follower loses its disk, and with it entries that it has acknowledged. The
// leader must warn about that, and its advice, to replace the node, must repair the cluster.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import test from 'tape';
import { withCluster } from './clusters.ts';
import { createEmptyFolder, unlistStartedNode } from './folders.ts';

async function waitUntil(isDone: () => Promise<boolean>): Promise<void> {
  const end = performance.now() + 40_000;
  while (!(await isDone())) {
    if (performance.now() > end) throw new Error('It never happened.');
    await setTimeout(50);
  }
}

const retryUntilAccepted = (change: () => Promise<void>) =>
  waitUntil(() =>
    change().then(
      () => true,
      // An earlier try may have removed the node, although it got no answer.
      ({ message }) => /nothing to remove/.test(message),
    ),
  );

/** The warnings in a node's status. */
async function fetchWarnings(processes, id: string): Promise<string[]> {
  const response = await fetch(processes.urlOf(id));
  const status = await response.json();
  return status.warnings ?? [];
}

/** Deletes the files of an up-to-date follower. Returns its name and the leader's warnings. */
async function wipeFollower(processes, data: string) {
  const { id: leader } = await processes.leader();
  const victim = leader === 'C' ? 'B' : 'C';
  await waitUntil(async () => {
    const states = await processes.states();
    return (states[victim]?.commitIndex ?? 0) >= (states[leader]?.commitIndex ?? Infinity);
  });

  // The receipt and started.txt prove that the node has run before, and would keep it from starting.
  await processes.crash(victim);
  rmSync(join(data, victim), { recursive: true });
  rmSync(join(data, `${victim}.receipt`));
  unlistStartedNode(data, victim);
  processes.start(victim);

  // Either the leader notices the loss, or a new leader fills the victim's log without noticing.
  let warnings: string[] = [];
  await waitUntil(async () => {
    warnings = await fetchWarnings(processes, leader);
    if (warnings.length > 0) return true;
    const states = await processes.states();
    return Boolean(states[victim]?.commitIndex);
  });
  return { victim, warnings };
}

test('the status names a follower that has lost its disk, until a new node has replaced it', async (t) => {
  const data = createEmptyFolder(t);
  await withCluster(data, [], async (processes, client) => {
    // On a busy computer, an election may hide the loss. Then the test causes another loss.
    let loss;
    for (let attempt = 0; attempt < 5; attempt++) {
      await client.set('x', '1');
      loss = await wipeFollower(processes, data);
      if (loss.warnings.length > 0) break;
    }

    const { victim, warnings } = loss;
    t.match(warnings.join(), new RegExp(`^Node ${victim} has lost log entries`));

    // Follow the advice. That may take retries, as a leader that was just elected refuses a change.
    await processes.crash(victim);
    await retryUntilAccepted(() => processes.remove(victim));
    await retryUntilAccepted(() => processes.add('D'));

    const leader = await processes.leader();
    const expectedVoters = ['A', 'B', 'C', 'D'].filter((voter) => voter !== victim);
    t.deepEqual(leader.voters, expectedVoters);
    t.deepEqual(await fetchWarnings(processes, leader.id), []);
    t.equal(await client.get('x'), '1');
  });
});
