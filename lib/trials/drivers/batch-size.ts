// Measures how many entries a leader sends at once, by how the log of a follower grows while it catches up.

import { Run } from '../../cluster/run.ts';
import type { RaftNode } from '../../node/contract.ts';
import { Steering } from './steering.ts';
import { missedIn, nodesNamed } from '../trial.ts';

const maxMeasurableBatch = 100;

const measured = new WeakMap<RaftNode, number | undefined>();

/**
 * The most entries that a leader sends at once; undefined if no limit shows. The measurement has its own cluster, so it adds
 * nothing to a run that a student has to read.
 */
export function batchSizeOf(node: RaftNode): number | undefined {
  // Long logs are slow to grade, so a short one comes first.
  if (!measured.has(node))
    measured.set(
      node,
      batchLimitIn(measureBatches(node, 12)) ??
        batchLimitIn(measureBatches(node, maxMeasurableBatch + 2)),
    );
  return measured.get(node);
}

/**
 * The largest batch is the limit, unless only the last batch has that size: 5, 5, 2 shows a limit of 5, but 1, 11 is a probe
 * followed by all the rest.
 */
function batchLimitIn(batches: readonly number[]): number | undefined {
  const largest = Math.max(...batches);
  return batches.slice(0, -1).includes(largest) ? largest : undefined;
}

/** The sizes of the batches in which a follower gets a log of up to `lag` entries. */
function measureBatches(node: RaftNode, lag: number): number[] {
  const steer = new Steering(new Run(node, { nodes: nodesNamed(2) }));
  const batches: number[] = [];
  let stored = 0;
  steer.run.listen(() => {
    if (steer.lastIndex('B') > stored) batches.push(steer.lastIndex('B') - stored);
    stored = steer.lastIndex('B');
  });
  missedIn(() => {
    steer.elect('A', 'B');
    // A leader may refuse commands while many are uncommitted.
    missedIn(() => steer.appendUpTo('A', lag));
    steer.replicateWithoutLastAck('A', 'B');
  });
  return batches;
}
