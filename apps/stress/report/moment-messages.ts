// Reads single messages of a recording without judging them, and tells routine traffic from the rest.

import type { NodeId } from '../../../lib/node/contract.ts';
import { FieldFinder } from '../judge/fields.ts';
import type { Sent } from '../judge/message.ts';
import { messageOf, sentOf } from '../judge/message.ts';
import type { Names } from '../judge/names.ts';
import type { Body, Recorded } from '../judge/recording.ts';
import { cutShort } from './words.ts';

export type Decode = (event: Recorded & { readonly type: 'send' }, line: number) => Sent;

/** Unlike a judge, a decoder can begin anywhere in a recording. */
export function decoderOf(nodes: readonly NodeId[], names: Names): Decode {
  const finder = new FieldFinder(names);
  return (event, line) => {
    const { from, to, body } = event;
    if (!nodes.includes(from) || !nodes.includes(to) || from === to) return sentOf(event, line);
    const fields = finder.of(body);
    return sentOf(event, line, fields.type, messageOf(body, fields, finder));
  };
}

/** Elections and snapshots are not routine. Neither is what we don't understand. */
export const isRoutine = ({ says }: Sent): boolean =>
  says.kind === 'Client' ||
  says.kind === 'AppendEntries' ||
  (says.kind === 'Reply' && (says.to ?? 'AppendEntries') === 'AppendEntries');

/** What is counted where messages are folded, in the singular and the plural. */
export const folds = {
  heartbeat: ['heartbeat', 'heartbeats'],
  entries: ['message with entries', 'messages with entries'],
  vote: ['request for a vote', 'requests for votes'],
  reply: ['reply', 'replies'],
  client: ['client message', 'client messages'],
  other: ['other message', 'other messages'],
  fault: ['start or end of a fault', 'starts or ends of faults'],
} as const;

export function foldOf({ says }: Sent): keyof typeof folds {
  if (says.kind === 'AppendEntries')
    return says.count > 0 ? 'entries' : says.parts ? 'heartbeat' : 'other';
  if (says.kind === 'RequestVote') return 'vote';
  if (says.kind === 'Reply') return 'reply';
  return says.kind === 'Client' ? 'client' : 'other';
}

/** What the latest messages of a node have shown of it. It may have changed since. */
export interface Seen {
  readonly term: number;
  readonly role?: 'candidate' | 'leader' | undefined;
}

export function seenIn({ says }: Sent, before: Seen | undefined): Seen | undefined {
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
export function jsonOf(body: Body): string {
  const shortened = (_: string, value: unknown): unknown => {
    if (typeof value === 'string') return cutShort(value, 200);
    if (!Array.isArray(value) || value.length <= maxItems) return value;
    const items: readonly unknown[] = value;
    return [...items.slice(0, 2), `… ${items.length - 4} more …`, ...items.slice(-2)];
  };
  return cutShort(JSON.stringify({ ...body, gob: undefined }, shortened), maxJsonLength);
}
