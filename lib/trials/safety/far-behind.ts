// A run in which a follower has missed more committed entries than fit into one request.

import { batchSizeOf } from '../drivers/batch-size.ts';
import { steered } from '../drivers/steering.ts';

/** A leader may probe first, and go on only with a heartbeat. */
const beatsToCatchUp = 3;

/** C hears of a commitIndex beyond the entries that it gets (Fig. 2 AppendEntries 5). No log needs a repair. */
export const farBehind = steered('far-behind', 3, (steer) => {
  // If a node has no limit, only a heartbeat ends early, and a short log is enough for that.
  const batch = batchSizeOf(steer.run.cluster.node) ?? 2;
  steer.elect('A', 'B', 'C');
  while (steer.lastIndex('A') <= batch) {
    steer.append('A');
    steer.replicate('A', 'B');
  }
  // Some leaders commit only with a heartbeat.
  steer.beat('A');
  steer.talk(['A', 'B']);
  for (let left = beatsToCatchUp; left > 0; left--) {
    steer.beat('A');
    steer.talk(['A', 'B', 'C']);
  }
});
