// Infers the terms of the entries in every node's Raft log, which a trace does not record. A leader
// creates entries of its own term, and a follower that accepts entries has the same log as its
// leader up to the last of them. An "observation" is one event of the trace.

import type { NodeId } from '../../lib/node/contract.ts';
import type { LogMessage, Observation } from './observation.ts';
import type { TermRange } from './term-ranges.ts';
import {
  listDifferingRangeStarts,
  joinTermRanges,
  findTermRangeAt,
  unknownTerm,
  unknownTermRange,
  withTermFrom,
} from './term-ranges.ts';

export interface KnownLog {
  /** The terms of the entries, some of which may be unknown. */
  readonly ranges: TermRange;
  readonly lastIndex: number;
}

/** Returns the term of an entry, or undefined if there is no such entry or its term is unknown. */
export function knownTermAt({ ranges, lastIndex }: KnownLog, index: number): number | undefined {
  if (index < 1 || index > lastIndex) return undefined;
  const term = findTermRangeAt(ranges, index)?.term;
  // Besides `unknownTerm`, which is 0, a damaged RequestVote can leave a null here.
  if (!term) return undefined;
  return term;
}

/** Finds the first index at which two versions of a log are known to have different terms. */
export function findFirstReplacedIndex(
  before: KnownLog | undefined,
  now: KnownLog | undefined,
): number | undefined {
  if (!before || !now || before.ranges === now.ranges) return undefined;
  return listDifferingRangeStarts(before.ranges, now.ranges).find((index) => {
    const oldTerm = knownTermAt(before, index);
    const newTerm = knownTermAt(now, index);
    return oldTerm !== undefined && newTerm !== undefined && oldTerm !== newTerm;
  });
}

interface ReceivedMessage {
  readonly message: LogMessage;
  readonly line: number;
}

/** Looks up who led a term, and the terms in that leader's log. */
interface LeaderLookup {
  of(term: number): { readonly node: NodeId; readonly ranges: TermRange } | undefined;
}

export class LogTermTracker {
  private readonly logs = new Map<NodeId, KnownLog>();
  private readonly lastReceived = new Map<NodeId, ReceivedMessage>();
  private readonly currentTerms = new Map<NodeId, number>();
  /** Each node's log when a leader last got its acknowledgment. A crash cannot undo that log. */
  private readonly durableRanges = new Map<NodeId, TermRange>();
  /** The log of the latest observation's node, as it was just before that observation. */
  previousLog: KnownLog | undefined;

  of(node: NodeId): KnownLog | undefined {
    return this.logs.get(node);
  }

  /** Returns the last message that a node has received since it started. */
  lastReceivedBy(node: NodeId): ReceivedMessage | undefined {
    return this.lastReceived.get(node);
  }

  /** `before` is the node's previous observation, or undefined after a start or missing events. */
  observe(now: Observation, before: Observation | undefined, leaders: LeaderLookup): void {
    const { node, event, message, lastIndex, currentTerm, line } = now;
    const oldLog = this.logs.get(node);
    this.previousLog = before ? oldLog : undefined;
    if (!before) this.lastReceived.delete(node);

    if (lastIndex !== undefined) {
      const ranges =
        event === 'start'
          ? this.inferAfterCrash(node)
          : this.inferAfterEvent(now, this.previousLog, leaders);
      if (ranges !== oldLog?.ranges || lastIndex !== oldLog.lastIndex) {
        this.logs.set(node, { ranges, lastIndex });
      }
    }
    if (currentTerm !== undefined) this.currentTerms.set(node, currentTerm);

    if (event === 'receive' && message) {
      this.lastReceived.set(node, { message, line });
      this.recordAcknowledgment(message);
    }
  }

  private recordAcknowledgment(message: LogMessage): void {
    if (message.type !== 'AppendEntriesReply' || !message.success) return;
    // In another term, the sender's log may no longer be the one that it acknowledged.
    if (this.currentTerms.get(message.from) !== message.term) return;

    const log = this.logs.get(message.from);
    if (log) this.durableRanges.set(message.from, log.ranges);
  }

  /** A crash may undo unacknowledged changes, so the terms from the first one on become unknown. */
  private inferAfterCrash(node: NodeId): TermRange {
    const durable = this.durableRanges.get(node) ?? unknownTermRange;
    const latest = this.logs.get(node)?.ranges ?? unknownTermRange;
    const [firstChanged] = listDifferingRangeStarts(durable, latest);
    return firstChanged === undefined ? latest : withTermFrom(latest, firstChanged, unknownTerm);
  }

  /** Infers the terms in the log of a node that has kept running. */
  private inferAfterEvent(
    now: Observation,
    oldLog: KnownLog | undefined,
    leaders: LeaderLookup,
  ): TermRange {
    if (!oldLog) return unknownTermRange;
    const { node, event, message, role, currentTerm = 0, lastIndex = 0 } = now;
    const { ranges } = oldLog;

    // `leaders` keeps one leader for each term, so the log of a second leader is unknown.
    if (role === 'leader') {
      const leader = leaders.of(currentTerm);
      return leader?.node === node ? leader.ranges : unknownTermRange;
    }

    // A follower has the leader's terms up to the last accepted index, and keeps its own after it.
    const request = this.lastReceived.get(node)?.message;
    const acceptedUpTo = request && findLastAcceptedIndex(request, now);
    if (request && acceptedUpTo !== undefined) {
      const leaderRanges = leaders.of(request.term)?.ranges ?? unknownTermRange;
      return joinTermRanges(leaderRanges, acceptedUpTo, ranges, lastIndex);
    }

    // A candidate reveals the term of its last entry.
    if (event === 'send' && message?.type === 'RequestVote' && lastIndex > 0) {
      const isUnknown = knownTermAt({ ranges, lastIndex }, lastIndex) === undefined;
      if (isUnknown) return withTermFrom(ranges, lastIndex, message.lastLogTerm);
    }

    // If the log has grown without an explanation, the terms of the new entries are unknown.
    return lastIndex > oldLog.lastIndex
      ? joinTermRanges(ranges, oldLog.lastIndex, unknownTermRange, lastIndex)
      : ranges;
  }
}

/** If the observation shows that a follower accepted `request`, returns the last index in it. */
function findLastAcceptedIndex(
  request: LogMessage,
  { event, message: reply, commitIndex = 0 }: Observation,
): number | undefined {
  if (request.type === 'InstallSnapshot') {
    // Installing a snapshot moves the follower's commitIndex to the snapshot's end.
    return commitIndex === request.lastIncludedIndex ? commitIndex : undefined;
  }
  if (request.type !== 'AppendEntries') return undefined;
  if (event !== 'send' || reply?.type !== 'AppendEntriesReply') return undefined;
  if (!reply.success || reply.term !== request.term) return undefined;

  // An etcd follower that has committed beyond prevLogIndex changes nothing, but still reports
  // success, with its commitIndex as the matchIndex.
  const lastSentIndex = request.prevLogIndex + request.entries;
  return reply.matchIndex === lastSentIndex ? lastSentIndex : undefined;
}
