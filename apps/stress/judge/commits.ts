// Checks what leaders call committed: against the most that they can know of their followers, and against the logs of later leaders.

import type { NodeId } from '../../../lib/node/contract.ts';
import type { ElectionChecker } from './elections.ts';
import type { LeaderLogChecker } from './leader-logs.ts';
import type { ParsedAppendEntries, RecordedMessage } from './message.ts';
import type { LogNumbering } from './numbering.ts';
import type { EvidenceItem, Proof } from './checks.ts';
import { stressChecks } from './checks.ts';

/** Up to where a node may have stored the log of the leader of a term when it sent a message to that leader. */
export interface StoredPrefix {
  readonly term: number;
  readonly upTo: number;
}

interface Commit {
  readonly index: number;
  readonly sent: RecordedMessage;
}

interface Reign {
  /** The most that it can know of each follower, and the message that first told it. */
  readonly stored: Map<NodeId, Commit>;
  commit?: Commit;
}

export class CommitChecker {
  private readonly reigns = new Map<number, Reign>();
  private readonly size: number;
  private readonly numbering: LogNumbering;
  private readonly elections: ElectionChecker;
  private readonly logs: LeaderLogChecker;
  /** The terms whose leaders have shown where their own entries begin. */
  private readonly begun = new Set<number>();
  private latestTerm = 0;
  private readonly idleAt = new Map<NodeId, number>();

  constructor(
    size: number,
    numbering: LogNumbering,
    elections: ElectionChecker,
    logs: LeaderLogChecker,
  ) {
    this.size = size;
    this.numbering = numbering;
    this.elections = elections;
    this.logs = logs;
  }

  /** Any message of a follower counts, so it does not matter how a program words its acknowledgments. */
  deliver(sent: RecordedMessage, { term, upTo }: StoredPrefix): void {
    const { stored } = this.of(term);
    const known = stored.get(sent.from);
    // An acknowledgment is the better exhibit.
    const isClearer =
      upTo === known?.index && sent.parsed.kind === 'Reply' && known.sent.parsed.kind !== 'Reply';
    if (isClearer || upTo > (known?.index ?? -Infinity)) {
      stored.set(sent.from, { index: upTo, sent });
    }
  }

  /** `isDeposed` if the sender has heard from a later leader. Then its commitIndex may be that leader's. */
  send(sent: RecordedMessage<ParsedAppendEntries>, isDeposed: boolean): Proof | undefined {
    const { term, leaderCommit } = sent.parsed;
    const isNew = !this.reigns.has(term);
    const reign = this.of(term);
    const begins = !this.begun.has(term) && this.logs.entryBeforeTerm(term) !== undefined;
    if (begins) this.begun.add(term);
    this.latestTerm = Math.max(this.latestTerm, term);
    const proof =
      (isNew || begins ? this.judgeLeader(term) : undefined) ??
      (begins ? this.logs.judgeElected(term) : undefined);
    if (proof || leaderCommit === undefined || isDeposed) return proof;
    this.noteIfIdle(sent);
    const index = this.numbering.toCommittedIndex(leaderCommit);
    if (index <= Math.max(reign.commit?.index ?? -Infinity, this.numbering.lastInitialIndex)) {
      return undefined;
    }
    reign.commit = { index, sent };
    const isLatest = term === this.latestTerm;
    return (
      this.judgeCommit(term, reign.commit) ??
      (isLatest ? undefined : this.judgeLaterLeaders(term, reign.commit))
    );
  }

  /** A leader that repeats a heartbeat, with all that it has on a majority, has committed all that it will. */
  private noteIfIdle({
    to,
    parsed: { term, prev, count, leaderCommit },
  }: RecordedMessage<ParsedAppendEntries>): void {
    if (this.numbering.isCommitAnIndex || leaderCommit === undefined) return;
    const isAtEnd =
      prev?.index === leaderCommit && this.logs.lastShownEntry(term)?.index === leaderCommit;
    if (count > 0 || !isAtEnd || !this.mayCommit(term, leaderCommit)) return;
    if (this.idleAt.get(to) === leaderCommit) this.numbering.isCommitAnIndex = true;
    this.idleAt.set(to, leaderCommit);
  }

