// The judge of a stress run guesses what a program's message types and fields mean. Where it can't,
// some rules stay off until the user explains the names in a names file (`--names`). This file
// finds the messages that are to blame, and drafts that file. Each new line has a question mark, so
// that no guess counts until the user has confirmed it.

import { missingTypeLabel } from '../judge/fields.ts';
import type { StressJudge } from '../judge/judge.ts';
import { looksLikePayload } from '../judge/message.ts';
import type { RaftFieldName, RaftMessageKind, NameMapping } from '../judge/names.ts';
import { undecidedMark, inferRaftField, inferMessageKind } from '../judge/names.ts';
import type { MessageTypeStats } from '../judge/message-coverage.ts';
import { looksLikeEnumValue } from '../judge/message-coverage.ts';
import {
  listTypesThatHideRules,
  listUnreadFields,
  messageKindByFeature,
} from '../judge/unknown-names.ts';
import { messageRules } from './coverage.ts';

/** Lists the message types whose unread parts might turn a rule on. */
export function listUnreadMessageTypes({ messageCoverage }: StressJudge): MessageTypeStats[] {
  const missingFeatures = messageRules.flatMap((rule) => messageCoverage.listMissingFeatures(rule));
  if (missingFeatures.length === 0) return [];

  const hidingRules = listTypesThatHideRules(messageCoverage);
  return [...messageCoverage.messageTypes.values()].filter((stats) => {
    const isUnderstood = stats.means !== undefined;
    if (!isUnderstood || hidingRules.includes(stats)) return true;

    const shouldHaveFeature = missingFeatures.some(
      (feature) => messageKindByFeature[feature] === stats.means,
    );
    const isPartlyRead = stats.because !== undefined || listUnreadFields(stats).length > 0;
    return shouldHaveFeature && isPartlyRead;
  });
}

/** Tells the user what could not be read in one type of message. */
export function describeUnreadMessageType(stats: MessageTypeStats): string {
  const { type, means, because } = stats;
  const names = listUnreadFields(stats).map(([name]) => name);
  const fault = means ? 'is only partly understood' : 'is not understood';
  const rest = names.length > 0 ? ` Fields not read: ${names.join(', ')}.` : '';
  const reason = because ? `, because ${because}` : '';
  return `The message type ${type} ${fault}${reason}.${rest}`;
}

/** The first match counts, so `pre_vote` is not taken for a vote. */
const requestPatterns = [
  [/pre.?vote/i, 'PreVote'],
  [/vote|elect/i, 'RequestVote'],
  [/snap/i, 'InstallSnapshot'],
  [/app|replicate/i, 'AppendEntries'],
] as const;

/** For example, `elect_ack` is guessed to be a RequestVoteReply. */
function guessKind(type: string): RaftMessageKind | undefined {
  const match = requestPatterns.find(([pattern]) => pattern.test(type));
  if (!match) return undefined;

  const [, request] = match;
  return /res|reply|ack/i.test(type) ? `${request}Reply` : request;
}

/** A line of the draft. The key is a field's name, perhaps with a value, as in `rejected=false`. */
type FieldGuess = [key: string, meaning: RaftFieldName | undefined];

/** `value` is a sample of the field, and `kind` is the known or guessed kind of its message. */
function guessField(name: string, value: unknown, kind = ''): FieldGuess {
  if (name.startsWith('entries.')) return [name, /term|epoch/i.test(name) ? 'term' : undefined];
  if (/reply/i.test(kind)) return guessReplyField(name, value, kind);
  return [name, guessRequestField(name, value, kind)];
}

function guessReplyField(name: string, value: unknown, kind: string): FieldGuess {
  const meaning = kind.includes('Vote') ? 'voteGranted' : 'success';

  // If the answer is not a boolean, the key must name the value that means yes.
  const fieldByName = inferRaftField(name)?.[0];
  const isNamedLikeAnswer = fieldByName === 'voteGranted' || fieldByName === 'success';
  if (isNamedLikeAnswer && looksLikeEnumValue(value)) return [`${name}=${value}`, meaning];
  if (typeof value !== 'boolean') return [name, undefined];

  const isNegated = /reject|den[iy]|refus|fail/i.test(name);
  return [isNegated ? `${name}=false` : name, meaning];
}

function guessRequestField(name: string, value: unknown, kind: string): RaftFieldName | undefined {
  const isVote = kind.includes('Vote');
  const isAppend = kind === 'AppendEntries';
  if (!isVote && !isAppend) return undefined;
  // In an AppendEntries, we guess that a list is the entries, and other bulky data is harmless.
  if (isAppend && looksLikePayload(value)) return Array.isArray(value) ? 'entries' : 'ignore';

  // A program with one struct for all messages sends zero in the fields that it does not use.
  if (typeof value !== 'number' || value === 0) return undefined;
  if (/commit/i.test(name)) return 'leaderCommit';
  if (/term/i.test(name)) return isVote ? 'lastLogTerm' : 'prevLogTerm';
  if (/index|idx/i.test(name)) return isVote ? 'lastLogIndex' : 'prevLogIndex';
  return undefined;
}

/** True if another field of the message already has this meaning. */
const isTaken = ({ read }: MessageTypeStats, guess = '') => guess !== 'ignore' && read.has(guess);

/**
 * The text of the draft, which keeps the names that were `given`. Undefined if there is nothing to
 * ask.
 */
export function draftNamesFile(judge: StressJudge, given: NameMapping): string | undefined {
  const types = new Map<string, string>(given.types);
  const fields = new Map<string, string>(given.fields);
  const ask = (section: Map<string, string>, name: string, guess = '') => {
    if (!section.has(name)) section.set(name, `${guess}${undecidedMark}`);
  };

  for (const stats of listUnreadMessageTypes(judge)) {
    // A names file has the innermost type of a nested message: `vote` for `raft/vote`.
    const type = stats.type.slice(stats.type.lastIndexOf('/') + 1);
    const kindByName = given.types.get(type) ?? inferMessageKind(type);
    // `means` is what the judge took the message for, such as 'the reply to RequestVote'.
    const knownKind = stats.means ?? kindByName;
    const hasType = type !== missingTypeLabel;
    if (!knownKind && hasType) ask(types, type, guessKind(type));

    for (const [name, value] of listUnreadFields(stats)) {
      const [key, guess] = guessField(name, value, knownKind ?? guessKind(type));
      if (key.startsWith('entries.')) {
        ask(fields, key, guess);
      } else {
        const qualifiedKey = hasType ? `${type}.${key}` : key;
        ask(fields, qualifiedKey, isTaken(stats, guess) ? undefined : guess);
      }
    }
  }

  const hasQuestions = types.size + fields.size > given.types.size + given.fields.size;
  if (!hasQuestions) return undefined;
  const draft = { types: Object.fromEntries(types), fields: Object.fromEntries(fields) };
  return `${JSON.stringify(draft, undefined, 2)}\n`;
}
