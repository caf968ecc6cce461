// We can't see a node's log, but messages bound it. It has at most the entries that it began with,
// created as a leader, or received. It has at least those that it has acknowledged, unless a later
// leader has replaced them. This file tracks both bounds, and checks the node's replies, votes, and
// candidacies against them. A check returns a *proof*, the messages that show the bug. A request is
// *open* until its reply is paired with it, or reply-matcher.ts gives up on that.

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

/** An entry that a node must have. By Log Matching, it also has all entries before it. */
interface HeldEntry extends IndexAndTerm {
  /** The term of the request that shows it. */
  readonly leaderTerm: number;
  /** A request that the node acknowledged with `reply`, or one that it sent as a leader. */
  readonly request: RecordedMessage;
  readonly reply?: RecordedMessage;
  /**
   * The first few requests that the node may have handled afterward, and that may end before the
   * entry. Truncating the log for such a request is how most programs lose entries.
   */
  readonly late?: readonly RecordedMessage[];
}

/** The most that a set of requests can have put into a log. */
class UpperBound {
  readonly lastIndexByEntryTerm = new Map<number, number>();
  readonly lastIndexByLeaderTerm = new Map<number, number>();
  snapshotIndex = -Infinity;
  /** The highest term of a message whose entries we can't read. It may have brought any entry. */
  maxUnreadableTerm = -Infinity;
  /** The node may have replaced the entries up to this index with a snapshot of its own. */
  commitIndex = -Infinity;

  add({ parsed }: RecordedMessage): this {
    const { term = 0 } = parsed;
    if (parsed.kind === 'InstallSnapshot') {
      this.snapshotIndex = Math.max(this.snapshotIndex, parsed.index);
      this.commitIndex = Math.max(this.commitIndex, parsed.index);
      raise(this.lastIndexByLeaderTerm, term, parsed.index);
    } else if (parsed.kind === 'AppendEntries' && parsed.termRanges) {
      const end = (parsed.prev?.index ?? -Infinity) + parsed.count;
      for (const [position, range] of parsed.termRanges.entries()) {
        const nextRange = parsed.termRanges[position + 1];
        raise(this.lastIndexByEntryTerm, range.term, nextRange ? nextRange.from - 1 : end);
      }
      raise(this.lastIndexByLeaderTerm, term, end);
      this.commitIndex = Math.max(this.commitIndex, parsed.leaderCommit ?? -Infinity);
    } else if (mayHideEntries(parsed)) {
      this.maxUnreadableTerm = Math.max(this.maxUnreadableTerm, term);
      this.commitIndex = Infinity;
      raise(this.lastIndexByLeaderTerm, term, Infinity);
    }
    if (parsed.kind === 'Unknown') this.commitIndex = Math.max(this.commitIndex, ...parsed.indexes);
    return this;
  }

  mayHave({ index, term }: IndexAndTerm): boolean {
    const last = Math.max(this.lastIndexByEntryTerm.get(term) ?? -Infinity, this.snapshotIndex);
    return index <= last || term <= this.maxUnreadableTerm;
  }
}

/** True for a message that may carry entries or a snapshot in a form that we cannot read. */
export const mayHideEntries = (parsed: RecordedMessage['parsed']): boolean =>
  parsed.kind === 'AppendEntries'
    ? parsed.termRanges === undefined
    : 'mayHoldEntries' in parsed && parsed.mayHoldEntries && parsed.term !== undefined;

function raise(highest: Map<number, number>, key: number, value: number): void {
  if (value > (highest.get(key) ?? -Infinity)) highest.set(key, value);
}

interface LogBounds {
  /** What the node may have from the requests that it has accepted, or may have accepted. */
  readonly accepted: UpperBound;
  /** What it may have from requests that it refused although it may have had the previous entry. */
  readonly refused: UpperBound;
  /** The terms that it has led, or may have led. */
  readonly ledTerms: Set<number>;
  /** The lower bound. */
  held?: HeldEntry | undefined;
  /**
   * Shows that it accepted a heartbeat that did not fit its log. That is only a suspicion, because
   * it does no harm in a program that commits nothing as a result.
   */
  suspicion?: Proof;
  /** The highest term of a leader that it has heard from. */
  heardTerm: number;
}

const describeEntry = ({ index, term }: IndexAndTerm) => `entry ${index} of term ${term}`;

export class FollowerLogChecker {
  private readonly logs = new Map<NodeId, LogBounds>();
  private readonly numbering: LogNumbering;
  private readonly leaders: LeaderLogChecker;
  private readonly replyMatcher: ReplyMatcher;
  /** True once any heartbeat has been accepted. Some programs answer every heartbeat with false. */
  private acceptsHeartbeats = false;

