// Drafts a names file for what keeps rules off. Each new line has a question mark, so no guess counts until the user has confirmed it.

import { isRecord } from '../../../lib/node/canonical.ts';
import type { MessageFeature } from '../judge/checks.ts';
import { missingTypeLabel } from '../judge/fields.ts';
import type { StressJudge } from '../judge/judge.ts';
import { looksLikePayload } from '../judge/message.ts';
import type { RaftFieldName, RaftMessageKind, NameMapping } from '../judge/names.ts';
import { undecidedMark, inferRaftField, inferMessageKind } from '../judge/names.ts';
import type { MessageTypeStats } from '../judge/message-coverage.ts';
import { looksLikeEnumValue } from '../judge/message-coverage.ts';
import { messageRules } from './coverage.ts';

/** The messages that would have shown each thing. */
const shownBy: Partial<Record<MessageFeature, string>> = {
  'lastLogIndex and lastLogTerm': 'RequestVote',
  'the field voteGranted': 'the reply to RequestVote',
  'entries with their place and term': 'AppendEntries',
  'the field leaderCommit': 'AppendEntries',
  'the field success': 'the reply to AppendEntries',
};

/** The name of a node is no field of ours. */
const namesNode =
  /^(from|to|src|dest|((leader|candidate|sender|follower|node|server)[_-]?)?(id)?)$/i;

/** An object that was always empty keeps nothing off. */
const unreadIn = ({ unread }: MessageTypeStats) =>
  [...unread].filter(
    ([name, value]) => !namesNode.test(name) && (!isRecord(value) || looksLikePayload(value)),
  );

/** The types of message in which something is not read that might turn a rule on. */
export function listUnreadMessageTypes({
  messageCoverage: vocabulary,
}: StressJudge): MessageTypeStats[] {
  const lacks = messageRules.flatMap((rule) => vocabulary.listMissingFeatures(rule));
  if (lacks.length === 0) return [];
  return [...vocabulary.messageTypes.values()].filter(
    (word) =>
      word.means === undefined ||
      (lacks.some((need) => shownBy[need] === word.means) &&
        (word.because !== undefined || unreadIn(word).length > 0)),
  );
}

/** What keeps rules off in one type of message, for a reader. */
export function describeUnreadMessageType(word: MessageTypeStats): string {
  const { type, means, because } = word;
  const names = unreadIn(word).map(([name]) => name);
  const fault = means ? 'is read only in part' : 'is not understood';
  const rest = names.length > 0 ? ` Fields not read: ${names.join(', ')}.` : '';
  return `${type} ${fault}${because ? `, because ${because}` : ''}.${rest}`;
}

function guessKind(type: string): RaftMessageKind | undefined {
  const request = /pre.?vote/i.test(type)
    ? 'PreVote'
    : /vote|elect/i.test(type)
      ? 'RequestVote'
      : /snap/i.test(type)
        ? 'InstallSnapshot'
        : /app|replicate/i.test(type)
          ? 'AppendEntries'
          : undefined;
  return request && (/res|reply|ack/i.test(type) ? `${request}Reply` : request);
}

/** A line for a field: its name, perhaps with a value, and what it might mean. */
function guessField(name: string, value: unknown, kind = ''): [string, RaftFieldName | undefined] {
  const isVote = kind.includes('Vote');
  if (name.startsWith('entries.')) return [name, /term|epoch/i.test(name) ? 'term' : undefined];
  if (/reply/i.test(kind)) {
    const answer = isVote ? 'voteGranted' : 'success';
    const isAnswer = ['voteGranted', 'success'].includes(inferRaftField(name)?.[0] ?? '');
    if (isAnswer && looksLikeEnumValue(value)) return [`${name}=${value}`, answer];
    if (typeof value !== 'boolean') return [name, undefined];
    return [/reject|den[iy]|refus|fail/i.test(name) ? `${name}=false` : name, answer];
  }
  if (looksLikePayload(value) && kind === 'AppendEntries') {
    return [name, Array.isArray(value) ? 'entries' : 'ignore'];
  }
  if (typeof value !== 'number' || value === 0 || !(isVote || kind === 'AppendEntries')) {
    return [name, undefined];
  }
  if (/commit/i.test(name)) return [name, 'leaderCommit'];
  if (/term/i.test(name)) return [name, isVote ? 'lastLogTerm' : 'prevLogTerm'];
  if (/index|idx/i.test(name)) return [name, isVote ? 'lastLogIndex' : 'prevLogIndex'];
  return [name, undefined];
}

/** True if another field of the message already has this meaning. */
const isTaken = ({ read }: MessageTypeStats, guess = '') => guess !== 'ignore' && read.has(guess);

/** The text of the draft, which keeps the names that were `given`. Undefined if there is nothing to ask. */
export function draftNamesFile(judge: StressJudge, given: NameMapping): string | undefined {
  const types = new Map<string, string>(given.types);
  const fields = new Map<string, string>(given.fields);
  const ask = (section: Map<string, string>, name: string, guess = '') => {
    if (!section.has(name)) section.set(name, `${guess}${undecidedMark}`);
  };
  for (const word of listUnreadMessageTypes(judge)) {
    // A names file has the innermost type of a message in an envelope.
    const type = word.type.slice(word.type.lastIndexOf('/') + 1);
    const known = word.means ?? given.types.get(type) ?? inferMessageKind(type);
    const hasType = type !== missingTypeLabel;
    if (!known && hasType) ask(types, type, guessKind(type));
    for (const [name, value] of unreadIn(word)) {
      const [key, guess] = guessField(name, value, known ?? guessKind(type));
      if (key.startsWith('entries.')) ask(fields, key, guess);
      else ask(fields, hasType ? `${type}.${key}` : key, isTaken(word, guess) ? '' : guess);
    }
  }
  if (types.size + fields.size === given.types.size + given.fields.size) return undefined;
  const draft = { types: Object.fromEntries(types), fields: Object.fromEntries(fields) };
  return `${JSON.stringify(draft, undefined, 2)}\n`;
}
