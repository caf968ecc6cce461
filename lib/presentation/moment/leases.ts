// Finds out whether a node holds a lease by asking it, so that it needs to know nothing about its rules.

import type { NodeState, RaftNode } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';

/** True if the node would answer a read by lease at once. A new leader has its lease before it may use it. */
export function holdsLease(node: RaftNode, state: NodeState): boolean {
  const { lastIndex } = logOf(state);
  const caughtUp = { ...state, commitIndex: lastIndex, lastApplied: lastIndex };
  return readsByLease(node, state) || readsByLease(node, caughtUp);
}

function readsByLease(node: RaftNode, state: NodeState): boolean {
  const answers = (read: 'lease' | 'index') =>
    node
      .step(state, { type: 'ClientRequest', command: 'x?', client: '', sequence: 1, read })
      .effects.some((effect) => effect.type === 'answer' && effect.applied);
  try {
    // A leader that is a majority by itself answers every read at once.
    return answers('lease') && !answers('index');
  } catch {
    // A recorded node knows only what it was asked in its run.
    return false;
  }
}
