// Who led each term, what its log held when it was elected, and what it knows of the others since.

import type { NodeId } from '../../lib/node/contract.ts';
import type { KnownLog } from './log-terms.ts';
import type { Observation } from './observation.ts';
import type { TermRange } from './term-ranges.ts';
import { unknownTermRange, withTermFrom } from './term-ranges.ts';

/** A node that asks for votes, and who has given it one since. */
export interface Candidacy {
  readonly term: number;
  readonly line: number;
  readonly voters: Set<NodeId>;
}

export interface ObservedLeader {
  readonly term: number;
  readonly node: NodeId;
  /** The line at which it was elected. */
  readonly line: number;
  /** The nodes whose votes it had received by then, if the log shows that. */
  readonly voters: ReadonlySet<NodeId> | undefined;
  /** The last index of its log when it was elected, if the log shows that. Every later entry is of its own term. */
  readonly lastIndexAtElection: number | undefined;
  /** The terms in its log, which only grows while it leads. */
  readonly parts: TermRange;
  /** Up to where each node has told it that it stores its log. */
  readonly stored: Map<NodeId, number>;
  /** Acknowledgments up to here may be missing in the log. */
  unsureUpToIndex: number;
  /** Its commitIndex while it led, and the line at which it got there. */
  committed: number;
  committedLine: number;
}

export class ObservedLeaders {
  private readonly byTerm = new Map<number, ObservedLeader>();
  private readonly candidacies = new Map<NodeId, Candidacy>();
  private readonly byNode = new Map<NodeId, ObservedLeader>();
  /** The first leader of each term, in the order of the terms. */
  readonly all: ObservedLeader[] = [];
  /** Up to here, some node had entries when the log began. Any leader may have created them. */
  initialLastIndex = 0;
  /** No leader has committed more. */
  private committed = 0;

  of(term: number): ObservedLeader | undefined {
    return this.byTerm.get(term);
  }

  /** The latest leadership of a node, even if another node already led that term. */
  latestOf(node: NodeId): ObservedLeader | undefined {
    return this.byNode.get(node);
  }

  /** The latest candidacy of a node, if nothing is missing since then. */
  candidacyOf(node: NodeId): Candidacy | undefined {
    return this.candidacies.get(node);
  }

  /** `log` is what was known of the node's log before. */
  see(now: Observation, before: Observation | undefined, log: KnownLog | undefined): void {
    const { node, line, role, currentTerm: term, commitIndex = 0, event, message } = now;
    if (!before) this.candidacies.delete(node);
    if (term === undefined) return;
    if (role === 'candidate') this.count(now, before);
    if (role !== 'leader') return;
    this.committed = Math.max(this.committed, commitIndex);
    const leader = this.byNode.get(node);
    if (leader?.term !== term) return this.elect(now, before, log);
    // Every later entry is acknowledged after the gap.
    if (!before) leader.unsureUpToIndex = now.lastIndex ?? Infinity;
    if (commitIndex > leader.committed) {
      leader.committed = commitIndex;
      leader.committedLine = line;
    }
    if (event !== 'receive' || message?.type !== 'AppendEntriesReply') return;
    const { from, success, matchIndex } = message;
    if (success && message.term === term && matchIndex > (leader.stored.get(from) ?? 0)) {
      leader.stored.set(from, matchIndex);
    }
  }

  private count(
    { node, line, currentTerm: term = 0, event, message }: Observation,
    before: Observation | undefined,
  ): void {
    const isNew =
      before !== undefined && (before.role !== 'candidate' || before.currentTerm !== term);
    if (isNew) this.candidacies.set(node, { term, line, voters: new Set() });
    if (event !== 'receive' || message?.type !== 'RequestVoteReply') return;
    const candidacy = this.candidacies.get(node);
    if (message.voteGranted && message.term === candidacy?.term) candidacy.voters.add(message.from);
  }

  private elect(
    { node, line, currentTerm: term = 0, lastIndex = 0, commitIndex = 0 }: Observation,
    before: Observation | undefined,
    log: KnownLog | undefined,
  ): void {
    const isSeen = before !== undefined && before.role !== 'leader';
    const leader: ObservedLeader = {
      term,
      node,
      line,
      voters: this.candidacies.get(node)?.voters,
      lastIndexAtElection: isSeen ? lastIndex : undefined,
      parts: isSeen && log ? withTermFrom(log.parts, lastIndex + 1, term) : unknownTermRange,
      stored: new Map([[node, lastIndex]]),
      unsureUpToIndex: 0,
      committed: commitIndex,
      committedLine: line,
    };
    this.byNode.set(node, leader);
    if (this.byTerm.has(term)) return;
    this.byTerm.set(term, leader);
    this.all.splice(this.all.findLastIndex((each) => each.term < term) + 1, 0, leader);
  }

  /** The leader that has committed the entry at an index in its own term, if that was known in a term. */
  findCommitter(index: number, upToTerm: number): ObservedLeader | undefined {
    if (index > this.committed) return undefined;
    return this.all.findLast(
      ({ term, lastIndexAtElection: after, committed }) =>
        term <= upToTerm && after !== undefined && after < index && index <= committed,
    );
  }
}
