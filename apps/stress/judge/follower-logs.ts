// The least and the most that each node can have in its log, and whether its replies agree with that. The most is what has reached
// it. The least is what it has acknowledged.

import type { NodeId } from '../../../lib/node/contract.ts';
import type { ReceivedRequest, ReplyMatcher } from './reply-matcher.ts';
import type { LeaderLogChecker } from './leader-logs.ts';
import type {
  ParsedAppendEntries,
  IndexAndTerm,
  ParsedReply,
  ParsedRequestVote,
  RecordedMessage,
} from './message.ts';
import { lastCoveredIndex, hasMessageKind, findLastCarriedEntry, leaderTermOf } from './message.ts';
import type { LogNumbering } from './numbering.ts';
import type { EvidenceItem, Proof } from './checks.ts';
import { stressChecks } from './checks.ts';

/** An entry that a node must have, and so all before it. */
interface Held extends IndexAndTerm {
  /** In which it said so. */
  readonly saidIn: number;
  /** A request and its acknowledgment, or only its own request as a leader. */
  readonly request: RecordedMessage;
  readonly reply?: RecordedMessage;
  /** The first requests that may have been handled later, and may end before it. That is how most programs lose entries. */
  readonly late?: readonly RecordedMessage[];
}

/** The most that some requests can have put into a log. */
class UpperBound {
  /** The last index, by the term of the entries. */
  readonly ofTerm = new Map<number, number>();
  /** The last index, by the term of the leader. */
  readonly fromLeader = new Map<number, number>();
  snapshotIndex = -Infinity;
  /** Up to this term, it has got entries that we cannot read. */
  hiddenTerm = -Infinity;
  /** It may have replaced the entries up to here with a snapshot of its own. */
  commitIndex = -Infinity;

  add({ parsed: says }: RecordedMessage): this {
    const { term = 0 } = says;
    if (says.kind === 'InstallSnapshot') {
      this.snapshotIndex = Math.max(this.snapshotIndex, says.index);
      this.commitIndex = Math.max(this.commitIndex, says.index);
      raise(this.fromLeader, term, says.index);
    } else if (says.kind === 'AppendEntries' && says.termRanges) {
      const end = (says.prev?.index ?? -Infinity) + says.count;
      for (const [place, part] of says.termRanges.entries()) {
        raise(this.ofTerm, part.term, (says.termRanges[place + 1]?.from ?? end + 1) - 1);
      }
      raise(this.fromLeader, term, end);
      this.commitIndex = Math.max(this.commitIndex, says.leaderCommit ?? -Infinity);
    } else if (mayHideEntries(says)) {
      this.hiddenTerm = Math.max(this.hiddenTerm, term);
      this.commitIndex = Infinity;
      raise(this.fromLeader, term, Infinity);
    }
    if (says.kind === 'Unknown') this.commitIndex = Math.max(this.commitIndex, ...says.indexes);
    return this;
  }

  mayHave({ index, term }: IndexAndTerm): boolean {
    const last = Math.max(this.ofTerm.get(term) ?? -Infinity, this.snapshotIndex);
    return index <= last || term <= this.hiddenTerm;
  }
}

/** True for a message that may carry entries or a snapshot in a form that we cannot read. */
export const mayHideEntries = (says: RecordedMessage['parsed']): boolean =>
  says.kind === 'AppendEntries'
    ? says.termRanges === undefined
    : 'mayHoldEntries' in says && says.mayHoldEntries && says.term !== undefined;

function raise(highest: Map<number, number>, key: number, value: number): void {
  if (value > (highest.get(key) ?? -Infinity)) highest.set(key, value);
}

interface Log {
  /** From requests that it has not refused. */
  readonly most: UpperBound;
  /** From those that it has refused, although it may have had the previous entry. */
  readonly refused: UpperBound;
  /** Those that it has led, or may have. */
  readonly ledTerms: Set<number>;
  held?: Held | undefined;
  /** It has accepted a heartbeat that did not fit its log. That does no harm in a program that commits nothing because of it. */
  suspicion?: Proof;
  /** The highest term of a leader that it has heard from. */
  heardTerm: number;
}

const sayEnd = ({ index, term }: IndexAndTerm) => `entry ${index} of term ${term}`;

