// Every AppendEntries *shows* a piece of its leader's log: the previous entry, and the entries that
// it carries. This file pieces those together, and checks that no leader contradicts itself (Leader
// Append-Only) or another leader (Log Matching). A check returns a *proof*, the messages that show
// the bug. Other checkers ask it what the leaders' logs hold.

import type { ElectionChecker } from './elections.ts';
import type { ParsedAppendEntries, IndexAndTerm, RecordedMessage } from './message.ts';
import type { LogNumbering } from './numbering.ts';
import type { EvidenceItem, Proof } from './checks.ts';
import { stressChecks } from './checks.ts';

/** An entry, and a message that shows it. */
export interface SentEntry extends IndexAndTerm {
  readonly sent: RecordedMessage<ParsedAppendEntries>;
}

/** The first and the last entry of one term that a leader has shown. */
interface Span {
  low: SentEntry;
  high: SentEntry;
}

/** Where the entries of a term begin. By Log Matching, that is the same in every log. */
interface TermStart {
  /** The lowest entry of the term that has been shown, which need not be its first. */
  lowest: SentEntry;
  /** The entry before the first one, if a message has shown both. */
  before?: SentEntry;
}

/** The commands of this many entries are remembered. */
const maxCommands = 20_000;

const describeEntry = ({ index, term }: IndexAndTerm) =>
  `an entry of term ${term} at index ${index}`;

const citeEntry = (entry: SentEntry): EvidenceItem => [
  entry.sent,
  `${entry.sent.from} has ${describeEntry(entry)}`,
];

const describeLeader = ({ from, parsed }: RecordedMessage) =>
  `${from}, the leader of term ${parsed.term},`;

/**
 * Two messages of one leader that contradict each other show that it has changed its log. Any other
 * contradiction breaks Log Matching.
 */
const chooseBrokenCheck = (a: RecordedMessage, b: RecordedMessage) =>
  a !== b && a.parsed.term === b.parsed.term ? stressChecks.appendOnly : stressChecks.logMatching;

export class LeaderLogChecker {
  private readonly numbering: LogNumbering;
  private readonly elections: ElectionChecker;
  /** By the term of the leader, and by the term of the entries. */
  private readonly spans = new Map<number, Map<number, Span>>();
  /** By the term of the leader. */
  private readonly lastShownEntries = new Map<number, SentEntry>();
  /** By the term of the entries. */
  private readonly termStarts = new Map<number, TermStart>();
  /** By index and term. To bound the memory, a full map replaces `olderCommands`. */
  private commands = new Map<string, readonly [command: string, sent: RecordedMessage]>();
  private olderCommands = this.commands;

  constructor(numbering: LogNumbering, elections: ElectionChecker) {
    this.numbering = numbering;
    this.elections = elections;
  }

  /** The last entry that the leader of a term has shown. */
  lastShownEntry(term: number): SentEntry | undefined {
    return this.lastShownEntries.get(term);
  }

  /** The entry after which the leader of a term has added its own. */
  entryBeforeTerm(term: number): SentEntry | undefined {
    return this.termStarts.get(term)?.before;
  }

  /** A lower bound on the leader's last index at its election, or -Infinity if none is known. */
  countInheritedEntries(term: number): number {
    const leader = this.elections.leaders.get(term)?.from;
    const request = leader === undefined ? undefined : this.elections.requestOf(leader, term);
    const claimed = request?.parsed.last;

    // Both its RequestVote and the older entries that it has sent give a lower bound.
    let index = -Infinity;
    if (claimed && claimed.term < term) index = this.numbering.estimateLogEnd(claimed).low;
    for (const { high } of this.spans.get(term)?.values() ?? []) {
      if (high.term < term) index = Math.max(index, high.index);
    }
    return index;
  }

