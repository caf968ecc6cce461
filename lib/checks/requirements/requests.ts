// Reads what an AppendEntries request says about its sender's log, even if its fields have names of their own.

import {
  messageEntriesOf,
  messageField,
  isPreVote,
  startedTermOf,
  successOf,
} from '../../meaning/messages.ts';
import { isRecord, sameContent } from '../../node/canonical.ts';
import type { Message, NodeEvent, NodeState } from '../../node/contract.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import type { Entry } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { formatValue } from '../../trace/format-values.ts';
import { listSentMessages } from '../effects.ts';
import type { NodeStep } from '../property.ts';
import { termOf } from '../steps.ts';

/** The part of its sender's log that a request stands for. A faulty sender's `message` may say something else. */
export interface AppendRequest {
  readonly message: Message;
  /** How many entries the message has. */
  readonly count: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  /** The index of its last entry, or prevLogIndex if it has none. */
  readonly end: number;
}

/**
 * A message's prevLogIndex. A 0 is ignored if the message has a nested record: it may be an unused default, with the real index in
 * that record.
 */
export function findPrevLogIndex(message: Message): number | undefined {
  const index = messageField(message, 'prevLogIndex');
  const isNested = Object.values(message).some(isRecord);
  return typeof index === 'number' && !(index === 0 && isNested) ? index : undefined;
}

/**
 * Reads an AppendEntries against its sender's log. Without a field `prevLogIndex`, that works only if its entries occur at exactly
 * one index of the log.
 */
export function parseAppendEntries(
  message?: NodeEvent,
  sender?: NodeState,
): AppendRequest | undefined {
  if (message?.type !== 'AppendEntries' || !isMessage(message) || !sender) return undefined;
  const log = logOf(sender);
  const sentEntries =
    messageField(message, 'entries') ??
    Object.values(message).find(Array.isArray) ??
    messageEntriesOf(message);
  if (!Array.isArray(sentEntries)) return undefined;
  const statedIndex = findPrevLogIndex(message);
  const [prevLogIndex, ...others] =
    statedIndex !== undefined
      ? [statedIndex]
      : Array.from(
          { length: sentEntries.length > 0 ? log.lastIndex : 0 },
          (_, index) => index,
        ).filter((index) =>
          sentEntries.every((entry, offset) => sameContent(entry, log.entryAt(index + 1 + offset))),
        );
  if (prevLogIndex === undefined || others.length > 0) return undefined;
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

/** Quotes a request. What only its sender's log tells is worded as that. */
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
  const stated = messageField(message, 'prevLogTerm');
  if (stated === undefined) return `prevLogIndex ${prevLogIndex}${inLog} and ${entries}`;
  return `prevLogIndex ${prevLogIndex}, prevLogTerm ${formatValue(stated)}${stated === prevLogTerm ? '' : inLog}, and ${entries}`;
}

/** Whether the message that a node handles disagrees with its sender's state, by which the requirements judge the receiver. */
export function misstatesSender(now: NodeStep): boolean {
  const { event, received } = now;
  // An accepted request was understood. For example, both sides may use prevLogTerm -1 at index 0.
  if (!event || !isMessage(event) || !received || findReplySuccess(now)) return false;
  const { sender } = received;
  const log = isPreVote(event) && !isReply(event) ? logOf(sender) : undefined;
  return [
    [startedTermOf(event), termOf(sender)],
    [messageField(event, 'prevLogTerm'), parseAppendEntries(event, sender)?.prevLogTerm],
    [messageField(event, 'lastLogIndex'), log?.lastIndex],
    [messageField(event, 'lastLogTerm'), log?.lastTerm],
  ].some(([stated, held]) => stated !== undefined && held !== undefined && stated !== held);
}

/** Whether a follower accepts in this step; undefined if it doesn't say. */
export function findReplySuccess({ effects }: NodeStep): boolean | undefined {
  const reply = listSentMessages(effects).find(({ type }) => type === 'AppendEntriesReply');
  return reply && successOf(reply);
}

/** If a leader handles the reply to an AppendEntries of its current term: both sides of that exchange. */
export function exchangeIn({ state, event, received }: NodeStep) {
  if (state.role !== 'leader' || event?.type !== 'AppendEntriesReply' || !isMessage(event)) {
    return undefined;
  }
  const { sender: follower, asked: requester, handled: sent } = received ?? {};
  if (!follower || !requester || !sent || termOf(requester) !== termOf(state)) return undefined;
  const isAccepted = successOf(event) === true;
  return { follower, sent, request: parseAppendEntries(sent, requester), isAccepted };
}
