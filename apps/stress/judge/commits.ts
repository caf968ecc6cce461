// Checks the leaderCommit that leaders send. A leader may commit an entry only if the messages that
// it has received could have shown a majority to store it (§5.3, §5.4.2), and every later leader
// must have that entry (Leader Completeness). A check returns a *proof*, the messages that show the
// bug, or undefined if a correct program could have sent them.

import type { NodeId } from '../../../lib/node/contract.ts';
import type { ElectionChecker } from './elections.ts';
import type { LeaderLogChecker } from './leader-logs.ts';
import type { IndexAndTerm, ParsedAppendEntries, RecordedMessage } from './message.ts';
import type { LogNumbering } from './numbering.ts';
import type { EvidenceItem, Proof } from './checks.ts';
import { stressChecks } from './checks.ts';

/** When a node sent a message to the leader of `term`, it had that leader's log at most `upTo`. */
export interface StoredPrefix {
  readonly term: number;
  readonly upTo: number;
}

/** A log index, and the message that is the evidence for it. */
interface CitedIndex {
  readonly index: number;
  readonly sent: RecordedMessage;
}

interface Leadership {
  /** The highest index that the leader may believe each follower to store. */
  readonly stored: Map<NodeId, CitedIndex>;
  /** The highest index that the leader has called committed. */
  commit?: CitedIndex;
}

export class CommitChecker {
  /** By term. */
  private readonly leaderships = new Map<number, Leadership>();
  private readonly clusterSize: number;
  private readonly numbering: LogNumbering;
  private readonly elections: ElectionChecker;
  private readonly logs: LeaderLogChecker;
  /** The terms whose leaders have shown where their own entries begin. */
  private readonly termsWithKnownStart = new Set<number>();
  private latestTerm = 0;
  /** For each follower, the leaderCommit of the last heartbeat from an idle leader. */
  private readonly lastIdleCommits = new Map<NodeId, number>();

  constructor(
    clusterSize: number,
    numbering: LogNumbering,
    elections: ElectionChecker,
    logs: LeaderLogChecker,
  ) {
    this.clusterSize = clusterSize;
    this.numbering = numbering;
    this.elections = elections;
    this.logs = logs;
  }

  /**
   * Any message of a follower counts, so it does not matter how a program words its
   * acknowledgments.
   */
  deliver(sent: RecordedMessage, { term, upTo }: StoredPrefix): void {
    const { stored } = this.leadershipOf(term);
    const known = stored.get(sent.from);

    // For the same index, a reply is better evidence than another kind of message.
    const isClearer =
      upTo === known?.index && sent.parsed.kind === 'Reply' && known.sent.parsed.kind !== 'Reply';
    if (isClearer || upTo > (known?.index ?? -Infinity)) {
      stored.set(sent.from, { index: upTo, sent });
    }
  }

  /**
   * `isDeposed` is true if the sender has heard from a later leader. Its commitIndex may then come
   * from that leader, so it is not judged.
   */
  send(sent: RecordedMessage<ParsedAppendEntries>, isDeposed: boolean): Proof | undefined {
    const { term, leaderCommit } = sent.parsed;
    // This must come first, because `leadershipOf` creates a missing record.
    const isNewLeader = !this.leaderships.has(term);
    const leadership = this.leadershipOf(term);
    this.latestTerm = Math.max(this.latestTerm, term);

    const inheritedLogProof = this.judgeInheritedLog(term, isNewLeader);
    if (inheritedLogProof) return inheritedLogProof;
    if (leaderCommit === undefined || isDeposed) return undefined;

    this.learnNumberingIfIdle(sent);
    const index = this.numbering.toCommittedIndex(leaderCommit);
    const judgedUpTo = Math.max(
      leadership.commit?.index ?? -Infinity,
      this.numbering.lastInitialIndex,
    );
    if (index <= judgedUpTo) return undefined;

    leadership.commit = { index, sent };
    const proof = this.judgeCommit(term, leadership.commit);
    if (proof) return proof;

    const hasLaterLeader = term !== this.latestTerm;
    return hasLaterLeader ? this.judgeLaterLeaders(term, leadership.commit) : undefined;
  }

