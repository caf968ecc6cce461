// A scripted run often skips the preliminaries, and begins where it gets interesting. This file
// prepares the `Start` of such a run, which holds the initial fields of each node.

import type { Start } from '../cluster/cluster.ts';
import { Run } from '../cluster/run.ts';
import type { NodeId, RaftNode } from '../node/contract.ts';
import { diskOf } from '../node/disk.ts';

/**
 * Returns the nodes and the states that `script` leaves them in. Spread the result into a scenario
 * to make it start from there.
 */
export function startAfter(
  node: RaftNode,
  nodes: readonly NodeId[],
  script: (run: Run) => void,
  start: Start = {},
): { readonly nodes: readonly NodeId[]; readonly start: Start } {
  // Commands load all scenarios but seldom play one, so the script waits until a state is read.
  let finishedRun: Run | undefined;
  function getFinalState(id: NodeId) {
    if (!finishedRun) {
      const run = new Run(node, { nodes, start });
      script(run);
      finishedRun = run;
    }
    return finishedRun.stateOf(id);
  }

  const lazyStates = {};
  for (const id of nodes) {
    Object.defineProperty(lazyStates, id, { enumerable: true, get: () => getFinalState(id) });
  }
  return { nodes, start: lazyStates };
}

/** Wraps a node so that it first boots as if it had found the fields of `start` on its disk. */
export function withStartOnDisk(start: Start | undefined, node: RaftNode): RaftNode {
  if (!start) return node;

  return {
    init(id, peers, saved) {
      // After a crash, the node boots from what it has really saved.
      if (saved) return node.init(id, peers, saved);

      const startState = { ...node.init(id, peers), ...start[id] };
      return node.init(id, peers, diskOf(startState).synced);
    },
    step: (state, event) => node.step(state, event),
  };
}

/** Whether `start` has only fields that are kept on disk, so that any node can boot from it. */
export function isStartPersistent(start: Start): boolean {
  return Object.values(start).every((fields) => {
    const fieldsOnDisk = diskOf(fields).synced;
    return Object.keys(fields).every((field) => field in fieldsOnDisk);
  });
}
