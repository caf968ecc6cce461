// Decides what a node's message means. A program may use one struct for all messages, so that an AppendEntriesReply also has
// `voteGranted: false`. In Raft's own messages, a field therefore counts only where it belongs.

import { isReply } from '../node/contract.ts';
import { isZeroValue } from './fields.ts';

/** A message or any other event, from a run or from a trace. */
interface Typed {
  readonly type: string;
}

const voteRequest = ['lastLogIndex', 'lastLogTerm'];

/** The fields of Raft's messages besides the term (Figures 2 and 13). Any other type is the node's own. */
const fieldsByType = new Map<string, readonly string[]>([
  ['RequestVote', voteRequest],
  ['RequestVoteReply', ['voteGranted']],
  ['PreVote', voteRequest],
  ['PreVoteReply', ['voteGranted']],
  ['AppendEntries', ['prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit']],
  ['AppendEntriesReply', ['success']],
  ['InstallSnapshot', ['lastIncludedIndex', 'lastIncludedTerm', 'offset', 'data', 'done']],
  ['InstallSnapshotReply', ['success']],
  ['TimeoutNow', []],
]);

/** A field as the node wrote it. */
export const messageField = (message: Typed, name: string): unknown => Reflect.get(message, name);

const belongsIn = ({ type }: Typed, name: string) => fieldsByType.get(type)?.includes(name) ?? true;

function flagIn(message: Typed, name: string): boolean | undefined {
  const value = messageField(message, name);
  return typeof value === 'boolean' && belongsIn(message, name) ? value : undefined;
}

/** Whether a message grants a vote or a pre-vote. Undefined if it doesn't say. */
export const voteGrantedOf = (message: Typed) => flagIn(message, 'voteGranted');

/** Whether a message accepts what a leader sent. Undefined if it doesn't say. */
export const successOf = (message: Typed) => flagIn(message, 'success');

export const isPositiveReply = (message: Typed): boolean =>
  voteGrantedOf(message) === true || successOf(message) === true;

/** True for a reply that says no. In a type of the node's own, the name tells which field holds the answer. */
export const isNo = (message: Typed): boolean =>
  isReply(message) &&
  (message.type.includes('Vote') ? voteGrantedOf : successOf)(message) === false;

/**
 * Whether a follower may be rejecting what its leader sent. Go's `omitempty` leaves out `success: false`, but a node may also answer
 * in a field of its own. So this is good for choosing a message to delay, and no proof.
 */
export const mayBeRejection = (message: Typed): boolean =>
  message.type === 'AppendEntriesReply' ? !successOf(message) : successOf(message) === false;

/**
 * Whether a message can be read as a refusal. Use this to excuse its sender: either field will do in a type of the node's own, and
 * in a snapshot's reply, to which Figure 13 gives neither.
 */
export function mayBeRefusal(message: Typed): boolean {
  if (message.type === 'RequestVoteReply') return !voteGrantedOf(message);
  if (message.type === 'InstallSnapshotReply') {
    return (successOf(message) ?? messageField(message, 'voteGranted')) === false;
  }
  return mayBeRejection(message) || voteGrantedOf(message) === false;
}

/** Whether a message answers a request for a vote or a pre-vote. */
export const isVoteReply = (message: Typed): boolean =>
  fieldsByType.get(message.type)?.includes('voteGranted') ?? 'voteGranted' in message;

/** True for a request for a pre-vote, and for a vote's request or reply with the flag `preVote`. */
export function isPreVote(message: Typed): boolean {
  const { type } = message;
  if (type.endsWith('PreVote')) return true;
  return (
    messageField(message, 'preVote') === true && (type.includes('Vote') || !fieldsByType.has(type))
  );
}

export const isPreVoteReply = (message: Typed): boolean =>
  message.type.endsWith('PreVoteReply') || (isReply(message) && isPreVote(message));

export const isGrantedVote = (message: Typed): boolean =>
  message.type === 'RequestVoteReply' && !isPreVote(message) && isPositiveReply(message);

/**
 * A message's term. Undefined if it has none, or if it may be a term that has not begun (thesis §9.6): that of a request for a
 * pre-vote, of its grant, and of a reply with the flag `preVote`, which may echo the request.
 */
export function startedTermOf(message: Typed): number | undefined {
  const term = messageField(message, 'term');
  const isAboutNextTerm = isPreVote(message) || (isPreVoteReply(message) && voteGrantedOf(message));
  return typeof term === 'number' && !isAboutNextTerm ? term : undefined;
}

/** The entries that a message carries. Go writes an empty list as null. Undefined if the message has no such list. */
export function messageEntriesOf(message: Typed): readonly unknown[] | undefined {
  const entries = messageField(message, 'entries');
  if (entries === null) return [];
  return Array.isArray(entries) ? entries : undefined;
}

const usualFields = new Set([...fieldsByType.values(), 'preVote', 'command', 'client'].flat());

/**
 * A message to show, without the empty fields of other kinds of message. That it shares a struct with them shows in an answer that
 * doesn't belong there. Any other message stays as it is.
 */
export function withoutUnusedFields<Shown extends Typed>(message: Shown): Shown {
  const isForeign = (name: string) => name in message && !belongsIn(message, name);
  if (!isForeign('voteGranted') && !isForeign('success')) return message;
  // A follower's `matchIndex: 0` may be the very mistake, and so may a 0 in a field that has another name than in the paper.
  const needsOwnFields =
    belongsIn(message, 'success') ||
    fieldsByType.get(message.type)?.some((name) => !(name in message));
  const isUnused = (name: string, value: unknown) =>
    name !== 'term' &&
    isZeroValue(value) &&
    isForeign(name) &&
    (usualFields.has(name) || !needsOwnFields);
  const used = Object.entries(message).filter(([name, value]) => !isUnused(name, value));
  return Object.fromEntries(used) as Shown;
}