  private judgeCommit(term: number, { index, sent }: Commit): Proof | undefined {
    if (this.mayCommit(term, index)) return undefined;
    // It may have learned that from an earlier leader, or have been that leader.
    const isOwn = index > (this.logs.entryBeforeTerm(term)?.index ?? Infinity);
    // The latest terms are the likeliest.
    const earlier = isOwn ? [] : [...this.reigns.keys()].reverse();
    const mayBeInherited = earlier.some((each) => each < term && this.mayCommit(each, index));
    if (mayBeInherited) return undefined;
    const node = sent.from;
    const stored = [...this.of(term).stored];
    const exhibits: EvidenceItem[] = [
      ...stored.map(([from, known]): EvidenceItem => [
        known.sent,
        `${from} has the leader's entries at most up to ${known.index}`,
      ]),
      [sent, `${node} calls entry ${index} committed`],
    ];
    const count = 1 + stored.filter(([, known]) => known.index >= index).length;
    // A leader can be deposed before it sends what it has committed, and only show that when it leads again.
    const tip = this.logs.lastShownEntry(term);
    const entryTerm = (tip && this.logs.termAt(tip, index)) ?? 0;
    const led = earlier.find(
      (each) => each >= entryTerm && each < term && this.elections.leaders.get(each)?.from === node,
    );
    const orEarlier =
      led === undefined
        ? ''
        : ` It also led term ${led}, and may already have committed the entry too early in that term.`;
    if (count > this.size / 2) {
      return {
        rule: stressChecks.commitOwnTerm,
        indexes: [index],
        says: `${node}, the leader of term ${term}, committed entry ${index}, which is of an earlier term, before a majority had an entry of term ${term}.${orEarlier}`,
        exhibits,
      };
    }
    return {
      rule: stressChecks.commitMajority,
      indexes: [index],
      says: `${node}, the leader of term ${term}, committed entry ${index} when it knew of only ${count} of ${this.size} nodes that had it, itself included.${orEarlier}`,
      exhibits,
    };
  }

  private mayCommit(term: number, index: number): boolean {
    const stored = [...this.of(term).stored.values()].map((known) => known.index);
    stored.sort((a, b) => (a === b ? 0 : b - a));
    // An entry that every node stores is committed, whatever its term (§5.4.2).
    const isOnAll = (stored[this.size - 2] ?? -Infinity) >= index;
    if (isOnAll) return true;
    const onMajority = stored[Math.floor(this.size / 2) - 1] ?? -Infinity;
    return onMajority >= index && onMajority > this.logs.countInheritedEntries(term);
  }

  /** Checks Leader Completeness. A log that has the last committed entry has all before it. */
  private judgeLeader(term: number): Proof | undefined {
    let last: readonly [term: number, commit: Commit] | undefined;
    for (const [earlier, { commit }] of this.reigns) {
      if (commit && earlier < term && commit.index > (last?.[1].index ?? -Infinity)) {
        last = [earlier, commit];
      }
    }
    return last && this.lack(term, ...last);
  }

  /** A leader may commit something after a later one has been elected. */
  private judgeLaterLeaders(term: number, commit: Commit): Proof | undefined {
    const later = [...this.reigns.keys()].filter((each) => each > term);
    return later.map((each) => this.lack(each, term, commit)).find((proof) => proof);
  }

  private lack(term: number, earlier: number, { index, sent }: Commit): Proof | undefined {
    const leads = this.elections.leaders.get(term);
    const tip = this.logs.lastShownEntry(earlier);
    const committedTerm = tip && this.logs.termAt(tip, index);
    if (!leads || committedTerm === undefined) return undefined;
    const node = leads.from;
    const before = this.logs.entryBeforeTerm(term);
    const request = this.elections.requestOf(node, term);
    const claimed = request?.parsed.last && this.numbering.estimateLogEnd(request.parsed.last);
    let shows: EvidenceItem[];
    if (before) {
      const found = this.logs.termAt(before, index);
      if (before.index >= index && (found ?? committedTerm) === committedTerm) return undefined;
      shows = [
        [
          before.sent,
          `the entries of term ${term} follow entry ${before.index} of term ${before.term}`,
        ],
      ];
    } else if (request && claimed && (claimed.high < index || claimed.term < committedTerm)) {
      shows = [
        [request, `the log of ${node} lacks it`],
        [leads, `${node} leads term ${term}`],
      ];
    } else return undefined;
    return {
      rule: stressChecks.completeness,
      indexes: [index],
      says: `Entry ${index} of term ${committedTerm} was committed in term ${earlier}, but ${node} led term ${term} without it.`,
      exhibits: [[sent, `${sent.from} calls entry ${index} committed`], ...shows],
    };
  }

  private of(term: number): Reign {
    const reign = this.reigns.get(term) ?? { stored: new Map<NodeId, Commit>() };
    this.reigns.set(term, reign);
    return reign;
  }
}
