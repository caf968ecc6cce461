// Exposes a follower that adopts leaderCommit even if the request brings only some of the committed entries.

import { batchSizeOf } from '../drivers/batch-size.ts';
import { steeredRun } from '../drivers/steering.ts';

/** A leader may probe first, and go on only with a heartbeat. */
const beatsToCatchUp = 3;

/** C misses more than one batch, so leaderCommit is beyond the entries that it gets (Fig. 2 AppendEntries 5). No logs conflict. */
export const farBehind = steeredRun('far-behind', 3, (steer) => {
  // Without a batch limit, only a heartbeat ends before the log does, and a short log is enough.
  const batch = batchSizeOf(steer.run.cluster.node) ?? 2;
  steer.elect('A', 'B', 'C');
  while (steer.lastIndex('A') <= batch) {
    steer.append('A');
    steer.replicate('A', 'B');
  }
  // Some leaders commit only with a heartbeat.
  steer.fireHeartbeat('A');
  steer.deliverWithin(['A', 'B']);
  for (let left = beatsToCatchUp; left > 0; left--) {
    steer.fireHeartbeat('A');
    steer.deliverWithin(['A', 'B', 'C']);
  }
});
