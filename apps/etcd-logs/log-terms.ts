// The terms of the entries in every log. No event tells them, but they follow: a leader creates entries of its own term, and a
// follower that has accepted entries has the same log as its leader up to there.

import type { NodeId } from '../../lib/node/contract.ts';
import type { LogMessage, Observation } from './observation.ts';
import type { TermRange } from './term-ranges.ts';
import {
  listDifferingRangeStarts,
  joinTermRanges,
  findTermRangeAt,
  unknownTermRange,
  withTermFrom,
} from './term-ranges.ts';

export interface KnownLog {
  readonly parts: TermRange;
  readonly lastIndex: number;
}

/** The term of an entry, or undefined if it is not known. */
export const knownTermAt = ({ parts, lastIndex }: KnownLog, index: number): number | undefined =>
  index < 1 || index > lastIndex ? undefined : findTermRangeAt(parts, index)?.term || undefined;

interface Cause {
  readonly message: LogMessage;
  readonly line: number;
}

/** The first entry of a log that another one has replaced, if the terms show it. */
export function findFirstReplacedIndex(
  before: KnownLog | undefined,
  now: KnownLog | undefined,
): number | undefined {
  if (!before || !now || before.parts === now.parts) return undefined;
  return listDifferingRangeStarts(before.parts, now.parts).find((from) => {
    const old = knownTermAt(before, from);
    const next = knownTermAt(now, from);
    return old !== undefined && next !== undefined && old !== next;
  });
}

/** Who led a term, and the terms in its log. */
interface LeadersLogs {
  of(term: number): { readonly node: NodeId; readonly parts: TermRange } | undefined;
}

export class LogTermTracker {
  private readonly logs = new Map<NodeId, KnownLog>();
  private readonly causes = new Map<NodeId, Cause>();
  private readonly terms = new Map<NodeId, number>();
  /** What a crash cannot undo, because a leader knows that it is stored. */
  private readonly stored = new Map<NodeId, TermRange>();
  /** The log of the node that is observed, as it was before. */
  before: KnownLog | undefined;

  of(node: NodeId): KnownLog | undefined {
    return this.logs.get(node);
  }

  /** The message that a node has received last since it started. */
  lastReceivedBy(node: NodeId): Cause | undefined {
    return this.causes.get(node);
  }

  see(now: Observation, before: Observation | undefined, leaders: LeadersLogs): void {
    const { node, event, message, lastIndex, currentTerm, line } = now;
    const known = this.logs.get(node);
    this.before = before && known;
    if (!before) this.causes.delete(node);
    if (lastIndex !== undefined) {
      const parts =
        event === 'start'
          ? this.afterCrash(node)
          : before && known
            ? this.changed(now, known, leaders)
            : unknownTermRange;
      if (parts !== known?.parts || lastIndex !== known.lastIndex) {
        this.logs.set(node, { parts, lastIndex });
      }
    }
    if (currentTerm !== undefined) this.terms.set(node, currentTerm);
    if (event !== 'receive' || !message) return;
    this.causes.set(node, { message, line });
    const isStored = message.type === 'AppendEntriesReply' && message.success;
    const log = this.logs.get(message.from);
    if (isStored && log && this.terms.get(message.from) === message.term) {
      this.stored.set(message.from, log.parts);
    }
  }

  /** A crash may undo changes that nobody has heard of. What they changed is unknown. */
  private afterCrash(node: NodeId): TermRange {
    const [stored = unknownTermRange, known = unknownTermRange] = [
      this.stored.get(node),
      this.logs.get(node)?.parts,
    ];
    const [from] = listDifferingRangeStarts(stored, known);
    return from === undefined ? known : withTermFrom(known, from, 0);
  }

  /** The terms in a log after an event of a node that keeps running. */
  private changed(now: Observation, known: KnownLog, leaders: LeadersLogs): TermRange {
    const { node, event, message, role, currentTerm = 0, lastIndex = 0 } = now;
    const { parts } = known;
    const own = leaders.of(currentTerm);
    if (role === 'leader') return own?.node === node ? own.parts : unknownTermRange;
    const cause = this.causes.get(node)?.message;
    const upTo = cause && acceptedUpTo(cause, now);
    if (cause && upTo !== undefined) {
      return joinTermRanges(
        leaders.of(cause.term)?.parts ?? unknownTermRange,
        upTo,
        parts,
        lastIndex,
      );
    }
    if (
      event === 'send' &&
      message?.type === 'RequestVote' &&
      lastIndex > 0 &&
      knownTermAt({ parts, lastIndex }, lastIndex) === undefined
    ) {
      return withTermFrom(parts, lastIndex, message.lastLogTerm);
    }
    return lastIndex > known.lastIndex
      ? joinTermRanges(parts, known.lastIndex, unknownTermRange, lastIndex)
      : parts;
  }
}

/** Up to where a follower has taken over the log of its leader, if an observation shows that it has handled this message. */
function acceptedUpTo(
  cause: LogMessage,
  { event, message: reply, commitIndex = 0 }: Observation,
): number | undefined {
  if (cause.type === 'InstallSnapshot') {
    return commitIndex === cause.lastIncludedIndex ? commitIndex : undefined;
  }
  if (event !== 'send' || reply?.type !== 'AppendEntriesReply' || cause.type !== 'AppendEntries') {
    return undefined;
  }
  // A follower that has committed more than that changes nothing, and answers with what it has committed.
  const upTo = cause.prevLogIndex + cause.entries;
  return reply.success && reply.term === cause.term && reply.matchIndex === upTo ? upTo : undefined;
}
