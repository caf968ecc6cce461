// Measures how many entries a leader sends at once, by how the log of a follower grows while it catches up.

import { Run } from '../../cluster/run.ts';
import type { RaftNode } from '../../node/contract.ts';
import { Steering } from './steering.ts';
import { missedIn, nodesNamed } from '../trial.ts';

const largestBatch = 100;

const measured = new WeakMap<RaftNode, number | undefined>();

/** Undefined if no limit shows. The measurement has its own cluster, so it adds nothing to a run that a student has to read. */
export function batchSizeOf(node: RaftNode): number | undefined {
  // Long logs are slow to grade, so a short one comes first.
  if (!measured.has(node))
    measured.set(
      node,
      limitIn(batchesFor(node, 12)) ?? limitIn(batchesFor(node, largestBatch + 2)),
    );
  return measured.get(node);
}

/** The last batch is only what was left. If it is the largest, the others were probes. */
function limitIn(batches: readonly number[]): number | undefined {
  const largest = Math.max(...batches);
  return batches.slice(0, -1).includes(largest) ? largest : undefined;
}

function batchesFor(node: RaftNode, lag: number): number[] {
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
    missedIn(() => steer.fill('A', lag));
    steer.spread('A', 'B');
  });
  return batches;
}