  /**
   * Returns the term at `index` in any log that has the entry `last`, or undefined if unknown. By
   * Log Matching, that entry determines all before it, so we can walk back from term to term.
   */
  termAt(last: IndexAndTerm, index: number): number | undefined {
    if (index > last.index) return undefined;
    if (index === last.index) return last.term;

    let termStart = this.termStarts.get(last.term);
    while (termStart) {
      if (index >= termStart.lowest.index) return termStart.lowest.term;
      termStart = termStart.before && this.termStarts.get(termStart.before.term);
    }
    return undefined;
  }

  send(sent: RecordedMessage<ParsedAppendEntries>): Proof | undefined {
    const { prev, termRanges, count } = sent.parsed;
    // A heartbeat shows nothing here, because many programs do not fill in its fields.
    const isHeartbeat = count === 0;
    if (!prev || !termRanges || isHeartbeat) return undefined;

    let before: SentEntry = { index: prev.index, term: prev.term, sent };
    const previousEntryProof = this.recordRange(before, before);
    if (previousEntryProof) return previousEntryProof;

    for (const [position, { from, term }] of termRanges.entries()) {
      const nextRange = termRanges[position + 1];
      const end = nextRange ? nextRange.from - 1 : prev.index + count;
      const low = { index: from, term, sent };
      const high = { index: end, term, sent };

      let proof = this.recordRange(low, high);
      const startsTerm = term !== before.term;
      if (!proof && startsTerm) proof = this.recordTermStart(low, before);
      if (proof) return proof;
      before = high;
    }
    return this.compareCommands(sent);
  }

  /** Records and checks that a leader has the entries from `low` to `high`, all of one term. */
  private recordRange(low: SentEntry, high: SentEntry): Proof | undefined {
    const { sent, term } = high;
    const leaderTerm = sent.parsed.term;
    // The term of a dummy, or of an entry that a program no longer has, may be any placeholder.
    const isPlaceholder = high.index <= this.numbering.lastInitialIndex || term <= 0;
    if (isPlaceholder) return undefined;
    if (term > leaderTerm) {
      return {
        rule: stressChecks.onlyLeaders,
        indexes: [high.index],
        says: `${sent.from} still acted as the leader of term ${leaderTerm} when its log had an entry of term ${term}.`,
        exhibits: [citeEntry(high)],
      };
    }

    const spans = this.spans.get(leaderTerm) ?? new Map<number, Span>();
    const span = spans.get(term) ?? { low, high };
    this.spans.set(leaderTerm, spans.set(term, span));
    if (low.index < span.low.index) span.low = low;
    if (high.index > span.high.index) span.high = high;
    if (high.index > (this.lastShownEntries.get(leaderTerm)?.index ?? -Infinity)) {
      this.lastShownEntries.set(leaderTerm, high);
    }

    // Terms never decrease along a log, so an older term's entries must all come first.
    for (const [otherTerm, other] of spans) {
      if (otherTerm === term) continue;
      const [older, newer] = otherTerm < term ? [other.high, low] : [high, other.low];
      if (older.index < newer.index) continue;

      // The proof names the entry of the current message second.
      const [first, second] = older.sent === sent ? [newer, older] : [older, newer];
      return {
        rule: chooseBrokenCheck(first.sent, second.sent),
        indexes: [first.index, second.index],
        says: `${describeLeader(sent)} sent ${describeEntry(first)} and ${describeEntry(second)}, which can't both be in the same log.`,
        exhibits: [first, second].map(citeEntry),
      };
    }

    const termStart = this.termStarts.get(term) ?? { lowest: low };
    this.termStarts.set(term, termStart);
    if (low.index < termStart.lowest.index) termStart.lowest = low;
    return termStart.before && judgeNotBeforeStart(low, termStart.before);
  }

