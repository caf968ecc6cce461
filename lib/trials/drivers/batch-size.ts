// Measures how many entries a leader sends at once, by how the log of a follower grows while it catches up.

import { Run } from '../../cluster/run.ts';
import type { RaftNode } from '../../node/contract.ts';
import { Steering } from './steering.ts';
import { catchMissedGoal, firstNodeIds } from '../trial.ts';

const maxMeasurableBatch = 100;

const batchSizes = new WeakMap<RaftNode, number | undefined>();

/** The most entries that a leader sends at once, or undefined if no limit shows. It is measured in a separate run. */
export function measureBatchSize(node: RaftNode): number | undefined {
  // Measure with a short log first, because long logs are slow to grade.
  if (!batchSizes.has(node)) {
    batchSizes.set(
      node,
      batchLimitIn(measureBatches(node, 12)) ??
        batchLimitIn(measureBatches(node, maxMeasurableBatch + 2)),
    );
  }
  return batchSizes.get(node);
}

/** The largest batch, unless only the last has that size: 5, 5, 2 shows a limit of 5, but 1, 11 is a probe and then the rest. */
function batchLimitIn(batches: readonly number[]): number | undefined {
  const largest = Math.max(...batches);
  return batches.slice(0, -1).includes(largest) ? largest : undefined;
}

/** The sizes of the batches in which a follower gets a log of up to `lag` entries. */
function measureBatches(node: RaftNode, lag: number): number[] {
  const steer = new Steering(new Run(node, { nodes: firstNodeIds(2) }));
  const batches: number[] = [];
  let lastSeenIndex = 0;
  steer.run.listen(() => {
    if (steer.lastIndex('B') > lastSeenIndex) batches.push(steer.lastIndex('B') - lastSeenIndex);
    lastSeenIndex = steer.lastIndex('B');
  });
  catchMissedGoal(() => {
    steer.elect('A', 'B');
    // Go on with a shorter log if the leader refuses commands while many are uncommitted.
    catchMissedGoal(() => steer.appendUpTo('A', lag));
    steer.replicateWithoutLastAck('A', 'B');
  });
  return batches;
}
