// Prepares the states of the nodes for a scenario that begins in the middle, where it gets interesting.

import type { Start } from '../cluster/cluster.ts';
import { Run } from '../cluster/run.ts';
import type { NodeId, RaftNode } from '../node/contract.ts';
import { diskOf } from '../node/disk.ts';

/** The nodes and their states after these steps. Spread it into a scenario, which then starts from there. */
export function startAfter(
  node: RaftNode,
  nodes: readonly NodeId[],
  steps: (run: Run) => void,
  start: Start = {},
): { readonly nodes: readonly NodeId[]; readonly start: Start } {
  let played: Run | undefined;
  const stateOf = (id: NodeId) => {
    if (!played) {
      const run = new Run(node, { nodes, start });
      steps(run);
      played = run;
    }
    return played.stateOf(id);
  };
  // Every command loads all scenarios, and few of them play one, so the steps wait until a state is read.
  const states = {};
  for (const id of nodes) {
    Object.defineProperty(states, id, { enumerable: true, get: () => stateOf(id) });
  }
  return { nodes, start: states };
}

/** The node, in clusters that start with these fields on their disks. */
export function withStartOnDisk(start: Start | undefined, node: RaftNode): RaftNode {
  if (!start) return node;
  return {
    init: (id, peers, saved) =>
      node.init(id, peers, saved ?? diskOf({ ...node.init(id, peers), ...start[id] }).synced),
    step: (state, event) => node.step(state, event),
  };
}

/** Whether any node can start like this, because all of it is on its disk. */
export const isStartPersistent = (start: Start): boolean =>
  Object.values(start).every((fields) =>
    Object.keys(fields).every((field) => field in diskOf(fields).synced),
  );
