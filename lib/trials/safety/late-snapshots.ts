// Scripts that expose mistakes with snapshots (Fig. 13): a snapshot arrives after a newer snapshot,
// arrives twice, or holds a voter's whole log. Messages whose IDs are in `lateIds` stay in flight
// until they are taken out of that set, or a delivery is called without it.

import type { Random } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { Message, NodeId } from '../../node/contract.ts';
import {
  fireHeartbeat,
  deliverInOrder,
  deliverAtRandom,
  startElection,
  sendUniqueWrite,
} from '../drivers/deliver.ts';
import type { Abilities, ShortRun } from '../trial.ts';
import { logAt, firstNodeIds } from '../trial.ts';

/** The most writes to send while waiting for a snapshot. A node may never compact its log. */
const maxWrites = 40;

/** Exposes a follower that installs a stale snapshot, and so rolls back its state. */
export const lateSnapshots: ShortRun = {
  name: 'late-snapshots',
  runs: 4,
  nodes: (seed) => firstNodeIds(seed % 4 === 3 ? 5 : 3),
  play: (run, seed, abilities) => delaySnapshots(run, run.random, abilities),
};

/**
 * In each round, one node misses so many entries that it needs a snapshot. Some chunks arrive at
 * once, and others in a later round, after those of a newer snapshot. Another node may become
 * leader in between.
 */
function delaySnapshots(run: Run, random: Random, abilities: Abilities): void {
  const { nodes } = run.cluster;
  const lateIds = new Set<number>();
  const deliverAmong = (group: readonly NodeId[]) =>
    deliverAtRandom(run, random, group, { arrive: 1, duplicate: 0, maxMessages: 60, lateIds });

  let leader = random.pick(nodes);
  startElection(run, nodes, leader);
  deliverAtRandom(run, random, nodes, { arrive: 1, duplicate: 0, maxMessages: 100 });

  const { sendWrite, sendBensCommand } = createWriters(run, abilities);
  sendBensCommand(leader);

  for (let round = 0; round < 10 && !run.violation; round++) {
    const laggard = random.pick(nodes.filter((id) => id !== leader));
    const connected = nodes.filter((id) => id !== laggard);

    // Bursts of random sizes make the nodes compact their logs at different indexes.
    for (let bursts = random.between(2, 4); bursts > 0; bursts--) {
      for (let writes = random.between(1, 4); writes > 0; writes--) sendWrite(leader);
      deliverAmong(connected);
    }
    startCatchingUp(run, leader, lateIds);

    if (random.chance(0.7)) {
      leader = random.pick(connected);
      if (random.chance(0.5)) {
        run.attempt({ type: 'crash', node: leader });
        run.attempt({ type: 'restart', node: leader });
      }
      startElection(run, nodes, leader);
      deliverAmong(connected);
      sendBensCommand(leader);
    }

    // Sometimes the delayed chunks are released, and may arrive in the next round.
    if (random.chance(0.5)) lateIds.clear();
  }
}

/** Delivers a few messages among all nodes, and delays about half of the chunks that remain. */
function startCatchingUp(run: Run, leader: NodeId, lateIds: Set<number>): void {
  const { cluster, random } = run;
  fireHeartbeat(run, leader);
  const maxMessages = random.between(1, 12);
  deliverAtRandom(run, random, cluster.nodes, {
    arrive: 0.9,
    duplicate: 0.4,
    maxMessages,
    lateIds,
    crashes: 0.3,
  });

  for (const { id, message } of cluster.inFlight) {
    if (message.type === 'InstallSnapshot' && random.chance(0.5)) lateIds.add(id);
  }
}

/**
 * Creates two clients. Ann sends a new write each time. Ben always sends the same command, so every
 * call after the first is a retry. In a run without sessions, Ann is anonymous, and Ben is silent.
 */
