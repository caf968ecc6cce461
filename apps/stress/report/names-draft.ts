// Drafts a names file for what keeps rules off. Each new line has a question mark, so no guess counts until the user has confirmed it.

import { isRecord } from '../../../lib/node/canonical.ts';
import type { Need } from '../judge/checks.ts';
import { noType } from '../judge/fields.ts';
import type { Judge } from '../judge/judge.ts';
import { isData } from '../judge/message.ts';
import type { Field, Kind, Names } from '../judge/names.ts';
import { undecided, usualField, usualKind } from '../judge/names.ts';
import type { Word } from '../judge/vocabulary.ts';
import { isConstant } from '../judge/vocabulary.ts';
import { messageRules } from './coverage.ts';

/** The messages that would have shown each thing. */
const shownBy: Partial<Record<Need, string>> = {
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
const unreadIn = ({ unread }: Word) =>
  [...unread].filter(
    ([name, value]) => !namesNode.test(name) && (!isRecord(value) || isData(value)),
  );

/** The types of message in which something is not read that might turn a rule on. */
export function suspectsOf({ vocabulary }: Judge): Word[] {
  const lacks = messageRules.flatMap((rule) => vocabulary.lacks(rule));
  if (lacks.length === 0) return [];
  return [...vocabulary.words.values()].filter(
    (word) =>
      word.means === undefined ||
      (lacks.some((need) => shownBy[need] === word.means) &&
        (word.because !== undefined || unreadIn(word).length > 0)),
  );
}

/** What keeps rules off in one type of message, for a reader. */
export function saySuspect(word: Word): string {
  const { type, means, because } = word;
  const names = unreadIn(word).map(([name]) => name);
  const fault = means ? 'is read only in part' : 'is not understood';
  const rest = names.length > 0 ? ` Fields not read: ${names.join(', ')}.` : '';
  return `${type} ${fault}${because ? `, because ${because}` : ''}.${rest}`;
}

function guessKind(type: string): Kind | undefined {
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
function guessField(name: string, value: unknown, kind = ''): [string, Field | undefined] {
  const isVote = kind.includes('Vote');
  if (name.startsWith('entries.')) return [name, /term|epoch/i.test(name) ? 'term' : undefined];
  if (/reply/i.test(kind)) {
    const answer = isVote ? 'voteGranted' : 'success';
    const isAnswer = ['voteGranted', 'success'].includes(usualField(name)?.[0] ?? '');
    if (isAnswer && isConstant(value)) return [`${name}=${value}`, answer];
    if (typeof value !== 'boolean') return [name, undefined];
    return [/reject|den[iy]|refus|fail/i.test(name) ? `${name}=false` : name, answer];
  }
  if (isData(value) && kind === 'AppendEntries')
    return [name, Array.isArray(value) ? 'entries' : 'ignore'];
  if (typeof value !== 'number' || value === 0 || !(isVote || kind === 'AppendEntries'))
    return [name, undefined];
  if (/commit/i.test(name)) return [name, 'leaderCommit'];
  if (/term/i.test(name)) return [name, isVote ? 'lastLogTerm' : 'prevLogTerm'];
  if (/index|idx/i.test(name)) return [name, isVote ? 'lastLogIndex' : 'prevLogIndex'];
  return [name, undefined];
}

/** True if another field of the message already has this meaning. */
const isTaken = ({ read }: Word, guess = '') => guess !== 'ignore' && read.has(guess);

/** The text of the draft, which keeps the names that were `given`. Undefined if there is nothing to ask. */
export function namesDraft(judge: Judge, given: Names): string | undefined {
  const types = new Map<string, string>(given.types);
  const fields = new Map<string, string>(given.fields);
  const ask = (section: Map<string, string>, name: string, guess = '') => {
    if (!section.has(name)) section.set(name, `${guess}${undecided}`);
  };
  for (const word of suspectsOf(judge)) {
    // A names file has the innermost type of a message in an envelope.
    const type = word.type.slice(word.type.lastIndexOf('/') + 1);
    const known = word.means ?? given.types.get(type) ?? usualKind(type);
    const hasType = type !== noType;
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
