// Exposes a follower that mishandles a snapshot of only a prefix of its log (Fig. 13, step 6). It
// has to keep the later entries, and to go on using a configuration among them (§6). A `Steering`
// plays the network and the timers, and drops each message that a script neither delivers nor
// delays.

import type { Envelope } from '../../cluster/step.ts';
import type { NodeId } from '../../node/contract.ts';
import type { Log } from '../../node/log.ts';
import { Steering } from '../drivers/steering.ts';
import type { Abilities, ShortRun } from '../trial.ts';
import { logAt, missGoal, catchMissedGoal, firstNodeIds } from '../trial.ts';

/** With four nodes, A can commit without B, both before and after it removes D. */
const everyone = firstNodeIds(4);
const withoutB = ['A', 'C', 'D'];

/** A leader may need one heartbeat to learn what B lacks, and more to send the snapshot. */
const heartbeatsForSnapshot = 3;

/**
 * The most writes to send while waiting for a snapshot. Nodes decide for themselves when to
 * compact, and may never do so.
 */
const maxWrites = 60;

export const snapshotOfPrefix: ShortRun = {
  name: 'snapshot-of-prefix',
  runs: 1,
  nodes: () => everyone,
  play: (run, seed, abilities) =>
    catchMissedGoal(() => sendSnapshotOfPrefix(new Steering(run), abilities)),
};

/**
 * Say that A compacts every 10 entries. B stores the entries 30 and 31, but its reply is lost. A
 * commits 30 with C and D, and discards it. For all that A knows, B lacks that entry, so B gets a
 * snapshot up to 30, and has to keep 31.
 */
function sendSnapshotOfPrefix(steer: Steering, { changes }: Abilities): void {
  steer.elect('A', 'B', 'C', 'D');
  const { compactsAtIndex, discardsUpTo } = predictCompaction(steer);

  // B acknowledges everything before the last entry that A will discard. Then A goes on without B,
  // until it is one entry short of compacting.
  commitUpTo(steer, discardsUpTo - 1, everyone);
  commitUpTo(steer, compactsAtIndex - 1, withoutB);

  // The next entry makes A compact once it is committed, so the replies of C and D have to wait
  // until B has stored one more entry: a new configuration, if the nodes support that.
  const acknowledgments = writeWithDelayedAcks(steer);
  const votersWithoutD = ['A', 'B', 'C'];
  if (changes) steer.run.change('A', ...votersWithoutD);
  else steer.append('A');
  steer.fireHeartbeat('A');
  steer.replicateWithoutLastAck('A', 'B');
  for (const envelope of acknowledgments) steer.act('deliver', envelope);

  // One more entry is lost, so that a leader that pipelines gets a rejection, and goes back to what
  // B has acknowledged.
  steer.append('A');
  steer.fireHeartbeat('A');
  steer.dropWaiting();

  for (let count = 0; count < heartbeatsForSnapshot; count++) {
    steer.fireHeartbeat('A');
    steer.deliverWithin(['A', 'B']);
  }
}

/**
 * Watches A compact twice, and assumes that it keeps that pace. Returns the last index of A's log
 * at its next compaction, and the last index that it will then discard. The two differ if a leader
 * keeps some entries that its snapshot covers.
 */
function predictCompaction(steer: Steering) {
  const first = writeUntilCompacted(steer);
  const second = writeUntilCompacted(steer);
  const interval = second.lastIndex - first.lastIndex;
  return {
    compactsAtIndex: second.lastIndex + interval,
    discardsUpTo: second.lastIncludedIndex + interval,
  };
}

/**
 * Returns A's log right after it has discarded entries. A applies one write at a time, so that it
 * doesn't overshoot its threshold.
 */
function writeUntilCompacted(steer: Steering): Log {
  const before = logAt(steer.run, 'A');
  for (let count = 0; count < maxWrites; count++) {
    commitUpTo(steer, steer.lastIndex('A') + 1, everyone);
    const log = logAt(steer.run, 'A');
    if (log.lastIncludedIndex > before.lastIncludedIndex) return log;
  }
  return missGoal('A takes no snapshot');
}

/**
 * Sends commands until A's log ends at this index, and lets A commit and apply them with this
 * group.
 */
function commitUpTo(steer: Steering, index: number, group: readonly NodeId[]): void {
  while (steer.lastIndex('A') < index) steer.append('A');
  steer.deliverWithin(group);
  while ((steer.run.stateOf('A').lastApplied ?? 0) < index) {
    steer.fireHeartbeat('A');
    steer.deliverWithin(group);
  }
}

/** C and D store one more entry. Returns their replies, which are still in flight. */
function writeWithDelayedAcks(steer: Steering): Envelope[] {
  const replies: Envelope[] = [];
  steer.append('A');
  steer.fireHeartbeat('A');
  steer.deliverWithin(withoutB, (envelope) => {
    const { from } = envelope.message;
    if (from === 'A') return true;
    // A reply from a follower that still lacks the entry can't commit it, so it may arrive.
    if (steer.lastIndex(from) < steer.lastIndex('A')) return true;

    replies.push(steer.delay(envelope));
    return false;
  });
  return replies;
}
