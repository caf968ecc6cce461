// The requirements in this folder need to know which part of the leader's log an AppendEntries
// request stands for. A student's messages may name their fields differently from Figure 2, or hold
// wrong values, so this file reads each request against its sender's state at the time of sending.

import {
  messageEntriesOf,
  messageField,
  isPreVote,
  startedTermOf,
  successOf,
} from '../../node-readers/messages.ts';
import { isRecord, sameContent } from '../../node/canonical.ts';
import type { Message, NodeEvent, NodeState } from '../../node/contract.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import type { Entry, Log } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { formatValue } from '../../trace/format-values.ts';
import { listSentMessages } from '../effects.ts';
import type { NodeStep } from '../property.ts';
import { termOf } from '../steps.ts';

/**
 * The part of the sender's log that a request stands for. A faulty `message` may differ from it.
 */
export interface AppendRequest {
  readonly message: Message;
  /** How many entries the message has. `entries` has fewer if the sender's log ends sooner. */
  readonly count: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  /** The index of its last entry, or prevLogIndex if it has none. */
  readonly end: number;
}

/**
 * Reads a message's prevLogIndex. A 0 is ignored if the message has a nested record: it may be an
 * unused default, with the real index in that record.
 */
export function findPrevLogIndex(message: Message): number | undefined {
  const index = messageField(message, 'prevLogIndex');
  if (typeof index !== 'number') return undefined;

  const mayBeUnusedDefault = index === 0 && Object.values(message).some(isRecord);
  return mayBeUnusedDefault ? undefined : index;
}

/**
 * Reads an AppendEntries against its sender's log. Without a field `prevLogIndex`, that works only
 * if its entries occur at exactly one index of the log.
 */
export function parseAppendEntries(
  message?: NodeEvent,
  sender?: NodeState,
): AppendRequest | undefined {
  if (message?.type !== 'AppendEntries' || !isMessage(message) || !sender) return undefined;

  const log = logOf(sender);

  // The entries are in the field `entries`, or else in an array of any name. Failing both,
  // `messageEntriesOf` reads `entries: null`, which is how Go writes an empty list, as no entries.
  const sentEntries =
    messageField(message, 'entries') ??
    Object.values(message).find(Array.isArray) ??
    messageEntriesOf(message);
  if (!Array.isArray(sentEntries)) return undefined;

  const prevLogIndex = findPrevLogIndex(message) ?? inferPrevLogIndex(sentEntries, log);
  if (prevLogIndex === undefined) return undefined;
  const prevLogTerm = log.termAt(prevLogIndex);
  if (prevLogTerm === undefined) return undefined;

  const entries = log.entriesFrom(prevLogIndex + 1, sentEntries.length);
  return {
    message,
    count: sentEntries.length,
    prevLogIndex,
    prevLogTerm,
    entries,
    end: prevLogIndex + entries.length,
  };
}

/** Finds the index after which the log has these entries, if there is exactly one such index. */
function inferPrevLogIndex(entries: readonly unknown[], log: Log): number | undefined {
  if (entries.length === 0) return undefined;

  const indexes = Array.from({ length: log.lastIndex }, (_, index) => index);
  const matches = indexes.filter((index) =>
    entries.every((entry, offset) => sameContent(entry, log.entryAt(index + 1 + offset))),
  );
  return matches.length === 1 ? matches[0] : undefined;
}

/**
 * Describes a request: `prevLogIndex 2, prevLogTerm 1, and 3 entries`. A value that comes from the
 * sender's log, and not from the message, is attributed to that log.
 */
export function describeAppendRequest({
  message,
  count,
  prevLogIndex,
  prevLogTerm,
}: AppendRequest): string {
  const entries = `${count || 'no'} ${count === 1 ? 'entry' : 'entries'}`;
  const held = prevLogIndex === 0 ? 'no entry' : `term ${prevLogTerm}`;
  const inLog = ` (the log of ${message.from} has ${held} there)`;
  if (findPrevLogIndex(message) === undefined) {
    return `${entries} that ${message.from} stores after index ${prevLogIndex}${inLog}`;
  }

  const statedTerm = messageField(message, 'prevLogTerm');
  if (statedTerm === undefined) return `prevLogIndex ${prevLogIndex}${inLog} and ${entries}`;

  const correction = statedTerm === prevLogTerm ? '' : inLog;
  return `prevLogIndex ${prevLogIndex}, prevLogTerm ${formatValue(statedTerm)}${correction}, and ${entries}`;
}

/**
 * Whether the message that a node handles disagrees with its sender's state. The requirements judge
 * the receiver by that state, so they could blame it for the sender's mistake.
 */
export function misstatesSender(now: NodeStep): boolean {
  const { event, received } = now;
  if (!event || !isMessage(event) || !received) return false;

  // If the receiver accepts, the two sides agree on what the values mean, even if we read them
  // differently. For example, both may use prevLogTerm -1 at index 0.
  if (findReplySuccess(now)) return false;

  const { sender } = received;
  // lastLogIndex and lastLogTerm are compared only in a request for a pre-vote. For any other
  // message, `preVoteLog` is undefined, and `differs` is false if either value is missing.
  const preVoteLog = isPreVote(event) && !isReply(event) ? logOf(sender) : undefined;
  const differs = (stated: unknown, held: unknown) =>
    stated !== undefined && held !== undefined && stated !== held;
  return (
    differs(startedTermOf(event), termOf(sender)) ||
    differs(messageField(event, 'prevLogTerm'), parseAppendEntries(event, sender)?.prevLogTerm) ||
    differs(messageField(event, 'lastLogIndex'), preVoteLog?.lastIndex) ||
    differs(messageField(event, 'lastLogTerm'), preVoteLog?.lastTerm)
  );
}

/** Whether a follower accepts in this step; undefined if it doesn't say. */
export function findReplySuccess({ effects }: NodeStep): boolean | undefined {
  const reply = listSentMessages(effects).find(({ type }) => type === 'AppendEntriesReply');
  return reply && successOf(reply);
}

/** A request from a leader, and the follower's reply to it. */
export interface Exchange {
  /** The follower's state right after it replied. */
  readonly follower: NodeState;
  /** The event that the follower replied to. */
  readonly sent: NodeEvent;
  /** `sent` as a part of the leader's log, if it can be read that way. */
  readonly request: AppendRequest | undefined;
  readonly isAccepted: boolean;
}

/** Returns the exchange if a leader handles the reply to a request of its current term. */
export function exchangeIn({ state, event, received }: NodeStep): Exchange | undefined {
  if (state.role !== 'leader' || event?.type !== 'AppendEntriesReply' || !isMessage(event)) {
    return undefined;
  }

  // `asked` is the leader's own state when it sent the request that the follower `handled`.
  const { sender: follower, asked: requester, handled: sent } = received ?? {};
  if (!follower || !requester || !sent) return undefined;
  if (termOf(requester) !== termOf(state)) return undefined;

  const isAccepted = successOf(event) === true;
  return { follower, sent, request: parseAppendEntries(sent, requester), isAccepted };
}