export class FollowerLogChecker {
  private readonly logs = new Map<NodeId, Log>();
  private readonly numbering: LogNumbering;
  private readonly leaders: LeaderLogChecker;
  private readonly exchanges: ReplyMatcher;
  /** Some programs answer every heartbeat with false. */
  private acceptsHeartbeats = false;

  constructor(numbering: LogNumbering, leaders: LeaderLogChecker, exchanges: ReplyMatcher) {
    this.numbering = numbering;
    this.leaders = leaders;
    this.exchanges = exchanges;
  }

  heardTerm(node: NodeId): number {
    return this.of(node).heardTerm;
  }

  /** Up to where a node may by now store the log of the leader of a term. */
  mayStore(node: NodeId, term: number): number {
    return Math.max(...this.allOf(node).map(({ fromLeader }) => fromLeader.get(term) ?? -Infinity));
  }

  /** The likely cause, if a client gets a wrong answer. */
  suspicionOf(node: NodeId): Proof | undefined {
    return this.of(node).suspicion;
  }

  /** Takes note of a message that its receiver may have accepted. */
  mayHaveAccepted(sent: RecordedMessage): void {
    this.of(sent.to).most.add(sent);
  }

  send(sent: RecordedMessage): Proof | undefined {
    const log = this.of(sent.from);
    const led = leaderTermOf(sent);
    if (led !== undefined) log.ledTerms.add(led);
    if (hasMessageKind(sent, 'RequestVote')) {
      // It may win, take a command, and crash before it has sent anything as a leader.
      log.ledTerms.add(sent.parsed.term);
      return this.judgeCandidate(sent, log.held);
    }
    const last = hasMessageKind(sent, 'AppendEntries') && findLastCarriedEntry(sent.parsed);
    if (last && led !== undefined) {
      this.hold(log, { index: last.index, term: last.term, saidIn: led, request: sent });
    }
    return undefined;
  }

  deliver(sent: RecordedMessage): void {
    const term = mayHideEntries(sent.parsed) ? sent.parsed.term : leaderTermOf(sent);
    if (term === undefined) return;
    const log = this.of(sent.to);
    log.heardTerm = Math.max(log.heardTerm, term);
    noteIfLate(log, sent);
    if (!log.held || term <= log.held.saidIn) return;
    // A later leader may replace any entry that it does not have itself.
    const tip = this.leaders.lastShownEntry(term);
    const mayBeReplaced = !tip || this.leaders.termAt(tip, log.held.index) !== log.held.term;
    if (mayBeReplaced) log.held = undefined;
  }

  answer(asked: ReceivedRequest, reply: RecordedMessage<ParsedReply>): Proof | undefined {
    const { request } = asked;
    const log = this.of(reply.from);
    if (hasMessageKind(request, 'RequestVote')) {
      return reply.parsed.voteGranted ? this.judgeVote(request, reply, log.held) : undefined;
    }
    if (
      !hasMessageKind(request, 'AppendEntries') ||
      reply.parsed.success === undefined ||
      mayHideEntries(request.parsed)
    ) {
      return void log.most.add(request);
    }
    if (reply.parsed.success) return this.accept(request, reply, log);
    // A follower may store entries and still say no, as when its term changes before it replies. It can't if they don't fit its log.
    const mayHaveStored = request.parsed.prev && this.mayHave(reply.from, request.parsed.prev);
    if (mayHaveStored) log.refused.add(request);
    return this.judgeRefusal(request, asked.line, reply, log);
  }

  kill(node: NodeId): void {
    const log = this.of(node);
    // A leader may send entries before it has written them (thesis §10.2.1).
    const mayBeUnwritten = !log.held?.reply;
    if (mayBeUnwritten) log.held = undefined;
  }

