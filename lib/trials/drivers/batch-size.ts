// Some scripts need to know a leader's batch size: the most entries that it sends in one message.
// Each design chooses its own, so we measure it by how a follower's log grows as it catches up.

import { Run } from '../../cluster/run.ts';
import type { RaftNode } from '../../node/contract.ts';
import { Steering } from './steering.ts';
import { catchMissedGoal, firstNodeIds } from '../trial.ts';

const maxMeasurableBatch = 100;

const batchSizes = new WeakMap<RaftNode, number | undefined>();

/**
 * The most entries that a leader sends at once, or undefined if no limit shows. It is measured in a
 * separate run.
 */
export function measureBatchSize(node: RaftNode): number | undefined {
  if (batchSizes.has(node)) return batchSizes.get(node);

  // Measure with a short log first, because long logs are slow to grade.
  // The long log has room for a probe of one entry, a full batch, and one entry after it.
  const batchSize =
    findBatchLimit(measureBatches(node, 12)) ??
    findBatchLimit(measureBatches(node, maxMeasurableBatch + 2));
  batchSizes.set(node, batchSize);
  return batchSize;
}

/**
 * Returns the size of the largest batch, unless only the last batch has that size. The batches 5,
 * 5, 2 show a limit of 5. But 1, 11 shows no limit: it is a probe, and then the rest of the log.
 */
function findBatchLimit(batches: readonly number[]): number | undefined {
  const largest = Math.max(...batches);
  return batches.slice(0, -1).includes(largest) ? largest : undefined;
}

/** The sizes of the batches in which a follower gets a log of up to `logLength` entries. */
function measureBatches(node: RaftNode, logLength: number): number[] {
  const steer = new Steering(new Run(node, { nodes: firstNodeIds(2) }));
  const batches: number[] = [];
  let lastSeenIndex = 0;
  steer.run.listen(() => {
    if (steer.lastIndex('B') > lastSeenIndex) batches.push(steer.lastIndex('B') - lastSeenIndex);
    lastSeenIndex = steer.lastIndex('B');
  });

  // A move of `steer` throws a missed goal if the nodes don't cooperate. Keep what was measured.
  catchMissedGoal(() => {
    steer.elect('A', 'B');
    // Go on with a shorter log if the leader refuses commands while many are uncommitted.
    catchMissedGoal(() => steer.appendUpTo('A', logLength));
    steer.replicateWithoutLastAck('A', 'B');
  });
  return batches;
}