  /**
   * Checks the log with which a leader took office, at the two points where we learn about it: the
   * leader's first AppendEntries, and the first that shows where the entries of its term begin.
   */
  private judgeInheritedLog(term: number, isNewLeader: boolean): Proof | undefined {
    const revealsStart =
      !this.termsWithKnownStart.has(term) && this.logs.entryBeforeTerm(term) !== undefined;
    if (!revealsStart) return isNewLeader ? this.judgeCompleteness(term) : undefined;

    this.termsWithKnownStart.add(term);
    return this.judgeCompleteness(term) ?? this.logs.judgeElected(term);
  }

  /**
   * In some programs, leaderCommit is one more than the committed index. A leader that repeats a
   * heartbeat, with its whole log on a majority, has committed all of it. If leaderCommit then
   * equals its last index, this program is not one of them.
   */
  private learnNumberingIfIdle({
    to,
    parsed: { term, prev, count, leaderCommit },
  }: RecordedMessage<ParsedAppendEntries>): void {
    if (this.numbering.isCommitAnIndex || leaderCommit === undefined) return;
    const isAtEnd =
      prev?.index === leaderCommit && this.logs.lastShownEntry(term)?.index === leaderCommit;
    if (count > 0 || !isAtEnd || !this.mayCommit(term, leaderCommit)) return;

    const isRepeated = this.lastIdleCommits.get(to) === leaderCommit;
    if (isRepeated) this.numbering.isCommitAnIndex = true;
    this.lastIdleCommits.set(to, leaderCommit);
  }

  private judgeCommit(term: number, { index, sent }: CitedIndex): Proof | undefined {
    if (this.mayCommit(term, index)) return undefined;

    // An entry of an earlier term may have been committed by an earlier leader, possibly this very
    // node. The latest terms are the likeliest, so they come first.
    const lastInherited = this.logs.entryBeforeTerm(term);
    const isOfThisTerm = lastInherited !== undefined && index > lastInherited.index;
    const earlier = isOfThisTerm
      ? []
      : [...this.leaderships.keys()].reverse().filter((each) => each < term);
    if (earlier.some((each) => this.mayCommit(each, index))) return undefined;

    const node = sent.from;
    const stored = [...this.leadershipOf(term).stored];
    const exhibits: EvidenceItem[] = [
      ...stored.map(([from, known]): EvidenceItem => [
        known.sent,
        `${from} is not known to match the leader's log past index ${known.index}`,
      ]),
      [sent, `${node} reports entry ${index} as committed`],
    ];
    const replicas = 1 + stored.filter(([, known]) => known.index >= index).length;

    // A leader can be deposed before it sends what it has committed, and only show that when it
    // leads again.
    const lastShown = this.logs.lastShownEntry(term);
    // If the entry's term is unknown, 0 lets every earlier term qualify.
    const entryTerm = (lastShown && this.logs.termAt(lastShown, index)) ?? 0;
    const earlierLedTerm = earlier.find(
      (each) => each >= entryTerm && this.elections.leaders.get(each)?.from === node,
    );
    const earlierTermNote =
      earlierLedTerm === undefined
        ? ''
        : ` ${node} was also the leader of term ${earlierLedTerm}, and might already have committed the entry too early in that term.`;

    // If a majority has the entry, then what was missing is an entry of the leader's own term.
    if (replicas > this.clusterSize / 2) {
      return {
        rule: stressChecks.commitOwnTerm,
        indexes: [index],
        says: `${node}, the leader of term ${term}, committed entry ${index} before a majority had an entry from term ${term}. Entry ${index} is from an earlier term.${earlierTermNote}`,
        exhibits,
      };
    }
    return {
      rule: stressChecks.commitMajority,
      indexes: [index],
      says: `${node}, the leader of term ${term}, committed entry ${index} when, as far as it knew, only ${replicas} of ${this.clusterSize} nodes had that entry, counting ${node} itself.${earlierTermNote}`,
      exhibits,
    };
  }

