// A run in which each node that has caught up leads next, and repairs another. So it passes on what it has only received itself.

import type { NodeId } from '../../node/contract.ts';
import type { Steering } from '../drivers/steering.ts';
import { steered } from '../drivers/steering.ts';
import { logAt } from '../trial.ts';

/** As many as we recommend between two snapshots. */
const entriesPerRound = 10;

/** No later leader has a majority while it repairs a log, so it applies nothing of its own first. */
export const relay = steered('relay', 5, (steer) => {
  steer.elect('A', 'B', 'C');
  while (logAt(steer.run, 'A').lastIncludedIndex === 0) commitRound(steer, 'A', 'B', 'C');
  steer.replicate('A', 'D');
  // These have to be replaced when it is A's turn.
  steer.fill('A', steer.lastIndex('A') + 2);
  steer.elect('D', 'B', 'C');
  steer.replicate('D', 'E');
  steer.elect('E', 'B', 'C');
  steer.replicate('E', 'A');
});

/** Clients write, and the leader applies all of it. */
function commitRound(steer: Steering, leader: NodeId, ...followers: NodeId[]): void {
  steer.fill(leader, steer.lastIndex(leader) + entriesPerRound);
  while ((steer.run.stateOf(leader).lastApplied ?? 0) < steer.lastIndex(leader)) {
    steer.beat(leader);
    steer.talk([leader, ...followers]);
  }
}
