// What leaders show of their logs. No leader may contradict itself (Leader Append-Only) or another one (Log Matching).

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

/** Where the entries of a term are, in every log that has them. */
interface Origin {
  lowest: SentEntry;
  /** The entry before the first one, if a message has shown both. */
  before?: SentEntry;
}

/** The commands of this many entries are remembered. */
const maxCommands = 20_000;

const sayEntry = ({ index, term }: IndexAndTerm) => `an entry of term ${term} at index ${index}`;

const exhibitOf = (entry: SentEntry): EvidenceItem => [
  entry.sent,
  `${entry.sent.from} has ${sayEntry(entry)}`,
];

const sayLeader = ({ from, parsed: says }: RecordedMessage) =>
  `${from}, the leader of term ${says.term},`;

/** The rule that two contradicting messages break. */
const ruleOf = (a: RecordedMessage, b: RecordedMessage) =>
  a !== b && a.parsed.term === b.parsed.term ? stressChecks.appendOnly : stressChecks.logMatching;

export class LeaderLogChecker {
  private readonly numbering: LogNumbering;
  private readonly elections: ElectionChecker;
  /** By the term of the leader, and by the term of the entries. */
  private readonly spans = new Map<number, Map<number, Span>>();
  private readonly tips = new Map<number, SentEntry>();
  private readonly origins = new Map<number, Origin>();
  private commands = new Map<string, readonly [command: string, sent: RecordedMessage]>();
  private olderCommands = this.commands;

  constructor(numbering: LogNumbering, elections: ElectionChecker) {
    this.numbering = numbering;
    this.elections = elections;
  }

  /** The last entry that the leader of a term has shown. */
  lastShownEntry(term: number): SentEntry | undefined {
    return this.tips.get(term);
  }

  /** The entry after which the leader of a term has added its own. */
  entryBeforeTerm(term: number): SentEntry | undefined {
    return this.origins.get(term)?.before;
  }

  /** The leader of a term had at least this many entries when it was elected. */
  countInheritedEntries(term: number): number {
    const leader = this.elections.leaders.get(term)?.from ?? '';
    const claimed = this.elections.requestOf(leader, term)?.parsed.last;
    let index =
      claimed && claimed.term < term ? this.numbering.estimateLogEnd(claimed).low : -Infinity;
    for (const { high } of this.spans.get(term)?.values() ?? []) {
      if (high.term < term) index = Math.max(index, high.index);
    }
    return index;
  }

  /** The term at an index of any log that has the entry `last`. By Log Matching, that entry stands for all before it. */
  termAt(last: IndexAndTerm, index: number): number | undefined {
    if (index > last.index) return undefined;
    if (index === last.index) return last.term;
    for (let origin = this.origins.get(last.term); origin;) {
      if (index >= origin.lowest.index) return origin.lowest.term;
      origin = origin.before && this.origins.get(origin.before.term);
    }
    return undefined;
  }

  send(sent: RecordedMessage<ParsedAppendEntries>): Proof | undefined {
    const { prev, termRanges: parts, count } = sent.parsed;
    // A heartbeat shows nothing here, because many programs do not fill in its fields.
    const isHeartbeat = count === 0;
    if (!prev || !parts || isHeartbeat) return undefined;
    let before: SentEntry = { index: prev.index, term: prev.term, sent };
    let proof = this.claim(before, before);
    for (const [place, { from, term }] of parts.entries()) {
      const end = (parts[place + 1]?.from ?? prev.index + count + 1) - 1;
      const low = { index: from, term, sent };
      const high = { index: end, term, sent };
      proof ??=
        this.claim(low, high) ?? (term === before.term ? undefined : this.begin(low, before));
      before = high;
    }
    return proof ?? this.compareCommands(sent);
  }

