// Follows the events of a trace ("observations") to learn who led each term, what the leader's log
// held when it was elected, and what its followers have acknowledged since. Checks of commits and
// elections need these facts, and no single event has them.

import type { NodeId } from '../../lib/node/contract.ts';
import type { KnownLog } from './log-terms.ts';
import type { Observation } from './observation.ts';
import type { TermRange } from './term-ranges.ts';
import { unknownTermRange, withTermFrom } from './term-ranges.ts';

/** One node's run for election, with the voters whose votes it has received so far. */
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
  /**
   * The last index of its log when it was elected, or undefined if the trace does not show the
   * election. Every later entry is of the leader's own term.
   */
  readonly lastIndexAtElection: number | undefined;
  /** The terms in its log, which only grows while it leads. */
  readonly ranges: TermRange;
  /** The highest index that each node has acknowledged to this leader. */
  readonly acknowledged: Map<NodeId, number>;
  /** Acknowledgments up to this index may be among events that are missing from the trace. */
  unsureUpToIndex: number;
  /** Its highest commitIndex while it led, and the line at which it got there. */
  committed: number;
  committedLine: number;
}

export class ObservedLeaders {
  private readonly byTerm = new Map<number, ObservedLeader>();
  private readonly candidacies = new Map<NodeId, Candidacy>();
  private readonly byNode = new Map<NodeId, ObservedLeader>();
  /** The first leader of each term, in the order of the terms. */
  readonly all: ObservedLeader[] = [];
  /**
   * The highest last index of any node at its first event. Any leader may have created the entries
   * up to this index.
   */
  initialLastIndex = 0;
  private highestCommitIndex = 0;

  of(term: number): ObservedLeader | undefined {
    return this.byTerm.get(term);
  }

  /** The latest leadership of a node, even if another node already led that term. */
  latestOf(node: NodeId): ObservedLeader | undefined {
    return this.byNode.get(node);
  }

  /** The latest candidacy of a node, unless the node has restarted or events are missing since. */
  candidacyOf(node: NodeId): Candidacy | undefined {
    return this.candidacies.get(node);
  }

  /**
   * `before` is the node's previous observation, or undefined after a start or missing events.
   * `log` is what was known of the node's log before `now`.
   */
  observe(now: Observation, before: Observation | undefined, log: KnownLog | undefined): void {
    const { node, line, role, currentTerm: term, commitIndex = 0, event, message } = now;
    if (!before) this.candidacies.delete(node);
    if (term === undefined) return;
    if (role === 'candidate') this.countVote(now, before);
    if (role !== 'leader') return;

    this.highestCommitIndex = Math.max(this.highestCommitIndex, commitIndex);
    const leader = this.byNode.get(node);
    if (leader?.term !== term) {
      this.addLeader(now, before, log);
      return;
    }

    // Missing events can hide acknowledgments only of the entries that exist by now.
    if (!before) leader.unsureUpToIndex = now.lastIndex ?? Infinity;
    if (commitIndex > leader.committed) {
      leader.committed = commitIndex;
      leader.committedLine = line;
    }

    if (event !== 'receive' || message?.type !== 'AppendEntriesReply') return;
    const { from, success, matchIndex } = message;
    if (!success || message.term !== term) return;
    if (matchIndex > (leader.acknowledged.get(from) ?? 0)) {
      leader.acknowledged.set(from, matchIndex);
    }
  }

  private countVote(
    { node, line, currentTerm: term = 0, event, message }: Observation,
    before: Observation | undefined,
  ): void {
    // Without `before`, the candidacy may have begun unseen, and its votes can't be counted.
    const isNewCandidacy =
      before !== undefined && (before.role !== 'candidate' || before.currentTerm !== term);
    if (isNewCandidacy) this.candidacies.set(node, { term, line, voters: new Set() });

    if (event !== 'receive' || message?.type !== 'RequestVoteReply') return;
    const candidacy = this.candidacies.get(node);
    if (message.voteGranted && message.term === candidacy?.term) candidacy.voters.add(message.from);
  }

  private addLeader(
    { node, line, currentTerm: term = 0, lastIndex = 0, commitIndex = 0 }: Observation,
    before: Observation | undefined,
    log: KnownLog | undefined,
  ): void {
    const isElectionSeen = before !== undefined && before.role !== 'leader';
    const leader: ObservedLeader = {
      term,
      node,
      line,
      voters: this.candidacies.get(node)?.voters,
      lastIndexAtElection: isElectionSeen ? lastIndex : undefined,
      ranges:
        isElectionSeen && log ? withTermFrom(log.ranges, lastIndex + 1, term) : unknownTermRange,
      acknowledged: new Map([[node, lastIndex]]),
      unsureUpToIndex: 0,
      committed: commitIndex,
      committedLine: line,
    };
    this.byNode.set(node, leader);

    // A second leader of a term violates Election Safety. The first remains that term's leader.
    if (this.byTerm.has(term)) return;
    this.byTerm.set(term, leader);
    const position = this.all.findLastIndex((other) => other.term < term) + 1;
    this.all.splice(position, 0, leader);
  }

  /** Finds a leader of `upToTerm` or earlier that both created and committed the given entry. */
  findCommitter(index: number, upToTerm: number): ObservedLeader | undefined {
    if (index > this.highestCommitIndex) return undefined;
    return this.all.findLast(({ term, lastIndexAtElection, committed }) => {
      const isOwnEntry = lastIndexAtElection !== undefined && lastIndexAtElection < index;
      return term <= upToTerm && isOwnEntry && index <= committed;
    });
  }
}