  constructor(numbering: LogNumbering, leaders: LeaderLogChecker, replyMatcher: ReplyMatcher) {
    this.numbering = numbering;
    this.leaders = leaders;
    this.replyMatcher = replyMatcher;
  }

  heardTerm(node: NodeId): number {
    return this.boundsOf(node).heardTerm;
  }

  /** Up to where a node may by now store the log of the leader of a term. */
  mayStore(node: NodeId, term: number): number {
    return Math.max(
      ...this.listUpperBounds(node).map(
        ({ lastIndexByLeaderTerm }) => lastIndexByLeaderTerm.get(term) ?? -Infinity,
      ),
    );
  }

  /** Returns a likely cause to show if a client later gets a wrong answer. */
  suspicionOf(node: NodeId): Proof | undefined {
    return this.boundsOf(node).suspicion;
  }

  /** Takes note of a message that its receiver may have accepted. */
  mayHaveAccepted(sent: RecordedMessage): void {
    this.boundsOf(sent.to).accepted.add(sent);
  }

  send(sent: RecordedMessage): Proof | undefined {
    const log = this.boundsOf(sent.from);
    const ledTerm = leaderTermOf(sent);
    if (ledTerm !== undefined) log.ledTerms.add(ledTerm);
    if (hasMessageKind(sent, 'RequestVote')) {
      // It may win, take a command, and crash before it has sent anything as a leader.
      log.ledTerms.add(sent.parsed.term);
      return this.judgeCandidate(sent, log.held);
    }

    const last = hasMessageKind(sent, 'AppendEntries') && findLastCarriedEntry(sent.parsed);
    if (last && ledTerm !== undefined) {
      this.raiseLowerBound(log, {
        index: last.index,
        term: last.term,
        leaderTerm: ledTerm,
        request: sent,
      });
    }
    return undefined;
  }

  deliver(sent: RecordedMessage): void {
    // A message that may hide entries is treated like a leader's, because it may change the log.
    const term = mayHideEntries(sent.parsed) ? sent.parsed.term : leaderTermOf(sent);
    if (term === undefined) return;
    const log = this.boundsOf(sent.to);
    log.heardTerm = Math.max(log.heardTerm, term);
    noteIfLate(log, sent);
    if (!log.held || term <= log.held.leaderTerm) return;

    // A later leader may replace any entry that it does not have itself.
    const lastShown = this.leaders.lastShownEntry(term);
    const mayBeReplaced =
      !lastShown || this.leaders.termAt(lastShown, log.held.index) !== log.held.term;
    if (mayBeReplaced) log.held = undefined;
  }

  answer(asked: ReceivedRequest, reply: RecordedMessage<ParsedReply>): Proof | undefined {
    const { request } = asked;
    const log = this.boundsOf(reply.from);
    if (hasMessageKind(request, 'RequestVote')) {
      return reply.parsed.voteGranted ? this.judgeVote(request, reply, log.held) : undefined;
    }
    if (
      !hasMessageKind(request, 'AppendEntries') ||
      reply.parsed.success === undefined ||
      mayHideEntries(request.parsed)
    ) {
      // We can't tell what the node did with this request, so it may have stored all of it.
      log.accepted.add(request);
      return undefined;
    }

    if (reply.parsed.success) return this.judgeAcceptance(request, reply, log);

    // A follower may store entries and still refuse, as when its term changes before it replies.
    // But it can't have stored entries that don't fit its log.
    const mayHaveStored = request.parsed.prev && this.mayHave(reply.from, request.parsed.prev);
    if (mayHaveStored) log.refused.add(request);
    return this.judgeRefusal(request, asked.line, reply, log);
  }

  kill(node: NodeId): void {
    const log = this.boundsOf(node);
    // A leader may send entries before it has written them (thesis §10.2.1).
    const mayBeUnwritten = !log.held?.reply;
    if (mayBeUnwritten) log.held = undefined;
  }

