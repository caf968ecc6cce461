// Reads what an AppendEntries request says about its sender's log, even if its fields have names of their own.

import { isRecord, sameContent } from '../../node/canonical.ts';
import type { Message, NodeEvent, NodeState } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import type { Entry } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { messagesIn } from '../effects.ts';
import type { NodeStep } from '../property.ts';
import { field, termOf } from '../steps.ts';

export interface AppendRequest {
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
export function prevLogIndexIn(message: Message): number | undefined {
  const index = field(message, 'prevLogIndex');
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
  const sentEntries = field(message, 'entries') ?? Object.values(message).find(Array.isArray);
  if (!Array.isArray(sentEntries)) return undefined;
  const statedIndex = prevLogIndexIn(message);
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
  return { prevLogIndex, prevLogTerm, entries, end: prevLogIndex + entries.length };
}

export const sayRequest = ({
  prevLogIndex,
  prevLogTerm,
  entries: { length },
}: AppendRequest): string =>
  `prevLogIndex ${prevLogIndex}, prevLogTerm ${prevLogTerm}, and ${length || 'no'} ${length === 1 ? 'entry' : 'entries'}`;

/** Whether a follower accepts in this step; undefined if it doesn't say. */
export function successIn({ effects }: NodeStep): boolean | undefined {
  const reply = messagesIn(effects).find(({ type }) => type === 'AppendEntriesReply');
  const success = reply && field(reply, 'success');
  return typeof success === 'boolean' ? success : undefined;
}

/** If a leader handles the reply to an AppendEntries of its current term: both sides of that exchange. */
export function exchangeIn({ state, event, received }: NodeStep) {
  if (state.role !== 'leader' || event?.type !== 'AppendEntriesReply' || !isMessage(event))
    return undefined;
  const { sender: follower, asked: requester, handled: sent } = received ?? {};
  if (!follower || !requester || !sent || termOf(requester) !== termOf(state)) return undefined;
  const isAccepted = field(event, 'success') === true;
  return { follower, sent, request: parseAppendEntries(sent, requester), isAccepted };
}
