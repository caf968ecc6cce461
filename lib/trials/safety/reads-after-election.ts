// Exposes a new leader that answers a read before it has committed an entry of its term, or that
// confirms a read with replies to older heartbeats (thesis §6.4). Clients also retry old commands,
// which must not be executed twice. Messages whose IDs are in `lateIds` are held back.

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
  play: (run, seed) => readAfterElection(run, seed % 3 === 0),
};

/**
 * The first leader sends many heartbeats, and the last one is delayed. Then a node with the whole
 * log is elected, maybe the same one again, and clients read before and after its first entry is
 * committed.
 */
function readAfterElection(run: Run, mustReelect: boolean): void {
  const { random } = run;
  const { nodes } = run.cluster;
  const firstLeader = random.pick(nodes);
  const others = nodes.filter((id) => id !== firstLeader);
  // A bare majority gets the first leader's commands.
  const upToDate = [firstLeader, ...others.slice(0, others.length / 2)];
  const lagging = others.filter((id) => !upToDate.includes(id));
  const lateIds = new Set<number>();

  startElection(run, nodes, firstLeader);
  deliverAmong(run, nodes, lateIds);
  for (let heartbeats = random.between(3, 9); heartbeats > 0; heartbeats--) {
    fireHeartbeat(run, firstLeader);
    deliverAmong(run, nodes, lateIds);
  }
  fireHeartbeat(run, firstLeader);
  delayAllInFlight(run, lateIds);

  commitCommands(run, firstLeader, upToDate, lateIds);

  // The next leader is the first leader again, or one of its up-to-date followers. `mustReelect`
  // forces the former, because only a reelected leader gets replies to its earlier heartbeats.
  const contenders = mustReelect ? [firstLeader] : upToDate.slice(0, 2);
  const nextLeader = random.pick(contenders);
  const quorum = [nextLeader, ...lagging];

  // If another node takes over, only the nodes of its quorum lose contact with the first leader.
  const nodesThatLoseContact = nextLeader === firstLeader ? nodes : quorum;
  startElection(run, nodesThatLoseContact, nextLeader);
  const until = () => leads(run, nextLeader);
  deliverAtRandom(run, random, quorum, { ...lossless, lateIds, until });

  readTwice(run, nextLeader, quorum, lateIds);

  // Dan retries at the new leader, as if his answer had been lost.
  sendRequest(run, nextLeader, 'Dan', 1, 'x+=0');
  deliverAmong(run, quorum, lateIds);

  // If the first leader has become a follower, it must not use its old lease.
  for (let heartbeats = 0; heartbeats < 2; heartbeats++) {
    fireHeartbeat(run, nextLeader);
    deliverAmong(run, nodes, lateIds);
  }
  const leaseRead = { client: 'Eve', sequence: 1, command: 'x?', read: 'lease' } as const;
  run.attempt({ type: 'request', node: firstLeader, ...leaseRead });
}

/**
 * Each row is a client, its sequence number, and a command. Ann and Cleo each retry a command
 * later, when executing it again would change x.
 */
const commands = [
  ['Dan', 1, 'x+=0'],
  ['Ann', 1, 'x=1'],
  ['Ann', 2, 'x=2'],
  ['Ann', 1, 'x=1'],
  ['Cleo', 1, 'x=4 if x=3'],
  ['Ann', 3, 'x=3'],
  ['Cleo', 1, 'x=4 if x=3'],
] as const;

/** Commits the commands within `group`. The messages to the other nodes are lost. */
function commitCommands(
  run: Run,
  leader: NodeId,
  group: readonly NodeId[],
  lateIds: Set<number>,
): void {
  for (const [client, sequence, command] of commands) {
    sendRequest(run, leader, client, sequence, command);
    // Dan retries before his command is committed, so it may be in the log twice.
    if (client === 'Dan') sendRequest(run, leader, client, sequence, command);
    deliverAmong(run, group, lateIds);
  }

  for (const envelope of [...run.cluster.inFlight]) {
    if (lateIds.has(envelope.id)) continue;
    run.attempt({ type: 'drop', message: run.cluster.addressOf(envelope) });
  }
}

/** Ben reads twice at a new leader whose followers in `quorum` lag behind. Empties `lateIds`. */
function readTwice(
  run: Run,
  leader: NodeId,
  quorum: readonly NodeId[],
  lateIds: Set<number>,
): void {
  sendRequest(run, leader, 'Ben', 1, 'x?');
  // A read may wait for a heartbeat. The lagging nodes reject these heartbeats, which confirms the
  // leadership but commits nothing.
  for (let heartbeats = 0; heartbeats < 3; heartbeats++) fireHeartbeat(run, leader);
  deliverAmong(run, quorum, lateIds);

  // Ben reads again. Release the old term's delayed heartbeats, and hold back everything else in
  // flight. The replies to those old heartbeats must not confirm this read.
  const oldHeartbeatIds = new Set(lateIds);
  sendRequest(run, leader, 'Ben', 2, 'x?');
  const newMessages = run.cluster.inFlight.filter(({ id }) => !oldHeartbeatIds.has(id));
  deliverAmong(run, quorum, new Set(newMessages.map(({ id }) => id)));

  // From here on, no message is held back.
  lateIds.clear();
  deliverAmong(run, quorum, lateIds);
}

/** Nothing is lost or duplicated, but the order of delivery is random. */
const lossless = { arrive: 1, duplicate: 0, maxMessages: 100 };

function deliverAmong(run: Run, group: readonly NodeId[], lateIds: Set<number>): void {
  deliverAtRandom(run, run.random, group, { ...lossless, lateIds });
}

/** A read asks for ReadIndex, which confirms the leadership with a round of heartbeats. */
function sendRequest(
  run: Run,
  node: NodeId,
  client: string,
  sequence: number,
  command: string,
): void {
  const request = { type: 'request', node, client, sequence, command } as const;
  run.attempt(isRead(command) ? { ...request, read: 'index' } : request);
}