  /** Records and checks the first entry of a term, together with the entry before it. */
  private recordTermStart(first: SentEntry, before: SentEntry): Proof | undefined {
    // `recordRange` has created this, unless the entries are placeholders.
    const termStart = this.termStarts.get(first.term);
    if (!termStart || first.index <= this.numbering.lastInitialIndex) return undefined;
    // A falling term is no start of a term, and would let `termAt` walk in a circle.
    if (before.term > first.term) return undefined;

    termStart.before ??= before;
    const known = termStart.before;
    // What stands for "no entry" may differ from message to message.
    const isNoEntry = known.index <= this.numbering.lastInitialIndex;
    if (known.index === before.index && known.term !== before.term && !isNoEntry) {
      return {
        rule: chooseBrokenCheck(known.sent, before.sent),
        indexes: [before.index, first.index],
        says: `Two logs both have ${describeEntry(first)}, but the previous entry has term ${known.term} in one log and term ${before.term} in the other.`,
        exhibits: [known, before].map(citeEntry),
      };
    }
    return judgeNotBeforeStart(termStart.lowest, before);
  }

  /** Checks that a new leader has kept the log with which it was elected. */
  judgeElected(term: number): Proof | undefined {
    const before = this.entryBeforeTerm(term);
    // We need the term's own leader to have shown where its entries begin.
    if (!before || before.sent.parsed.term !== term) return undefined;

    const request = this.elections.requestOf(before.sent.from, term);
    const claimed = request?.parsed.last;
    if (!request || !claimed) return undefined;
    const claimsInheritedEntry =
      claimed.term < term && claimed.index > this.numbering.lastInitialIndex;
    if (!claimsInheritedEntry) return undefined;

    // This is also the chance to learn how the program numbers lastLogIndex.
    this.numbering.compare(claimed, before);
    if (before.index >= this.numbering.estimateLogEnd(claimed).low) return undefined;
    return {
      rule: stressChecks.appendOnly,
      indexes: [before.index + 1],
      says: `${describeLeader(before.sent)} was elected with a log that ended at index ${claimed.index}, but then wrote a new entry over the one at index ${before.index + 1}.`,
      exhibits: [
        [request, `the log of ${request.from} ends at index ${claimed.index}`],
        citeEntry({ ...before, index: before.index + 1, term }),
      ],
    };
  }

  private compareCommands(sent: RecordedMessage<ParsedAppendEntries>): Proof | undefined {
    const { commands, termRanges } = sent.parsed;
    for (const [index, command] of commands) {
      const term = termRanges?.findLast(({ from }) => from <= index)?.term ?? 0;
      const key = `${index} ${term}`;
      const remembered = this.commands.get(key) ?? this.olderCommands.get(key);
      if (!remembered) {
        this.commands.set(key, [command, sent]);
        continue;
      }

      const [known, first] = remembered;
      if (known === command) continue;
      return {
        rule: chooseBrokenCheck(first, sent),
        indexes: [index],
        says: `The entry of term ${term} at index ${index} was "${known}" in one message, and "${command}" in a later one.`,
        exhibits: [
          [first, `in the log of ${first.from}, entry ${index} is "${known}"`],
          [sent, `in the log of ${sent.from}, entry ${index} is "${command}"`],
        ],
      };
    }

    if (this.commands.size > maxCommands / 2) {
      this.olderCommands = this.commands;
      this.commands = new Map();
    }
    return undefined;
  }
}

/** Checks that `entry` comes after `before`, the entry that precedes the first of its term. */
function judgeNotBeforeStart(entry: SentEntry, before: SentEntry): Proof | undefined {
  if (entry.index > before.index) return undefined;
  const begins = `the entries of term ${entry.term} begin at index ${before.index + 1}`;
  return {
    rule: chooseBrokenCheck(entry.sent, before.sent),
    indexes: [entry.index, before.index + 1],
    says: `In the log of ${before.sent.from}, ${begins}, but ${entry.sent.from} sent an entry of that term at index ${entry.index}.`,
    exhibits: [[before.sent, begins], citeEntry(entry)],
  };
}
