// Says what a message means, in a word or two.

import { isNo } from '../../meaning/messages.ts';
import { fieldOf } from '../moment/step-summary.ts';
import type { Message } from '../../node/contract.ts';
import type { Entry } from '../../node/log.ts';
import { isEntry } from '../../trace/format-values.ts';

export function listSentEntries(message: Message): Entry[] {
  const entries = fieldOf(message, 'entries');
  return Array.isArray(entries) ? entries.filter(isEntry) : [];
}

/** `voters A B C` is `voters ABC`, and `voters A B C and C D E` is `ABC + CDE`. */
export function abbreviateCommand(command: string): string {
  if (!command.startsWith('voters ')) return command;
  const groups = command.slice('voters '.length).replaceAll(' ', '').split('and');
  return groups.length > 1 ? groups.join(' + ') : `voters ${groups.join('')}`;
}

/** A reply's `offset` is optional, and without it we can't tell what the follower asks for. */
const sayWantedChunk = (offset: unknown): string =>
  typeof offset !== 'number' ? 'reply' : offset === 0 ? 'start over' : 'send more';

/** `vote for me`, `my vote`, `x=1`, `heartbeat`. */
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
  const isFirst = !fieldOf(message, 'offset');
  const isLast = fieldOf(message, 'done') !== false;
  const upTo = fieldOf(message, 'lastIncludedIndex');
  const part = isFirst ? (isLast ? '' : 'start of ') : isLast ? 'end of ' : 'more of ';
  const words: Readonly<Record<string, string>> = {
    Heartbeat: 'heartbeat',
    HeartbeatReply: isYes ? 'ok' : 'rejected',
    AppendEntriesReply: isYes ? 'ok' : 'rejected',
    RequestVote: 'vote for me',
    RequestVoteReply: isYes ? 'my vote' : 'no vote',
    PreVote: 'pre-vote?',
    PreVoteReply: isYes ? 'would vote' : 'would not',
    InstallSnapshot: `${part}snapshot ${typeof upTo === 'number' ? `1–${upTo}` : ''}`.trim(),
    InstallSnapshotReply: fieldOf(message, 'installed')
      ? 'installed'
      : sayWantedChunk(fieldOf(message, 'offset')),
    TimeoutNow: 'take over',
    Prepare: 'promise?',
    // A refusal is the same message with a rival's term, so the words must be true of both.
    PrepareReply: isEntry(accepted)
      ? `promised ${term}, has ${accepted.command}`
      : `promised term ${term}`,
    Accept: `accept ${String(value)}`,
    AcceptReply: isYes ? 'accepted' : 'rejected',
    Chosen: `${String(value)} is chosen`,
  };
  return Object.hasOwn(words, type) ? (words[type] ?? type) : type;
}

/** True for a reply that has no field for a rejection, and rejects by a term newer than its receiver's (Fig. 13). */
export const rejectsByTerm = (message: Message, receiverTerm: number): boolean =>
  (message.type === 'InstallSnapshotReply' || message.type === 'PrepareReply') &&
  Number(fieldOf(message, 'term')) > receiverTerm;

/** The gist as a noun, for a message that was lost or ignored: `rejection`, `B’s vote`. */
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
