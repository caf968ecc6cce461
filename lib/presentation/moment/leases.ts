// Finds out whether a node holds a lease, which lets a leader answer reads without asking its
// followers. The node is given a trial read, so this works without knowing the node's rules.

import type { NodeState, RaftNode } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';

/**
 * True if the node would answer a read by lease at once. A new leader holds its lease before it has
 * committed enough to use it, so the read is also tried as if the whole log were applied.
 */
export function holdsLease(node: RaftNode, state: NodeState): boolean {
  const { lastIndex } = logOf(state);
  const caughtUp = { ...state, commitIndex: lastIndex, lastApplied: lastIndex };
  return readsByLease(node, state) || readsByLease(node, caughtUp);
}

function readsByLease(node: RaftNode, state: NodeState): boolean {
  // The command `x?` reads the key x. A step returns a new state, so the trial leaves no trace.
  const answersAtOnce = (read: 'lease' | 'index') =>
    node
      .step(state, { type: 'ClientRequest', command: 'x?', client: '', sequence: 1, read })
      .effects.some((effect) => effect.type === 'answer' && effect.applied);
  try {
    // A read by `index` must first hear from a majority. If even that is answered at once, the
    // leader is a majority by itself, and the quick answer is no sign of a lease.
    return answersAtOnce('lease') && !answersAtOnce('index');
  } catch {
    // A node that is replayed from a recording throws on an event that its run did not contain.
    return false;
  }
}
