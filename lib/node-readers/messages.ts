// Interprets the messages of a node that we did not write. A student's program may use one struct
// for all messages, so that an AppendEntriesReply also has `voteGranted: false`. So in a "standard"
// message type, which `fieldsByType` lists, such a field counts only where it belongs. A node may
// also invent "custom" types, in which any field may count.

import { isReply } from '../node/contract.ts';
import { isZeroValue } from './fields.ts';

/** A message or any other event, from a run or from a trace. */
interface HasType {
  readonly type: string;
}

const voteRequestFields = ['lastLogIndex', 'lastLogTerm'];

/** The fields of each standard message type, besides the term (see Figures 2 and 13). */
const fieldsByType = new Map<string, readonly string[]>([
  ['RequestVote', voteRequestFields],
  ['RequestVoteReply', ['voteGranted']],
  ['PreVote', voteRequestFields],
  ['PreVoteReply', ['voteGranted']],
  ['AppendEntries', ['prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit']],
  ['AppendEntriesReply', ['success']],
  ['InstallSnapshot', ['lastIncludedIndex', 'lastIncludedTerm', 'offset', 'data', 'done']],
  ['InstallSnapshotReply', ['success']],
  ['TimeoutNow', []],
]);

/** Returns a field as the node wrote it, whether or not it belongs in that type of message. */
export const messageField = (message: HasType, name: string): unknown => Reflect.get(message, name);

/** Whether a field has a meaning in this message. In a custom type, every field may have one. */
const belongsIn = ({ type }: HasType, name: string) =>
  fieldsByType.get(type)?.includes(name) ?? true;

function readFlag(message: HasType, name: string): boolean | undefined {
  const value = messageField(message, name);
  return typeof value === 'boolean' && belongsIn(message, name) ? value : undefined;
}

/** Whether a message grants a vote or a pre-vote. Undefined if it doesn't say. */
export const voteGrantedOf = (message: HasType) => readFlag(message, 'voteGranted');

/** Whether a message accepts what a leader sent. Undefined if it doesn't say. */
export const successOf = (message: HasType) => readFlag(message, 'success');

export const isPositiveReply = (message: HasType): boolean =>
  voteGrantedOf(message) === true || successOf(message) === true;

/** True for a reply that says no. In a custom type, the type's name tells which field to read. */
export function isNo(message: HasType): boolean {
  if (!isReply(message)) return false;
  const answer = message.type.includes('Vote') ? voteGrantedOf(message) : successOf(message);
  return answer === false;
}

/**
 * Whether a follower may be rejecting what its leader sent. An AppendEntriesReply without `success`
 * counts, because Go's `omitempty` leaves out `success: false`. But the node may also answer in a
 * custom field, so the result is good for choosing a message to delay, and is no proof.
 */
export function mayBeRejection(message: HasType): boolean {
  const success = successOf(message);
  if (success === undefined) return message.type === 'AppendEntriesReply';
  return !success;
}

/**
 * Whether a message can be read as a refusal of any kind. Use this to excuse its sender, not to
 * blame it. In a custom type, either `success` or `voteGranted` may carry the refusal.
 */
export function mayBeRefusal(message: HasType): boolean {
  // A missing `voteGranted` counts as false, as with `success` above.
  if (message.type === 'RequestVoteReply') return voteGrantedOf(message) !== true;

  // Figure 13 gives this reply no flag, so a node without `success` may borrow `voteGranted`.
  if (message.type === 'InstallSnapshotReply') {
    return (successOf(message) ?? messageField(message, 'voteGranted')) === false;
  }
  return mayBeRejection(message) || voteGrantedOf(message) === false;
}

/** Whether a message answers a request for a vote or a pre-vote. */
export function isVoteReply(message: HasType): boolean {
  const fieldsOfType = fieldsByType.get(message.type);
  const isCustomType = fieldsOfType === undefined;
  return isCustomType ? 'voteGranted' in message : fieldsOfType.includes('voteGranted');
}

/** True for a PreVote request, and for a vote message or custom message with `preVote: true`. */
export function isPreVote(message: HasType): boolean {
  const { type } = message;
  if (type.endsWith('PreVote')) return true;
  if (messageField(message, 'preVote') !== true) return false;

  const isCustomType = !fieldsByType.has(type);
  return type.includes('Vote') || isCustomType;
}

export const isPreVoteReply = (message: HasType): boolean =>
  message.type.endsWith('PreVoteReply') || (isReply(message) && isPreVote(message));

export const isGrantedVote = (message: HasType): boolean =>
  message.type === 'RequestVoteReply' && !isPreVote(message) && isPositiveReply(message);

/**
 * Returns a message's term if that term has really begun. A pre-vote asks about a future term
 * (thesis §9.6), so the result is undefined for:
 * - a pre-vote request, and a reply that grants it;
 * - any reply with the flag `preVote`, because it may echo the request's term;
 * - a message without a term.
 */
export function startedTermOf(message: HasType): number | undefined {
  const term = messageField(message, 'term');
  const isAboutNextTerm = isPreVote(message) || (isPreVoteReply(message) && voteGrantedOf(message));
  return typeof term === 'number' && !isAboutNextTerm ? term : undefined;
}

/**
 * The entries that a message carries. Go writes an empty list as null. Undefined if the message has
 * no such list.
 */
export function messageEntriesOf(message: HasType): readonly unknown[] | undefined {
  const entries = messageField(message, 'entries');
  if (entries === null) return [];
  return Array.isArray(entries) ? entries : undefined;
}

const standardFields = new Set([...fieldsByType.values(), 'preVote', 'command', 'client'].flat());

/**
 * Prepares a message for display. If the node uses one struct for all messages, this removes the
 * empty fields that belong to other message types. The sign of such a struct is a `voteGranted` or
 * `success` where it doesn't belong. Any other message is returned as it is.
 */
export function withoutUnusedFields<Shown extends HasType>(message: Shown): Shown {
  const isForeign = (name: string) => name in message && !belongsIn(message, name);
  if (!isForeign('voteGranted') && !isForeign('success')) return message;

  // A custom field is one that the node's author has invented. Even an empty one may be the very
  // mistake that the reader is looking for, so it stays in two cases. In a follower's reply, it may
  // be a `matchIndex: 0`. And if a standard field is missing, it may be that field, renamed.
  const isFollowerReply = belongsIn(message, 'success');
  const lacksStandardField = fieldsByType.get(message.type)?.some((name) => !(name in message));
  const keepsCustomFields = isFollowerReply || lacksStandardField;

  const isUnused = (name: string, value: unknown) => {
    // The term belongs in every type of message, although `fieldsByType` doesn't list it.
    if (name === 'term') return false;
    if (!isZeroValue(value) || !isForeign(name)) return false;

    const isCustomField = !standardFields.has(name);
    return !isCustomField || !keepsCustomFields;
  };
  const used = Object.entries(message).filter(([name, value]) => !isUnused(name, value));
  return Object.fromEntries(used) as Shown;
}
