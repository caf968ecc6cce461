// The state and the messages of chapter 12, and which terms belong to which node.

import type { NodeId } from '../../lib/node/contract.ts';
import type { Entry } from '../../lib/node/log.ts';
import type { TermsState } from '../02-terms/terms.ts';

/** currentTerm is the highest term that this node has promised. It is durable, and so is `accepted`. */
export interface PaxosState extends TermsState {
  /** The latest term that this node has started or promised. It never decreases. */
  currentTerm: number;
  /** The value that this node accepted last, and the term in which it did. */
  accepted: Entry | null;
  /** The value that a client of this node wants. */
  wanted: string | null;
  /** On a candidate: the nodes that promised its term, itself included, and what each of them had accepted. */
  promises: Readonly<Record<NodeId, Entry | null>>;
  /** On a leader: the nodes that accepted its value, itself included, in alphabetical order. */
  acceptedBy: readonly NodeId[];
  /** The value that this node knows to be chosen. */
  chosen: string | null;
}

export interface Paxos {
  state: PaxosState;
  messages: {
    /** Phase 1, with its reply. */
    Prepare: {
      /** The current term of the sender. */
      term: number;
    };
    PrepareReply: {
      /** The current term of the sender. */
      term: number;
      /** What the sender accepted last, as { term, command }, or null. */
      accepted: Entry | null;
    };
    /** Phase 2, with its reply. */
    Accept: {
      /** The current term of the sender. */
      term: number;
      /** The value that the leader proposes. */
      value: string;
    };
    AcceptReply: {
      /** The current term of the sender. */
      term: number;
      /** True if the sender has accepted the value. */
      success: boolean;
    };
    Chosen: {
      /** The current term of the sender. */
      term: number;
      /** The value that is chosen. */
      value: string;
    };
  };
}

/**
 * The next term that belongs to this node. No two nodes share a term: of three nodes, A has 1, 4, 7, …, B has 2, 5, 8, …,
 * and C has 3, 6, 9, … (Paxos Made Simple §2.5).
 */
export function nextTerm({ id, peers, currentTerm }: PaxosState): number {
  const nodes = [id, ...peers].sort();
  const isOwn = (term: number) => nodes[(term - 1) % nodes.length] === id;
  let term = currentTerm + 1;
  while (!isOwn(term)) term += 1;
  return term;
}
