// Exposes a node that installs a snapshot but passes it on wrongly, for example with a stale
// lastIncludedTerm. Each node that has caught up leads next, and repairs another node. The last
// snapshot replaces a longer log, and a crash interrupts its installation. A `Steering` plays the
// network and the timers, and drops each message that a script neither delivers nor delays.

import type { Cluster } from '../../cluster/cluster.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Message, NodeId } from '../../node/contract.ts';
import { afterWrites } from '../../node/disk.ts';
import { listCrashPoints } from '../drivers/crash-points.ts';
import type { Steering } from '../drivers/steering.ts';
import { defineSteeredRun } from '../drivers/steering.ts';
import { logAt } from '../trial.ts';

/** The number of entries that we recommend between two snapshots. */
const entriesPerRound = 10;

/**
 * The snapshot goes from A to D to E. While D or E leads, its entries reach one follower, which
 * is no quorum of five. So it commits nothing, and must pass on the snapshot that it installed.
 */
export const snapshotRelay = defineSteeredRun('relay', 5, (steer) => {
  steer.elect('A', 'B', 'C');
  while (logAt(steer.run, 'A').lastIncludedIndex === 0) commitRound(steer, 'A', 'B', 'C');
  steer.replicate('A', 'D');

  // These entries stay uncommitted, and E has to replace them when it repairs A's log.
  steer.appendUpTo('A', steer.lastIndex('A') + 2);

  steer.elect('D', 'B', 'C');
  steer.replicate('D', 'E');

  steer.elect('E', 'B', 'C');
  steer.replicate('E', 'A');

  replaceLongerLog(steer);
});

/**
 * Exposes a node that keeps the entries after a snapshot that conflicts with its log (Fig. 13, step
 * 7), either when it installs the snapshot or when it restarts. E doesn't hear of A's election, so
 * it can append until its log is longer than any snapshot of A.
 */
function replaceLongerLog(steer: Steering): void {
  // Make sure that A has stepped down. If its log needed no repair, it has not heard from E yet.
  steer.fireHeartbeat('E');
  steer.deliverWithin(['E', 'A']);

  steer.elect('A', 'B', 'C');
  while (logAt(steer.run, 'A').lastIncludedIndex <= steer.lastIndex('E')) {
    commitRound(steer, 'A', 'B', 'C');
  }

  steer.appendUpTo('E', steer.lastIndex('A') + 1);
  replicateWithCrash(steer, 'A', 'E');
}

/**
 * If the follower makes another disk write in the step that saves a snapshot, it crashes once
 * before that write, and restarts.
 */
function replicateWithCrash(steer: Steering, leader: NodeId, follower: NodeId): void {
  const { run } = steer;
  const { cluster } = run;
  let hasCrashed = false;
  steer.replicate(leader, follower, (envelope) => {
    const { message } = envelope;
    if (hasCrashed || run.violation || message.type !== 'InstallSnapshot') return true;

    const point = findCrashPointAfterSnapshot(cluster, follower, message);
    if (!point) return true;

    hasCrashed = true;
    // We deliver the message ourselves, with a crash, so `replicate` must leave it alone. Returning
    // false keeps `replicate` from delivering it, and marking it as delayed from dropping it.
    steer.delay(envelope);
    const address = cluster.addressOf(envelope);
    run.act({ type: 'deliver', message: address, crashAfter: point.crashAfter });
    run.attempt({ type: 'restart', node: follower });
    return false;
  });
}

/** Finds the first point between two disk writes of a step at which a new snapshot is on disk. */
function findCrashPointAfterSnapshot(cluster: Cluster, node: NodeId, message: Message) {
  const disk = cluster.diskOf(node);
  const { effects = [] } = cluster.ask(cluster.stateOf(node), message) ?? {};
  return listCrashPoints(cluster, node, message).find(({ crashAfter }) => {
    const diskAtCrash = afterWrites(disk, effects.slice(0, crashAfter));
    return !sameContent(diskAtCrash.synced.snapshot, disk.synced.snapshot);
  });
}

/** Clients write a round of entries, and the leader commits and applies them all. */
function commitRound(steer: Steering, leader: NodeId, ...followers: NodeId[]): void {
  steer.appendUpTo(leader, steer.lastIndex(leader) + entriesPerRound);
  while ((steer.run.stateOf(leader).lastApplied ?? 0) < steer.lastIndex(leader)) {
    steer.fireHeartbeat(leader);
    steer.deliverWithin([leader, ...followers]);
  }
}
