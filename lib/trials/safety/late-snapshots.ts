// Scripts in which snapshots are delayed, duplicated, and replaced by newer ones (Fig. 13), or hold a voter's whole log.

import type { Random } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { Message } from '../../node/contract.ts';
import {
  fireHeartbeat,
  deliverInOrder,
  deliverAtRandom,
  startElection,
  sendUniqueWrite,
} from '../drivers/deliver.ts';
import type { Abilities, ShortRun } from '../trial.ts';
import { logAt, firstNodeIds } from '../trial.ts';

/** Exposes a follower that installs a stale snapshot, and so rolls back its state. */
export const lateSnapshots: ShortRun = {
  name: 'late-snapshots',
  runs: 4,
  nodes: (seed) => firstNodeIds(seed % 4 === 3 ? 5 : 3),
  play: (run, seed, abilities) => delaySnapshots(run, run.random, abilities),
};

/**
 * In each round, one node misses so many entries that it needs a snapshot. Some chunks arrive at once, and others in a later round,
 * after those of a newer snapshot. Another node may become leader in between.
 */
function delaySnapshots(run: Run, random: Random, { clients }: Abilities): void {
  const { cluster } = run;
  const { nodes } = cluster;
  let leader = random.pick(nodes);
  startElection(run, nodes, leader);
  deliverAtRandom(run, random, nodes, { arrive: 1, duplicate: 0, maxMessages: 100 });
  const lateIds = new Set<number>();
  // With one key and without sessions, a snapshot fits in one message.
  const keys = random.pick([['x'], ['x', 'y', 'z']]);
  const hasSession = clients && random.chance(0.5);
  let sequence = 0;
  const sendWrite = () => {
    sequence += 1;
    const command = `${keys[sequence % keys.length]}${clients ? '+=' : '='}${sequence % 10}`;
    const client = hasSession && { client: 'Ann', sequence };
    run.attempt({ type: 'request', node: leader, command, ...client });
  };
  /** Copies of an old command may arrive late, and must not be executed again (§8). */
  const retryOldCommand = () => {
    const oldRequest = { client: 'Ben', sequence: 1, command: 'x+=0' };
    if (hasSession) run.attempt({ type: 'request', node: leader, ...oldRequest });
  };
  retryOldCommand();
  for (let round = 0; round < 10 && !run.violation; round++) {
    const laggard = random.pick(nodes.filter((id) => id !== leader));
    const connected = nodes.filter((id) => id !== laggard);
    // Bursts of random sizes make the nodes compact their logs at different indexes.
    for (let bursts = random.between(2, 4); bursts > 0; bursts--) {
      for (let remaining = random.between(1, 4); remaining > 0; remaining--) sendWrite();
      deliverAtRandom(run, random, connected, {
        arrive: 1,
        duplicate: 0,
        maxMessages: 60,
        lateIds,
      });
    }
    fireHeartbeat(run, leader);
    const maxMessages = random.between(1, 12);
    deliverAtRandom(run, random, nodes, {
      arrive: 0.9,
      duplicate: 0.4,
      maxMessages,
      lateIds,
      crashes: 0.3,
    });
    for (const { id, message } of [...cluster.inFlight]) {
      if (message.type === 'InstallSnapshot' && random.chance(0.5)) lateIds.add(id);
    }
    if (random.chance(0.7)) {
      leader = random.pick(connected);
      if (random.chance(0.5)) {
        run.attempt({ type: 'crash', node: leader });
        run.attempt({ type: 'restart', node: leader });
      }
      startElection(run, nodes, leader);
      deliverAtRandom(run, random, connected, {
        arrive: 1,
        duplicate: 0,
        maxMessages: 60,
        lateIds,
      });
      retryOldCommand();
    }
    if (random.chance(0.5)) lateIds.clear();
  }
}

/** Exposes a follower that installs the same snapshot twice, and so undoes the commands that it applied in between. */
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
  // Write until A compacts an entry that C lacks. The loop is bounded, because a node may never compact.
  for (let count = 0; count < 40 && !isCompacted() && !run.violation; count++) {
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
  deliverInOrder(run, nodes);
}

/** Exposes a voter that ignores its snapshot when it compares logs, so that a fully compacted log looks empty (§5.4.1, §7). */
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
  for (let count = 0; count < 40 && !isCompacted() && !run.violation; count++) {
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
