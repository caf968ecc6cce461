// An excerpt is the short part of a recorded stress run that is shown to the user. This file has
// its helpers for single messages: it decodes them without judging them, classifies them, infers
// the sender's role, and shortens their JSON.

import type { NodeId } from '../../../lib/node/contract.ts';
import { FieldFinder } from '../judge/fields.ts';
import type { RecordedMessage } from '../judge/message.ts';
import { parseRaftMessage, buildRecordedMessage } from '../judge/message.ts';
import type { NameMapping } from '../judge/names.ts';
import type { MessageBody, TimedEvent } from '../judge/recording.ts';
import { truncateToChars } from './format.ts';

export type MessageDecoder = (
  event: TimedEvent & { readonly type: 'send' },
  line: number,
) => RecordedMessage;

/** Unlike a judge, a decoder can begin anywhere in a recording. */
export function createMessageDecoder(nodes: readonly NodeId[], names: NameMapping): MessageDecoder {
  const finder = new FieldFinder(names);
  return (event, line) => {
    const { from, to, body } = event;
    if (!nodes.includes(from) || !nodes.includes(to) || from === to) {
      return buildRecordedMessage(event, line);
    }
    const fields = finder.findFields(body);
    return buildRecordedMessage(event, line, fields.type, parseRaftMessage(body, fields, finder));
  };
}

/**
 * True for replication and client traffic, but not for elections, snapshots, or unknown messages.
 */
export const isRoutineMessage = ({ parsed }: RecordedMessage): boolean =>
  parsed.kind === 'Client' ||
  parsed.kind === 'AppendEntries' ||
  (parsed.kind === 'Reply' && (parsed.to === undefined || parsed.to === 'AppendEntries'));

/**
 * A fold is a row that counts omitted events. These are its labels, in the singular and the plural.
 */
export const foldLabels = {
  heartbeat: ['heartbeat', 'heartbeats'],
  entries: ['message with entries', 'messages with entries'],
  vote: ['request for a vote', 'requests for votes'],
  reply: ['reply', 'replies'],
  client: ['client message', 'client messages'],
  other: ['other message', 'other messages'],
  fault: ['start or end of a fault', 'starts or ends of faults'],
} as const;

export function classifyForFold({ parsed }: RecordedMessage): keyof typeof foldLabels {
  if (parsed.kind === 'AppendEntries') {
    if (parsed.count > 0) return 'entries';

    // Without `termRanges`, the message may hold entries that we could not read.
    return parsed.termRanges ? 'heartbeat' : 'other';
  }
  if (parsed.kind === 'RequestVote') return 'vote';
  if (parsed.kind === 'Reply') return 'reply';
  return parsed.kind === 'Client' ? 'client' : 'other';
}

/** What the latest messages of a node have shown of it. It may have changed since. */
export interface ObservedNodeState {
  readonly term: number;
  readonly role?: 'candidate' | 'leader' | undefined;
}

/**
 * Returns what is known of a message's sender after the message. A reply's `to` is the kind of
 * request that it answers.
 */
export function inferNodeState(
  { parsed }: RecordedMessage,
  before: ObservedNodeState | undefined,
): ObservedNodeState | undefined {
  const { kind, term } = parsed;
  if (term === undefined) return before;
  // A thread may print a message of an older term late.
  if (before && term < before.term) return before;

  if (kind === 'RequestVote') return { term, role: 'candidate' };
  if (kind === 'AppendEntries' || kind === 'InstallSnapshot') return { term, role: 'leader' };

  // A pre-vote is for a term that nobody is in yet, and a reply without a name may be to one.
  if (kind !== 'Reply' || parsed.to === undefined || parsed.to === 'PreVote') return before;
  if (term !== before?.term) return { term };

  // Within a term, a refusal leaves the role as it is. But a candidate that answers a leader of its
  // term may have stepped down, even if it refuses the entries.
  const keepsRole =
    parsed.to === 'RequestVote'
      ? !parsed.voteGranted
      : parsed.success === false && before.role === 'leader';
  return keepsRole ? before : { term };
}

const maxItems = 6;
const maxStringLength = 200;
const maxJsonLength = 1500;

/**
 * A long list loses its middle, so that the fields after it still show. The field `gob` of a Go
 * program is left out, because it repeats the other fields as bytes.
 */
export function formatBodyAsJson(body: MessageBody): string {
  const shorten = (_: string, value: unknown): unknown => {
    if (typeof value === 'string') return truncateToChars(value, maxStringLength);
    if (!Array.isArray(value) || value.length <= maxItems) return value;
    const items: readonly unknown[] = value;
    return [...items.slice(0, 2), `… ${items.length - 4} more …`, ...items.slice(-2)];
  };
  return truncateToChars(JSON.stringify({ ...body, gob: undefined }, shorten), maxJsonLength);
}
