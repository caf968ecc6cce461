// Exposes a new leader that answers a read before it has committed an entry of its term, or that confirms a read with replies to
// older heartbeats (thesis §6.4). Clients also retry old commands, which must not be executed twice.

import type { Random } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import { isRead } from '../../node/key-value.ts';
import {
  fireHeartbeat,
  deliverAtRandom,
  delayAllInFlight,
  startElection,
} from '../drivers/deliver.ts';
import type { ShortRun } from '../trial.ts';
import { leads, firstNodeIds } from '../trial.ts';

export const readsAfterElection: ShortRun = {
  name: 'reads-after-election',
  runs: 3,
  nodes: (seed) => firstNodeIds(seed % 3 === 2 ? 5 : 3),
  play: (run, seed) => readAfterElection(run, run.random, seed % 3 === 0),
};

/**
 * The first leader sends many heartbeats, and the last one is delayed. Then a node with the whole log is elected, maybe the same one
 * again, and clients read before and after its first entry is committed.
 */
function readAfterElection(run: Run, random: Random, mustReelect: boolean): void {
  const { nodes } = run.cluster;
  const first = random.pick(nodes);
  const others = nodes.filter((id) => id !== first);
  const upToDate = [first, ...others.slice(0, others.length / 2)];
  const lagging = others.filter((id) => !upToDate.includes(id));
  const lateIds = new Set<number>();
  const deliverAmong = (...group: NodeId[]) =>
    deliverAtRandom(run, random, group, {
      arrive: 1,
      duplicate: 0,
      maxMessages: 100,
      lateIds,
    });
  const sendRequest = (node: NodeId, client: string, sequence: number, command: string) =>
    run.attempt({
      type: 'request',
      node,
      client,
      sequence,
      command,
      ...(isRead(command) && { read: 'index' }),
    });
  startElection(run, nodes, first);
  deliverAmong(...nodes);
  for (let heartbeats = random.between(3, 9); heartbeats > 0; heartbeats--) {
    fireHeartbeat(run, first);
    deliverAmong(...nodes);
  }
  fireHeartbeat(run, first);
  delayAllInFlight(run, lateIds);
  // The lagging nodes miss these commands. Two are retried later, when executing them again would change x.
  const commands = [
    ['Dan', 1, 'x+=0'],
    ['Ann', 1, 'x=1'],
    ['Ann', 2, 'x=2'],
    ['Ann', 1, 'x=1'],
    ['Cleo', 1, 'x=4 if x=3'],
    ['Ann', 3, 'x=3'],
    ['Cleo', 1, 'x=4 if x=3'],
  ] as const;
  for (const [client, sequence, command] of commands) {
    sendRequest(first, client, sequence, command);
    // Dan retries before his command is committed, so it may be in the log twice.
    if (client === 'Dan') sendRequest(first, client, sequence, command);
    deliverAmong(...upToDate);
  }
  for (const envelope of [...run.cluster.inFlight]) {
    if (lateIds.has(envelope.id)) continue;
    run.attempt({ type: 'drop', message: run.cluster.addressOf(envelope) });
  }
  // Only a reelected leader gets replies to its heartbeats of an earlier term, so one run does not leave that to chance.
  const next = random.pick(upToDate.slice(0, mustReelect ? 1 : 2));
  startElection(run, next === first ? nodes : [next, ...lagging], next);
  const until = () => leads(run, next);
  deliverAtRandom(run, random, [next, ...lagging], {
    arrive: 1,
    duplicate: 0,
    maxMessages: 100,
    lateIds,
    until,
  });
  sendRequest(next, 'Ben', 1, 'x?');
  // A read may wait for a heartbeat. The lagging nodes reject these, which confirms the leadership but commits nothing.
  for (let heartbeats = 0; heartbeats < 3; heartbeats++) fireHeartbeat(run, next);
  deliverAmong(next, ...lagging);
  // The delayed heartbeats arrive before those of the second read. Their replies must not confirm it.
  const oldIds = new Set(lateIds);
  lateIds.clear();
  sendRequest(next, 'Ben', 2, 'x?');
  for (const { id } of run.cluster.inFlight) if (!oldIds.has(id)) lateIds.add(id);
  deliverAmong(next, ...lagging);
  lateIds.clear();
  deliverAmong(next, ...lagging);
  // Dan retries at the new leader, as if his answer had been lost.
  sendRequest(next, 'Dan', 1, 'x+=0');
  deliverAmong(next, ...lagging);
  // If the first leader is now a follower, it must not use its old lease.
  fireHeartbeat(run, next);
  deliverAmong(...nodes);
  fireHeartbeat(run, next);
  deliverAmong(...nodes);
  const read = { client: 'Eve', sequence: 1, command: 'x?', read: 'lease' } as const;
  run.attempt({ type: 'request', node: first, ...read });
}
