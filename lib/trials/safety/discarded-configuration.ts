// Exposes a follower that installs a snapshot, but goes on using a configuration from the log that
// it discards (Fig. 13, steps 7 and 8). That configuration was never committed, although its index
// may be higher than any in the snapshot. A `Steering` plays the network and the timers, and drops
// each message that the script doesn't deliver. In the other runs of this trial, the configuration
// is discarded by a truncation (see truncated-configuration.ts).

import type { Run } from '../../cluster/run.ts';
import { Steering } from '../drivers/steering.ts';
import type { ShortRun } from '../trial.ts';
import { logAt, missGoal, catchMissedGoal, firstNodeIds, oneRunOfEach } from '../trial.ts';
import { nodeCount, snapshotEnds, truncateThirdChange } from './truncated-configuration.ts';

const everyone = firstNodeIds(3);

/** Nodes decide for themselves when to compact, and may never do so. */
const maxWrites = 60;

/** A leader may need some heartbeats to learn what A lacks, and more to send the snapshot. */
const maxHeartbeats = 10;

export const discardedConfiguration: ShortRun = {
  name: 'discarded-configuration',
  ...oneRunOfEach(
    {
      size: everyone.length,
      play: (run) => catchMissedGoal(() => replaceLogBySnapshot(new Steering(run))),
    },
    ...snapshotEnds.map((end) => ({
      size: nodeCount,
      play: (run: Run) => catchMissedGoal(() => truncateThirdChange(new Steering(run), end)),
    })),
  ),
};

/**
 * A is cut off, and doesn't know that B has replaced it. B commits entries with C, and compacts
 * them. A appends a configuration without C, which reaches nobody. Then A gets B's snapshot.
 */
function replaceLogBySnapshot(steer: Steering): void {
  const { run } = steer;

  // A leader may change the members only after it has committed an entry of its own term.
  steer.elect('A', 'B', 'C');
  steer.commitWrite('A', everyone);
  const sharedIndex = steer.lastIndex('A');

  steer.elect('B', 'C');
  for (let writes = 0; logAt(run, 'B').lastIncludedIndex <= sharedIndex; writes++) {
    if (writes === maxWrites) missGoal('B takes no snapshot');
    steer.commitWrite('B', ['B', 'C']);
  }

  // The configuration comes after all that B's snapshot covers.
  steer.appendUpTo('A', steer.lastIndex('B'));
  const endOfTail = steer.lastIndex('A');
  const votersWithoutC = ['A', 'B'];
  run.change('A', ...votersWithoutC);
  // A leader may wait for its next heartbeat before it appends the configuration.
  if (steer.lastIndex('A') === endOfTail) steer.fireHeartbeat('A');
  steer.dropWaiting();

  const hasInstalled = () => logAt(run, 'A').lastIncludedIndex > sharedIndex;
  for (let count = 0; count < maxHeartbeats && !hasInstalled(); count++) {
    steer.fireHeartbeat('B');
    steer.deliverWithin(everyone);
  }
}
