// Gives messages the short labels that pictures put on their arrows, such as "vote for me", and
// tells routine messages from interesting ones. It covers the messages of Raft and of Paxos.

import { isNo } from '../../node-readers/messages.ts';
import { fieldOf } from '../moment/step-summary.ts';
import type { Message } from '../../node/contract.ts';
import type { Entry } from '../../node/log.ts';
import { isEntry } from '../../trace/format-values.ts';

export function listSentEntries(message: Message): Entry[] {
  const entries = fieldOf(message, 'entries');
  return Array.isArray(entries) ? entries.filter(isEntry) : [];
}

/** Shortens `voters A B C` to `voters ABC`, and `voters A B C and C D E` to `ABC + CDE`. */
export function abbreviateCommand(command: string): string {
  if (!command.startsWith('voters ')) return command;
  const groups = command.slice('voters '.length).replaceAll(' ', '').split('and');
  return groups.length > 1 ? groups.join(' + ') : `voters ${groups.join('')}`;
}

/** A snapshot may be sent in chunks, so the label says which part of it a message carries. */
function formatSnapshotLabel(message: Message): string {
  const isFirst = !fieldOf(message, 'offset');
  const isLast = fieldOf(message, 'done') !== false;
  const lastIndex = fieldOf(message, 'lastIncludedIndex');
  const snapshot = typeof lastIndex === 'number' ? `snapshot 1–${lastIndex}` : 'snapshot';

  if (isFirst && isLast) return snapshot;
  if (isFirst) return `start of ${snapshot}`;
  return isLast ? `end of ${snapshot}` : `more of ${snapshot}`;
}

function formatSnapshotReplyLabel(message: Message): string {
  if (fieldOf(message, 'installed')) return 'installed';

  // The `offset` is optional, and without it we can't tell what the follower asks for.
  const offset = fieldOf(message, 'offset');
  if (typeof offset !== 'number') return 'reply';
  return offset === 0 ? 'start over' : 'send more';
}

/** Returns a label such as `my vote`, `x=1`, or `heartbeat`. An unknown message gets its type. */
export function formatShortLabel(message: Message): string {
  const { type } = message;
  const isYes = !isNo(message);
  if (type === 'AppendEntries') {
    const entries = listSentEntries(message);
    if (entries.length > 1) return `${entries.length} entries`;
    return entries[0] ? abbreviateCommand(entries[0].command) : 'heartbeat';
  }

  const term = String(fieldOf(message, 'term'));
  const value = fieldOf(message, 'value');
  const accepted = fieldOf(message, 'accepted');
  const labels: Readonly<Record<string, string>> = {
    Heartbeat: 'heartbeat',
    HeartbeatReply: isYes ? 'ok' : 'rejected',
    AppendEntriesReply: isYes ? 'ok' : 'rejected',
    RequestVote: 'vote for me',
    RequestVoteReply: isYes ? 'my vote' : 'no vote',
    PreVote: 'pre-vote?',
    PreVoteReply: isYes ? 'would vote' : 'would not',
    InstallSnapshot: formatSnapshotLabel(message),
    InstallSnapshotReply: formatSnapshotReplyLabel(message),
    TimeoutNow: 'take over',
    Prepare: 'promise?',
    // A PrepareReply has no yes or no. It names the term that its sender has promised, which in a
    // refusal is a rival's term. So one label serves for both.
    PrepareReply: isEntry(accepted)
      ? `promised ${term}, has ${accepted.command}`
      : `promised term ${term}`,
    Accept: `accept ${String(value)}`,
    AcceptReply: isYes ? 'accepted' : 'rejected',
    Chosen: `${String(value)} is chosen`,
  };
  return Object.hasOwn(labels, type) ? (labels[type] ?? type) : type;
}

/**
 * Some replies have no field for a rejection (Figure 13). True if this is such a reply, and it
 * rejects by carrying a term newer than its receiver's.
 */
export const rejectsByTerm = (message: Message, receiverTerm: number): boolean =>
  (message.type === 'InstallSnapshotReply' || message.type === 'PrepareReply') &&
  Number(fieldOf(message, 'term')) > receiverTerm;

/** Returns the label as a noun, for a message that was lost or ignored: `rejection`, `B’s vote`. */
export function formatMessageAsNoun(message: Message): string {
  const { type, from } = message;
  if (isNo(message) && (isReplicationReply(message) || type === 'AcceptReply')) return 'rejection';
  return type === 'RequestVoteReply' && !isNo(message)
    ? `${from}’s vote`
    : formatShortLabel(message);
}

const isReplicationReply = ({ type }: Message): boolean =>
  type === 'HeartbeatReply' || type === 'AppendEntriesReply';

export const isHeartbeat = (message: Message): boolean =>
  message.type === 'Heartbeat' ||
  (message.type === 'AppendEntries' && listSentEntries(message).length === 0);

/** True if the message has exactly one entry, with this command. */
export function carriesOnly(message: Message, command: string): boolean {
  const entries = listSentEntries(message);
  return entries.length === 1 && entries[0]?.command === command;
}

/** True for what nodes send all the time: heartbeats, and replies that say only yes. */
export const isRoutine = (message: Message): boolean =>
  isHeartbeat(message) || (isReplicationReply(message) && !isNo(message));
