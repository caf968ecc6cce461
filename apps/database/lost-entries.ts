// Notices on a leader that a follower has lost entries that it acknowledged. Raft assumes that this
// never happens, so the leader would take each of that follower's rejections for a delayed one, and
// still count it as a reply that confirms its leadership. To rule out a delay, this file uses
// *rounds*: the leader numbers its heartbeats, and each reply echoes the number.

import type { Membership, MembershipState } from '../../chapters/11-membership/state.ts';
import type { Message, NodeId } from '../../lib/node/contract.ts';
import type { MessageOf } from '../../lib/rules/rule.ts';

type Leader = Readonly<MembershipState>;

/** In this term and round, the follower had already acknowledged `matchIndex`. */
interface Suspicion {
  readonly term: number;
  readonly round: number;
  readonly matchIndex: number;
  isProven: boolean;
}

const isAppendReply = (message: Message): message is MessageOf<Membership, 'AppendEntriesReply'> =>
  message.type === 'AppendEntriesReply';

/** What to do about a node that has lost its disk, or a part of it (thesis §3.8). */
export const describeNodeReplacement = (node: NodeId): string =>
  `remove ${node} from the running cluster, and then add a new, empty node under a name that has never been used`;

export class LostEntryDetector {
  private readonly suspicions = new Map<NodeId, Suspicion>();
  private readonly state: () => Leader;
  private readonly warn: (text: string) => void;

  /** `warn` is called once for each loss. */
  constructor(state: () => Leader, warn: (text: string) => void) {
    this.state = state;
    this.warn = warn;
  }

  /**
   * Updates the suspicions with a message that has arrived, and returns whether the node should get
   * it. Rejections from a follower that has lost entries are withheld, so that the leader treats it
   * like a follower that is down: it sends only heartbeats, and doesn't count its replies.
   */
  admits(message: Message): boolean {
    const me = this.state();
    this.forgetOutdated(me);

    const isRejection = isAppendReply(message) && !message.success;
    if (!isRejection || message.term !== me.currentTerm) return true;

    const { from, prevLogIndex, round } = message;
    const matchIndex = matchIndexOf(me, from);
    // Only a leader knows what its followers have acknowledged.
    if (matchIndex === undefined) return true;
    // It is normal for a follower to lack entries that it has not acknowledged.
    if (prevLogIndex > matchIndex) return true;

    const suspicion = this.suspicions.get(from);
    if (!suspicion) {
      // So far, the rejection may just be older than the acknowledgment.
      this.suspicions.set(from, {
        term: me.currentTerm,
        round: me.round,
        matchIndex,
        isProven: false,
      });
      return true;
    }

    // A later round began after the acknowledgment had arrived, so the follower had those entries
    // before it rejected this message.
    if (!suspicion.isProven && round > suspicion.round) {
      suspicion.isProven = true;
      this.warn(describeLoss(from, suspicion));
    }
    return !suspicion.isProven;
  }

  /** A warning for each follower that still lacks what it has lost. */
  warnings(): readonly string[] {
    this.forgetOutdated(this.state());
    return [...this.suspicions]
      .filter(([, { isProven }]) => isProven)
      .map(([node, suspicion]) => describeLoss(node, suspicion));
  }

  /** A suspicion ends when the term changes, or the follower's `matchIndex` changes or is gone. */
  private forgetOutdated(me: Leader): void {
    for (const [node, { term, matchIndex }] of this.suspicions) {
      if (term !== me.currentTerm || matchIndex !== matchIndexOf(me, node)) {
        this.suspicions.delete(node);
      }
    }
  }
}

/** Returns undefined unless `me` leads, and `node` is one of its peers. */
const matchIndexOf = (me: Leader, node: NodeId) =>
  me.role === 'leader' && me.peers.includes(node) ? me.matchIndex[node] : undefined;

const describeLoss = (node: NodeId, { matchIndex }: Suspicion) =>
  `Node ${node} has lost log entries: it acknowledged entries up to index ${matchIndex}, but no longer has all of them. ` +
  `If it votes in an election, acknowledged writes could be lost. Stop ${node}, ${describeNodeReplacement(node)}.`;
