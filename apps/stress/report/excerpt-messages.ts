// Reads single messages of a recording without judging them, and tells routine traffic from the rest.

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

/** Elections and snapshots are not routine. Neither is what we don't understand. */
export const isRoutineMessage = ({ parsed: says }: RecordedMessage): boolean =>
  says.kind === 'Client' ||
  says.kind === 'AppendEntries' ||
  (says.kind === 'Reply' && (says.to ?? 'AppendEntries') === 'AppendEntries');

/** What is counted where messages are folded, in the singular and the plural. */
export const foldLabels = {
  heartbeat: ['heartbeat', 'heartbeats'],
  entries: ['message with entries', 'messages with entries'],
  vote: ['request for a vote', 'requests for votes'],
  reply: ['reply', 'replies'],
  client: ['client message', 'client messages'],
  other: ['other message', 'other messages'],
  fault: ['start or end of a fault', 'starts or ends of faults'],
} as const;

export function classifyForFold({ parsed: says }: RecordedMessage): keyof typeof foldLabels {
  if (says.kind === 'AppendEntries') {
    return says.count > 0 ? 'entries' : says.termRanges ? 'heartbeat' : 'other';
  }
  if (says.kind === 'RequestVote') return 'vote';
  if (says.kind === 'Reply') return 'reply';
  return says.kind === 'Client' ? 'client' : 'other';
}

/** What the latest messages of a node have shown of it. It may have changed since. */
export interface ObservedNodeState {
  readonly term: number;
  readonly role?: 'candidate' | 'leader' | undefined;
}

export function inferNodeState(
  { parsed: says }: RecordedMessage,
  before: ObservedNodeState | undefined,
): ObservedNodeState | undefined {
  const { kind, term } = says;
  // A thread may print a message of an older term late.
  if (term === undefined || term < (before?.term ?? term)) return before;
  if (kind === 'RequestVote') return { term, role: 'candidate' };
  if (kind === 'AppendEntries' || kind === 'InstallSnapshot') return { term, role: 'leader' };
  // A pre-vote is for a term that nobody is in yet, and a reply without a name may be to one.
  if (kind !== 'Reply' || says.to === undefined || says.to === 'PreVote') return before;
  // A candidate that answers a leader of its term may have stepped down, even if it refuses the entries.
  const isNo = says.to === 'RequestVote' ? !says.voteGranted : says.success === false;
  const staysTheSame =
    term === before?.term && isNo && (says.to === 'RequestVote' || before.role === 'leader');
  return staysTheSame ? before : { term };
}

const maxItems = 6;
const maxJsonLength = 1500;

/** A long list loses its middle, so that the fields after it still show. A lab's `gob` only repeats the rest as bytes. */
export function formatBodyAsJson(body: MessageBody): string {
  const shortened = (_: string, value: unknown): unknown => {
    if (typeof value === 'string') return truncateToChars(value, 200);
    if (!Array.isArray(value) || value.length <= maxItems) return value;
    const items: readonly unknown[] = value;
    return [...items.slice(0, 2), `… ${items.length - 4} more …`, ...items.slice(-2)];
  };
  return truncateToChars(JSON.stringify({ ...body, gob: undefined }, shortened), maxJsonLength);
}
