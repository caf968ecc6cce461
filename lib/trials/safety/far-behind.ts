// A leader may limit the entries in one AppendEntries to a batch. This run exposes a follower that
// adopts leaderCommit even if the request brings only some of the committed entries. `steer` plays
// the network and the timers, and drops each message that the script doesn't deliver.

import { measureBatchSize } from '../drivers/batch-size.ts';
import { defineSteeredRun } from '../drivers/steering.ts';

/** C needs several heartbeats, because a leader may probe first, and send entries only later. */
const heartbeatsToCatchUp = 3;

/**
 * C misses more than one batch, so leaderCommit is beyond the entries that it gets (Fig. 2
 * AppendEntries 5). No logs conflict.
 */
export const farBehind = defineSteeredRun('far-behind', 3, (steer) => {
  // A leader without a batch limit omits committed entries only in an empty heartbeat. Any short
  // log is enough for that case.
  const batchSize = measureBatchSize(steer.run.cluster.node) ?? 2;

  steer.elect('A', 'B', 'C');
  while (steer.lastIndex('A') <= batchSize) {
    steer.append('A');
    steer.replicate('A', 'B');
  }

  // Give A a chance to commit: some leaders do so only at a heartbeat.
  steer.fireHeartbeat('A');
  steer.deliverWithin(['A', 'B']);

  for (let remaining = heartbeatsToCatchUp; remaining > 0; remaining--) {
    steer.fireHeartbeat('A');
    steer.deliverWithin(['A', 'B', 'C']);
  }
});