  /** A leader shows that it has the entries from `low` to `high`, all of one term. */
  private claim(low: SentEntry, high: SentEntry): Proof | undefined {
    const { sent, term } = high;
    const led = sent.parsed.term;
    // The term of a dummy, or of an entry that a program no longer has, may be any placeholder.
    const isPlaceholder = high.index <= this.numbering.lastInitialIndex || term <= 0;
    if (isPlaceholder) return undefined;
    if (term > led) {
      return {
        rule: stressChecks.onlyLeaders,
        indexes: [high.index],
        says: `${sent.from} still acted as the leader of term ${led} when its log had an entry of term ${term}.`,
        exhibits: [exhibitOf(high)],
      };
    }
    const spans = this.spans.get(led) ?? new Map<number, Span>();
    const span = spans.get(term) ?? { low, high };
    this.spans.set(led, spans.set(term, span));
    if (low.index < span.low.index) span.low = low;
    if (high.index > span.high.index) span.high = high;
    if (high.index > (this.tips.get(led)?.index ?? -Infinity)) this.tips.set(led, high);
    for (const [of, other] of spans) {
      const [older, newer] = of < term ? [other.high, low] : [high, other.low];
      if (of === term || older.index < newer.index) continue;
      const [first, second] = older.sent === sent ? [newer, older] : [older, newer];
      return {
        rule: ruleOf(first.sent, second.sent),
        indexes: [first.index, second.index],
        says: `${sayLeader(sent)} sent ${sayEntry(first)} and ${sayEntry(second)}, which no one log can hold.`,
        exhibits: [first, second].map(exhibitOf),
      };
    }
    const origin = this.origins.get(term) ?? { lowest: low };
    this.origins.set(term, origin);
    if (low.index < origin.lowest.index) origin.lowest = low;
    return origin.before && tooEarly(low, origin.before);
  }

  /** A leader shows the first entry of a term, and the one before it. */
  private begin(first: SentEntry, before: SentEntry): Proof | undefined {
    const origin = this.origins.get(first.term);
    if (!origin || before.term > first.term || first.index <= this.numbering.lastInitialIndex) {
      return undefined;
    }
    const known = (origin.before ??= before);
    // What stands for "no entry" may differ from message to message.
    const isNoEntry = known.index <= this.numbering.lastInitialIndex;
    if (known.index === before.index && known.term !== before.term && !isNoEntry) {
      return {
        rule: ruleOf(known.sent, before.sent),
        indexes: [before.index, first.index],
        says: `Two logs have ${sayEntry(first)}, but one has term ${known.term} before it, and the other term ${before.term}.`,
        exhibits: [known, before].map(exhibitOf),
      };
    }
    return tooEarly(origin.lowest, before);
  }

  /** Checks that a new leader has kept the log with which it was elected. */
  judgeElected(term: number): Proof | undefined {
    const before = this.entryBeforeTerm(term);
    const request =
      before?.sent.parsed.term === term && this.elections.requestOf(before.sent.from, term);
    const claimed = request && request.parsed.last;
    if (
      !before ||
      !claimed ||
      claimed.term >= term ||
      claimed.index <= this.numbering.lastInitialIndex
    ) {
      return undefined;
    }
    this.numbering.compare(claimed, before);
    if (before.index >= this.numbering.estimateLogEnd(claimed).low) return undefined;
    return {
      rule: stressChecks.appendOnly,
      indexes: [before.index + 1],
      says: `${sayLeader(before.sent)} was elected with a log that ended at index ${claimed.index}, but put an entry of its own at ${before.index + 1}.`,
      exhibits: [
        [request, `the log of ${request.from} ends at ${claimed.index}`],
        exhibitOf({ ...before, index: before.index + 1, term }),
      ],
    };
  }

  private compareCommands(sent: RecordedMessage<ParsedAppendEntries>): Proof | undefined {
    const { commands, termRanges: parts } = sent.parsed;
    for (const [index, command] of commands) {
      const term = parts?.findLast(({ from }) => from <= index)?.term ?? 0;
      const key = `${index} ${term}`;
      const [known, first = sent] = this.commands.get(key) ?? this.olderCommands.get(key) ?? [];
      if (known === undefined) this.commands.set(key, [command, sent]);
      else if (known !== command) {
        return {
          rule: ruleOf(first, sent),
          indexes: [index],
          says: `The entry of term ${term} at index ${index} was "${known}" in one message, and "${command}" in a later one.`,
          exhibits: [
            [first, `in the log of ${first.from}, entry ${index} is "${known}"`],
            [sent, `in the log of ${sent.from}, entry ${index} is "${command}"`],
          ],
        };
      }
    }
    if (this.commands.size > maxCommands / 2) {
      this.olderCommands = this.commands;
      this.commands = new Map();
    }
    return undefined;
  }
}

/** An entry cannot be before the place where its term begins. */
function tooEarly(entry: SentEntry, before: SentEntry): Proof | undefined {
  if (entry.index > before.index) return undefined;
  const begins = `the entries of term ${entry.term} begin at index ${before.index + 1}`;
  return {
    rule: ruleOf(entry.sent, before.sent),
    indexes: [entry.index, before.index + 1],
    says: `In the log of ${before.sent.from}, ${begins}, but ${entry.sent.from} sent one at ${entry.index}.`,
    exhibits: [[before.sent, begins], exhibitOf(entry)],
  };
}