  private judgeAcceptance(
    request: RecordedMessage<ParsedAppendEntries>,
    reply: RecordedMessage<ParsedReply>,
    log: LogBounds,
  ): Proof | undefined {
    const node = reply.from;
    const { prev, term } = request.parsed;
    const last = findLastCarriedEntry(request.parsed);
    if (!last) this.acceptsHeartbeats = true;
    // A follower may take only a part of a request, and name the index at which it stopped.
    const tookAllEntries = !reply.parsed.indexes.some(
      (index) => index >= (prev?.index ?? 0) && index < (last?.index ?? 0),
    );

    if (prev && tookAllEntries && !this.mayHave(node, prev)) {
      const [what, pronoun] = last
        ? ['entries that follow', 'them']
        : ['a heartbeat that follows', 'it'];
      const proof: Proof = {
        rule: stressChecks.previousEntry,
        indexes: [prev.index],
        says: `${node} accepted ${what} ${describeEntry(prev)}, although it had never received that entry.`,
        exhibits: [
          ...(log.held ? citeHeldEntry(log.held) : []),
          [request, `this belongs after ${describeEntry(prev)}`],
          [reply, `${node} accepts ${pronoun}`],
        ],
      };
      const carriesEntries = last !== undefined;
      if (carriesEntries) return proof;
      // A heartbeat is suspicious if it may have raised the commit index over the wrong entries.
      if ((request.parsed.leaderCommit ?? 0) > log.accepted.commitIndex) log.suspicion = proof;
    }

    // A follower may also accept a request that begins in its snapshot, and store none of it.
    const mayBeSkipped = prev !== undefined && prev.index < log.accepted.commitIndex;
    if (last && tookAllEntries && !mayBeSkipped) {
      this.raiseLowerBound(log, {
        index: last.index,
        term: last.term,
        leaderTerm: term,
        request,
        reply,
      });
    }
    for (const { request: open } of this.replyMatcher.openAt(node)) noteIfLate(log, open);
    log.accepted.add(request);
    return undefined;
  }

  private raiseLowerBound(log: LogBounds, held: HeldEntry): void {
    const { held: known } = log;
    // A thread may send its acknowledgment after a later leader has replaced the entry.
    const isOutdated = held.leaderTerm < log.heardTerm;
    // Programs disagree on whether a dummy or a first configuration counts as an entry.
    const isInitial = held.index <= this.numbering.lastInitialIndex;
    if (isOutdated || isInitial) return;

    const isFromEarlierLeader = held.leaderTerm < (known?.leaderTerm ?? 0);
    if (isFromEarlierLeader) return;

    const isNewer = !known || held.leaderTerm > known.leaderTerm || held.index > known.index;
    if (isNewer) log.held = held;
  }

