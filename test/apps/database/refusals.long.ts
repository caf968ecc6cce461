// What a real cluster refuses while some of its nodes are down, and what it must not refuse. Each
// HTTP request for the same write is an *attempt*. The status 503 says that this attempt changed
// nothing, whereas 504 says that it timed out, and may still take effect.

import { setTimeout } from 'node:timers/promises';
import test from 'tape';
import type { ClusterProcesses } from '../../../apps/database/processes.ts';
import { logOf } from '../../../lib/node/log.ts';
import { withCluster } from './clusters.ts';
import { createEmptyFolder } from './folders.ts';

const nodes = ['A', 'B', 'C'];

async function put(url: string, body: string) {
  const response = await fetch(url, { method: 'PUT', body, redirect: 'manual' });
  return { status: response.status, text: await response.text() };
}

/**
 * Kills both followers, has the leader append Ann's write, and waits until it has stepped down.
 * Returns the write's URL, the promise of its reply, and the followers.
 */
async function strandWrite(processes: ClusterProcesses) {
  for (;;) {
    const { id } = await processes.leader(60_000);
    const followers = nodes.filter((node) => node !== id);
    const url = `${processes.urlOf(id)}x?client=ann&sequence=1`;

    await Promise.all(followers.map((follower) => processes.crash(follower)));
    const firstAttempt = put(url, 'new');

    let state = (await processes.states())[id];
    while (!state || state.role === 'leader') {
      await setTimeout(50);
      state = (await processes.states())[id];
    }

    const entries = logOf(state).entriesFrom(1);
    if (entries.some(({ client }) => client === 'ann')) return { url, firstAttempt, followers };

    // On a busy machine, the leader may step down before the write arrives.
    await firstAttempt;
    for (const follower of followers) processes.start(follower);
  }
}

test('the refusal of a retry does not answer the first attempt, which then commits', async (t) => {
  await withCluster(createEmptyFolder(t), [], async (processes, client) => {
    const { url, firstAttempt, followers } = await strandWrite(processes);

    const retry = await put(url, 'new');
    // Only the old leader can win an election with this follower, because its log is longer.
    processes.start(followers[0]);

    t.equal(retry.status, 503);
    t.match(
      retry.text,
      /This attempt changed nothing, but an earlier attempt might have taken effect/,
    );
    t.equal((await firstAttempt).status, 504, 'the first attempt times out');
    t.equal(await client.get('x'), 'new');
  });
});

test('a node is removed only if a majority of the remaining voters answers', async (t) => {
  await withCluster(createEmptyFolder(t), [], async (processes, client) => {
    await processes.crash('B');
    await client.set('x', '1');

    // Without C, the voters would be A and B, of which only A runs.
    const refusal = await processes.remove('C').catch(({ message }) => message);

    // "There was no response from B within 5 seconds. Node C was not removed, because …"
    t.match(refusal, /^There was no response from B within 5 seconds\..* C was not removed/);
    t.deepEqual((await processes.leader()).voters, ['A', 'B', 'C']);

    // The cluster still takes writes, and the node that is down can be removed.
    await client.set('x', '2');
    await processes.remove('B');

    t.deepEqual((await processes.leader()).voters, ['A', 'C']);
  });
});