  private accept(
    request: RecordedMessage<ParsedAppendEntries>,
    reply: RecordedMessage<ParsedReply>,
    log: Log,
  ): Proof | undefined {
    const node = reply.from;
    const { prev, term } = request.parsed;
    const last = findLastCarriedEntry(request.parsed);
    if (!last) this.acceptsHeartbeats = true;
    // A follower may take only a part of a request, and say how much.
    const isWhole = !reply.parsed.indexes.some(
      (index) => index >= (prev?.index ?? 0) && index < (last?.index ?? 0),
    );
    if (prev && isWhole && !this.mayHave(node, prev)) {
      const [what, them] = last
        ? ['entries that follow', 'them']
        : ['a heartbeat that follows', 'it'];
      const proof: Proof = {
        rule: stressChecks.previousEntry,
        indexes: [prev.index],
        says: `${node} accepted ${what} ${sayEnd(prev)}, although it has never received that entry.`,
        exhibits: [
          ...(log.held ? exhibitsOf(log.held) : []),
          [request, `this belongs after ${sayEnd(prev)}`],
          [reply, `${node} accepts ${them}`],
        ],
      };
      if (last) return proof;
      if ((request.parsed.leaderCommit ?? 0) > log.most.commitIndex) log.suspicion = proof;
    }
    // It may also say yes to a request that begins in its snapshot, and store none of it.
    const mayBeSkipped = prev !== undefined && prev.index < log.most.commitIndex;
    if (last && isWhole && !mayBeSkipped) {
      this.hold(log, { index: last.index, term: last.term, saidIn: term, request, reply });
    }
    for (const { request: open } of this.exchanges.openAt(node)) noteIfLate(log, open);
    log.most.add(request);
    return undefined;
  }

  private hold(log: Log, held: Held): void {
    const { held: known } = log;
    // A thread may send its acknowledgment after a later leader has replaced the entry.
    const isOutdated = held.saidIn < log.heardTerm;
    // Programs disagree on whether a dummy or a first configuration counts as an entry.
    const isGiven = held.index <= this.numbering.lastInitialIndex;
    if (isOutdated || isGiven) return;
    const isNewer = !known || held.saidIn > known.saidIn || held.index > known.index;
    if (isNewer && held.saidIn >= (known?.saidIn ?? 0)) log.held = held;
  }

  private judgeRefusal(
    request: RecordedMessage<ParsedAppendEntries>,
    deliveredAt: number,
    reply: RecordedMessage<ParsedReply>,
    { held, heardTerm }: Log,
  ): Proof | undefined {
    const node = reply.from;
    const { prev, term, count } = request.parsed;
    if (!prev || !held?.reply) return undefined;
    // A refusal shows that the entry is gone only if it can have no other reason.
    const otherReasons = {
      // A thread may have refused the request before the entry came.
      cameBeforeEntry: deliveredAt < held.reply.line,
      // The request is refused for its term.
      isInOtherTerm: reply.parsed.term !== term,
      // The same, in a program whose replies only repeat the term of the request.
      knowsLaterLeader: heardTerm !== term,
      // Some programs answer every heartbeat with false.
      refusesHeartbeats: count === 0 && !this.acceptsHeartbeats,
      // The request asks about another entry. Some programs refuse all that does not begin at the end of their log.
      isAtOtherIndex: prev.index !== held.index,
      // For the same programs: the log may have grown since the acknowledgment.
      mayHaveGrown: this.mayStore(node, term) > held.index,
      // A follower can't compare an entry that it has replaced with a snapshot.
      mayBeCompacted: this.allOf(node).some(({ commitIndex }) => prev.index <= commitIndex),
      // The refusal is right if prevLogTerm is wrong, as in a heartbeat that leaves it at zero.
      asksForOtherTerm: prev.term !== held.term,
    };
    if (Object.values(otherReasons).includes(true)) return undefined;
    return {
      rule: stressChecks.entriesAreKept,
      indexes: [held.index],
      says: `${node} acknowledged ${sayEnd(held)}, and later no longer had it, although no leader had replaced it.`,
      exhibits: [
        ...exhibitsOf(held),
        ...lateIn(held, request),
        [request, `${request.from} goes on after entry ${prev.index}`],
        [reply, `${node} refuses in the same term, so it lacks that entry`],
      ],
      promiser: node,
    };
  }

  private judgeVote(
    request: RecordedMessage<ParsedRequestVote>,
    reply: RecordedMessage,
    held?: Held,
  ): Proof | undefined {
    const { last } = request.parsed;
    if (!held || !last || !this.isBehind(request, held)) return undefined;
    return {
      rule: stressChecks.upToDate,
      indexes: [held.index],
      says: `${reply.from} had ${sayEnd(held)}, but voted for ${request.from}, whose log ended with ${sayEnd(last)}.`,
      exhibits: [
        ...exhibitsOf(held),
        [request, `the log of ${request.from} is less up-to-date`],
        [reply, `${reply.from} votes for it`],
      ],
      promiser: reply.from,
    };
  }

