// Many recorded runs begin in a prepared state, such as the five logs of Figure 8. That state has
// the fields of the node that made the recording. Another node would pass on the fields that it
// doesn't know, and the stepper would show them as its own: a store in which x is 1 forever.
// So this file fits a prepared state to a node.

import type { Start } from '../cluster/cluster.ts';
import type { NodeId, NodeState, RaftNode } from '../node/contract.ts';
import { diskOf } from '../node/disk.ts';
import type { TraceHeader } from '../trace/trace.ts';

/** A node may create these fields only when it becomes a leader. */
const leaderFields = ['nextIndex', 'matchIndex'];

/** The fields that mean the same in every node: those of Figure 2, the role, and the leader. */
export const commonFields: readonly string[] = [
  'role',
  'leaderId',
  'currentTerm',
  'votedFor',
  'log',
  'commitIndex',
  'lastApplied',
  ...leaderFields,
];

/** Gives each node the prepared fields that it has itself. `only` narrows those further. */
export function fitStartToNode(
  { nodes, initial }: TraceHeader,
  node: RaftNode,
  only?: readonly string[],
): Start {
  const fitState = (id: NodeId): Partial<NodeState> => {
    const prepared = initial[id];
    const peers = nodes.filter((other) => other !== id);
    const fresh = node.init(id, peers);

    const isNeeded = (field: string) =>
      field in fresh || (prepared?.role === 'leader' && leaderFields.includes(field));
    const fields = Object.entries(prepared ?? {}).filter(
      ([field]) => isNeeded(field) && (only?.includes(field) ?? true),
    );
    const given: Partial<NodeState> = Object.fromEntries(fields);

    return { ...bootFromDisk(node, fresh, given), ...given };
  };
  return Object.fromEntries(nodes.map((id) => [id, fitState(id)]));
}

/** Lets the node derive its other fields from the prepared ones, as it does after a restart. */
function bootFromDisk(node: RaftNode, fresh: NodeState, given: Partial<NodeState>): NodeState {
  try {
    return node.init(fresh.id, fresh.peers, diskOf({ ...fresh, ...given }).synced);
  } catch {
    // A student writes the code for a restart last.
    return fresh;
  }
}
