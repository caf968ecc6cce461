// Exposes a node that installs a snapshot but passes it on wrongly, for example with a stale lastIncludedTerm. Each node that has
// caught up leads next, and repairs another.

import type { NodeId } from '../../node/contract.ts';
import type { Steering } from '../drivers/steering.ts';
import { steeredRun } from '../drivers/steering.ts';
import { logAt } from '../trial.ts';

/** The number of entries that we recommend between two snapshots. */
const entriesPerRound = 10;

/** The snapshot goes from A to D to E. D and E reach no quorum while they repair a log, so they apply no entry of their own first. */
export const snapshotRelay = steeredRun('relay', 5, (steer) => {
  steer.elect('A', 'B', 'C');
  while (logAt(steer.run, 'A').lastIncludedIndex === 0) commitRound(steer, 'A', 'B', 'C');
  steer.replicate('A', 'D');
  // These entries stay uncommitted, and E has to replace them when it repairs A's log.
  steer.appendUpTo('A', steer.lastIndex('A') + 2);
  steer.elect('D', 'B', 'C');
  steer.replicate('D', 'E');
  steer.elect('E', 'B', 'C');
  steer.replicate('E', 'A');
});

/** Clients write a round of entries, and the leader commits and applies them all. */
function commitRound(steer: Steering, leader: NodeId, ...followers: NodeId[]): void {
  steer.appendUpTo(leader, steer.lastIndex(leader) + entriesPerRound);
  while ((steer.run.stateOf(leader).lastApplied ?? 0) < steer.lastIndex(leader)) {
    steer.fireHeartbeat(leader);
    steer.deliverWithin([leader, ...followers]);
  }
}