  /** True if what the leader of `term` has received may allow it to commit `index`. */
  private mayCommit(term: number, index: number): boolean {
    // The followers' indexes, highest first. Two may be Infinity, whose difference is NaN.
    const stored = [...this.leadershipOf(term).stored.values()].map((known) => known.index);
    stored.sort((a, b) => (a === b ? 0 : b - a));
    const highestStoredBy = (followers: number) => stored[followers - 1] ?? -Infinity;

    // An entry that every node stores is committed, whatever its term (§5.4.2).
    if (highestStoredBy(this.clusterSize - 1) >= index) return true;

    // Otherwise a majority, such as 2 followers and the leader out of 5, must also have an entry of
    // the leader's own term.
    const onMajority = highestStoredBy(Math.floor(this.clusterSize / 2));
    return onMajority >= index && onMajority > this.logs.countInheritedEntries(term);
  }

  /** Checks Leader Completeness. A log that has the last committed entry has all before it. */
  private judgeCompleteness(term: number): Proof | undefined {
    let highest: { readonly term: number; readonly commit: CitedIndex } | undefined;
    for (const [earlierTerm, { commit }] of this.leaderships) {
      if (!commit || earlierTerm >= term) continue;
      if (!highest || commit.index > highest.commit.index) highest = { term: earlierTerm, commit };
    }
    return highest && this.judgeHasCommitted(term, highest.term, highest.commit);
  }

  /** A leader may commit something after a later one has been elected. */
  private judgeLaterLeaders(term: number, commit: CitedIndex): Proof | undefined {
    const later = [...this.leaderships.keys()].filter((each) => each > term);
    return later.map((each) => this.judgeHasCommitted(each, term, commit)).find((proof) => proof);
  }

  /** Checks that the leader of `term` has an entry that was committed in `earlierTerm`. */
  private judgeHasCommitted(
    term: number,
    earlierTerm: number,
    { index, sent }: CitedIndex,
  ): Proof | undefined {
    const leaderMessage = this.elections.leaders.get(term);
    const lastShown = this.logs.lastShownEntry(earlierTerm);
    const committedTerm = lastShown && this.logs.termAt(lastShown, index);
    if (!leaderMessage || committedTerm === undefined) return undefined;

    const evidence = this.findEvidenceOfGap(leaderMessage, term, { index, term: committedTerm });
    if (!evidence) return undefined;
    return {
      rule: stressChecks.completeness,
      indexes: [index],
      says: `Entry ${index} of term ${committedTerm} was committed in term ${earlierTerm}, but ${leaderMessage.from}, the leader of term ${term}, did not have that entry.`,
      exhibits: [[sent, `${sent.from} reports entry ${index} as committed`], ...evidence],
    };
  }

  /** Finds messages that show the leader of `term` to have been elected without an entry. */
  private findEvidenceOfGap(
    leaderMessage: RecordedMessage,
    term: number,
    entry: IndexAndTerm,
  ): EvidenceItem[] | undefined {
    const lastInherited = this.logs.entryBeforeTerm(term);
    if (lastInherited) {
      const termAtIndex = this.logs.termAt(lastInherited, entry.index);
      const isTooShort = lastInherited.index < entry.index;
      const hasOtherEntry = termAtIndex !== undefined && termAtIndex !== entry.term;
      if (!isTooShort && !hasOtherEntry) return undefined;
      return [
        [
          lastInherited.sent,
          `the entries of term ${term} follow entry ${lastInherited.index} of term ${lastInherited.term}`,
        ],
      ];
    }

    // Until the leader shows where its own entries begin, we go by its request for votes.
    const node = leaderMessage.from;
    const request = this.elections.requestOf(node, term);
    if (!request?.parsed.last) return undefined;
    const logEnd = this.numbering.estimateLogEnd(request.parsed.last);
    const mayHaveEntry = logEnd.high >= entry.index && logEnd.term >= entry.term;
    if (mayHaveEntry) return undefined;
    return [
      [request, `${node}'s log lacks that entry`],
      [leaderMessage, `${node} leads term ${term}`],
    ];
  }

  private leadershipOf(term: number): Leadership {
    const leadership = this.leaderships.get(term) ?? { stored: new Map<NodeId, CitedIndex>() };
    this.leaderships.set(term, leadership);
    return leadership;
  }
}