function createWriters(run: Run, { clients }: Abilities) {
  // With one key and without sessions, a snapshot fits in one message.
  const keys = run.random.pick([['x'], ['x', 'y', 'z']]);
  const hasSession = clients && run.random.chance(0.5);
  // Unlike an assignment, an append changes the state if it is wrongly executed twice.
  const operator = clients ? '+=' : '=';
  let sequence = 0;

  const sendWrite = (node: NodeId) => {
    sequence += 1;
    const command = `${keys[sequence % keys.length]}${operator}${sequence % 10}`;
    const session = hasSession ? { client: 'Ann', sequence } : {};
    run.attempt({ type: 'request', node, command, ...session });
  };

  // Copies of an old command may arrive late, and must not be executed again (§8).
  const sendBensCommand = (node: NodeId) => {
    if (hasSession) {
      run.attempt({ type: 'request', node, client: 'Ben', sequence: 1, command: 'x+=0' });
    }
  };

  return { sendWrite, sendBensCommand };
}

/**
 * Exposes a follower that installs the same snapshot twice, and so undoes the commands that it
 * applied in between.
 */
export const duplicateSnapshot: ShortRun = {
  name: 'snapshot-again',
  runs: 1,
  nodes: () => firstNodeIds(3),
  play: repeatSnapshot,
};

/** C gets a snapshot, and applies one more command. Then a copy of each chunk arrives. */
function repeatSnapshot(run: Run): void {
  const { nodes } = run.cluster;
  startElection(run, nodes, 'A');
  deliverInOrder(run, nodes);

  const isCompacted = () => logAt(run, 'A').lastIncludedIndex > logAt(run, 'C').lastIndex;
  // Write until A compacts an entry that C lacks.
  for (let count = 0; count < maxWrites && !isCompacted() && !run.violation; count++) {
    sendUniqueWrite(run, 'A');
    fireHeartbeat(run, 'A');
    deliverInOrder(run, ['A', 'B']);
    run.dropAll();
  }

  const lateIds = new Set<number>();
  const sendHeartbeats = (count: number, shouldCopy?: (message: Message) => boolean) => {
    for (let remaining = count; remaining > 0; remaining--) {
      fireHeartbeat(run, 'A');
      deliverInOrder(run, nodes, { lateIds, keepsCopyOf: shouldCopy });
    }
  };
  sendHeartbeats(3, ({ type }) => type === 'InstallSnapshot');
  sendUniqueWrite(run, 'A');
  sendHeartbeats(2);

  // The delayed copies of the chunks arrive.
  deliverInOrder(run, nodes);
}

/**
 * Exposes a voter that ignores its snapshot when it compares logs, so that a fully compacted log
 * looks empty (§5.4.1, §7).
 */
export const voteAfterSnapshot: ShortRun = {
  name: 'vote-after-snapshot',
  runs: 1,
  nodes: () => firstNodeIds(3),
  play: requestVoteAfterCompaction,
};

/** C misses some entries, and asks B for its vote when all of them are in B's snapshot. */
function requestVoteAfterCompaction(run: Run): void {
  startElection(run, run.cluster.nodes, 'A');
  deliverInOrder(run, run.cluster.nodes);
  run.partition(['A', 'B'], ['C']);

  const isCompacted = () => {
    const { lastIncludedIndex, lastIndex } = logAt(run, 'B');
    return lastIncludedIndex === lastIndex && lastIndex > logAt(run, 'C').lastIndex;
  };
  for (let count = 0; count < maxWrites && !isCompacted() && !run.violation; count++) {
    run.attempt({ type: 'request', node: 'A', command: `x=${count}` });
    // B may get the entry with one heartbeat, and learn that it is committed with the next.
    for (let heartbeats = 0; heartbeats < 2; heartbeats++) {
      fireHeartbeat(run, 'A');
      deliverInOrder(run, ['A', 'B']);
    }
  }

  run.partition(['A'], ['B', 'C']);
  startElection(run, ['B', 'C'], 'C');
  deliverInOrder(run, ['B', 'C']);
}