  private judgeRefusal(
    request: RecordedMessage<ParsedAppendEntries>,
    deliveredAt: number,
    reply: RecordedMessage<ParsedReply>,
    { held, heardTerm }: LogBounds,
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
      // It may be refused for its term, too, if the program's replies repeat the request's term.
      knowsLaterLeader: heardTerm !== term,
      // Some programs answer every heartbeat with false.
      refusesHeartbeats: count === 0 && !this.acceptsHeartbeats,
      // The request asks about another entry. Some programs refuse all that does not begin at the
      // end of their log.
      isAtOtherIndex: prev.index !== held.index,
      // For the same programs: the log may have grown since the acknowledgment.
      mayHaveGrown: this.mayStore(node, term) > held.index,
      // A follower can't compare an entry that it has replaced with a snapshot.
      mayBeCompacted: this.listUpperBounds(node).some(
        ({ commitIndex }) => prev.index <= commitIndex,
      ),
      // The refusal is right if prevLogTerm is wrong, as in a heartbeat that leaves it at zero.
      asksForOtherTerm: prev.term !== held.term,
    };
    if (Object.values(otherReasons).includes(true)) return undefined;
    return {
      rule: stressChecks.entriesAreKept,
      indexes: [held.index],
      says: `${node} acknowledged ${describeEntry(held)}, but later lost that entry, although no leader had replaced it.`,
      exhibits: [
        ...citeHeldEntry(held),
        ...citeLateRequests(held, request),
        [request, `${request.from} continues after entry ${prev.index}`],
        [
          reply,
          `${node} refuses although the request's term is current, so ${node} lacks that entry`,
        ],
      ],
      promiser: node,
    };
  }

  private judgeVote(
    request: RecordedMessage<ParsedRequestVote>,
    reply: RecordedMessage,
    held?: HeldEntry,
  ): Proof | undefined {
    const { last } = request.parsed;
    if (!held || !last || !this.isBehind(request, held)) return undefined;
    return {
      rule: stressChecks.upToDate,
      indexes: [held.index],
      says: `${reply.from} had ${describeEntry(held)}, but voted for ${request.from}, whose log ended with ${describeEntry(last)}.`,
      exhibits: [
        ...citeHeldEntry(held),
        [request, `the log of ${request.from} is less up-to-date`],
        [reply, `${reply.from} votes for it`],
      ],
      promiser: reply.from,
    };
  }

  private judgeCandidate(
    request: RecordedMessage<ParsedRequestVote>,
    held?: HeldEntry,
  ): Proof | undefined {
    const { from: node, parsed } = request;
    if (!held || !parsed.last || !this.isBehind(request, held)) return undefined;

    // An entry that the node has only sent as a leader is promised to nobody.
    const isUnacknowledged = !held.reply;
    // A thread may read the log late, while the winner's entries are being written to it.
    const hasHeardWinner = this.heardTerm(node) >= parsed.term;
    if (isUnacknowledged || hasHeardWinner) return undefined;
    return {
      rule: stressChecks.entriesAreKept,
      indexes: [held.index],
      says: `${node} acknowledged ${describeEntry(held)}, and later asked for votes with a log that ended with ${describeEntry(parsed.last)}.`,
      exhibits: [
        ...citeHeldEntry(held),
        ...citeLateRequests(held),
        [request, `${node} no longer has that entry, although no leader has replaced it`],
      ],
      promiser: node,
    };
  }

  /**
   * True if a candidate's log is less up-to-date than one that held an entry in an earlier term
   * (§5.4.1).
   */
  private isBehind(
    { parsed: { last, term } }: RecordedMessage<ParsedRequestVote>,
    held: HeldEntry,
  ): boolean {
    // The vote may have been decided before the entry came.
    const mayPrecedeEntry = term <= held.leaderTerm;
    if (!last || mayPrecedeEntry) return false;
    const { high } = this.numbering.estimateLogEnd(last);
    return last.term < held.term || (last.term === held.term && high < held.index);
  }

  private mayHave(node: NodeId, entry: IndexAndTerm): boolean {
    const { refused, ledTerms } = this.boundsOf(node);
    // No message brings a node the entries that it began with, or those that it made as a leader.
    const isInitial = entry.index <= this.numbering.lastInitialIndex || entry.term <= 0;
    const isOfLedTerm = ledTerms.has(entry.term);
    if (isInitial || isOfLedTerm) return true;

    // A request that begins at this entry or later cannot have brought it.
    const mayBring = ({ parsed }: RecordedMessage) =>
      parsed.kind !== 'AppendEntries' ||
      !parsed.termRanges ||
      (parsed.prev?.index ?? -Infinity) < entry.index;
    return [refused, ...this.listUpperBounds(node, mayBring)].some((bound) => bound.mayHave(entry));
  }

  /** Lists what a node may have from its answered requests, and from the open ones that qualify. */
  private listUpperBounds(
    node: NodeId,
    qualifies: (request: RecordedMessage) => boolean = () => true,
  ): UpperBound[] {
    const open = this.replyMatcher.openAt(node).filter(({ request }) => qualifies(request));
    const { accepted } = this.boundsOf(node);
    if (open.length === 0) return [accepted];
    return [accepted, open.reduce((bound, { request }) => bound.add(request), new UpperBound())];
  }

  private boundsOf(node: NodeId): LogBounds {
    const log = this.logs.get(node) ?? {
      accepted: new UpperBound(),
      refused: new UpperBound(),
      ledTerms: new Set<number>(),
      heardTerm: -Infinity,
    };
    this.logs.set(node, log);
    return log;
  }
}

const citeHeldEntry = (held: HeldEntry): EvidenceItem[] =>
  held.reply
    ? [
        [held.request, `${held.request.from} sends ${describeEntry(held)}`],
        [held.reply, `${held.reply.from} acknowledges it`],
      ]
    : [[held.request, `${held.request.from} has ${describeEntry(held)}`]];

/** With more suspects than this, a proof names none: to pick some would be a guess. */
const maxLateSuspects = 2;

/** Adds a request to the held entry's `late` list, if mishandling it could delete the entry. */
function noteIfLate(log: LogBounds, sent: RecordedMessage): void {
  const { held } = log;
  if (!held || (sent.parsed.term ?? -Infinity) < held.leaderTerm) return;
  const { late = [] } = held;
  const mayEndBefore = mayHideEntries(sent.parsed) || lastCoveredIndex(sent) < held.index;

  // Keep two extra: one may be the request that the proof shows being refused, and the other tells
  // `citeLateRequests` that there are too many.
  if (mayEndBefore && !late.includes(sent) && late.length < maxLateSuspects + 2) {
    log.held = { ...held, late: [...late, sent] };
  }
}

function citeLateRequests({ late = [] }: HeldEntry, refused?: RecordedMessage): EvidenceItem[] {
  const suspects = late.filter((sent) => sent !== refused);
  if (suspects.length > maxLateSuspects || suspects.some(({ parsed }) => mayHideEntries(parsed))) {
    return [];
  }
  return suspects.map((sent) => [
    sent,
    'this request arrives late, and must not delete the newer entries',
  ]);
}