  private judgeCandidate(
    request: RecordedMessage<ParsedRequestVote>,
    held?: Held,
  ): Proof | undefined {
    const { from: node, parsed: says } = request;
    if (!held || !says.last || !this.isBehind(request, held)) return undefined;
    // What it has only sent as a leader, it has promised to nobody.
    const isUnacknowledged = !held.reply;
    // A thread may read the log late, while the winner's entries are being written to it.
    const hasHeardWinner = this.heardTerm(node) >= says.term;
    if (isUnacknowledged || hasHeardWinner) return undefined;
    return {
      rule: stressChecks.entriesAreKept,
      indexes: [held.index],
      says: `${node} acknowledged ${sayEnd(held)}, and later asked for votes with a log that ended with ${sayEnd(says.last)}.`,
      exhibits: [
        ...exhibitsOf(held),
        ...lateIn(held),
        [request, `${node} no longer has that entry, although no leader has replaced it`],
      ],
      promiser: node,
    };
  }

  /** True if a candidate's log is less up-to-date than one that held an entry in an earlier term (§5.4.1). */
  private isBehind(
    { parsed: { last, term } }: RecordedMessage<ParsedRequestVote>,
    held: Held,
  ): boolean {
    // The vote may have been decided before the entry came.
    const mayPrecedeEntry = term <= held.saidIn;
    if (!last || mayPrecedeEntry) return false;
    const { high } = this.numbering.estimateLogEnd(last);
    return last.term < held.term || (last.term === held.term && high < held.index);
  }

  private mayHave(node: NodeId, entry: IndexAndTerm): boolean {
    const { refused, ledTerms } = this.of(node);
    // No message brings a node the entries that it began with, or those that it made as a leader.
    const isInitial = entry.index <= this.numbering.lastInitialIndex || entry.term <= 0;
    const isItsOwn = ledTerms.has(entry.term);
    if (isInitial || isItsOwn) return true;
    // A request that begins at this entry or later cannot have brought it.
    const mayBring = ({ parsed: says }: RecordedMessage) =>
      says.kind !== 'AppendEntries' ||
      !says.termRanges ||
      (says.prev?.index ?? -Infinity) < entry.index;
    return [refused, ...this.allOf(node, mayBring)].some((most) => most.mayHave(entry));
  }

  /** What a node may have got from the requests that it has answered, and from those that it has not. */
  private allOf(
    node: NodeId,
    counts: (request: RecordedMessage) => boolean = () => true,
  ): UpperBound[] {
    const open = this.exchanges.openAt(node).filter(({ request }) => counts(request));
    const { most } = this.of(node);
    if (open.length === 0) return [most];
    return [most, open.reduce((sum, { request }) => sum.add(request), new UpperBound())];
  }

  private of(node: NodeId): Log {
    const log = this.logs.get(node) ?? {
      most: new UpperBound(),
      refused: new UpperBound(),
      ledTerms: new Set<number>(),
      heardTerm: -Infinity,
    };
    this.logs.set(node, log);
    return log;
  }
}

const exhibitsOf = (held: Held): EvidenceItem[] =>
  held.reply
    ? [
        [held.request, `${held.request.from} sends ${sayEnd(held)}`],
        [held.reply, `${held.reply.from} acknowledges it`],
      ]
    : [[held.request, `${held.request.from} has ${sayEnd(held)}`]];

/** With more suspects than this, a proof names none: to pick some would be a guess. */
const maxLate = 2;

function noteIfLate(log: Log, sent: RecordedMessage): void {
  const { held } = log;
  if (!held || (sent.parsed.term ?? -Infinity) < held.saidIn) return;
  const { late = [] } = held;
  const mayEndBefore = mayHideEntries(sent.parsed) || lastCoveredIndex(sent) < held.index;
  // One more may be the request that is refused in the proof, and another shows that there are too many.
  if (mayEndBefore && !late.includes(sent) && late.length < maxLate + 2) {
    log.held = { ...held, late: [...late, sent] };
  }
}

function lateIn({ late = [] }: Held, refused?: RecordedMessage): EvidenceItem[] {
  const suspects = late.filter((sent) => sent !== refused);
  if (suspects.length > maxLate || suspects.some(({ parsed: says }) => mayHideEntries(says))) {
    return [];
  }
  return suspects.map((sent) => [
    sent,
    'this is overtaken by later entries, and must not delete them',
  ]);
}
