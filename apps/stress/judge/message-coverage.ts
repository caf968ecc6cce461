// Keeps count of which messages the judge has understood, and so of which rules it could check.

import type { MessageFields } from './fields.ts';
import type { ParsedMessage, RecordedMessage } from './message.ts';
import { looksLikePayload } from './message.ts';
import { normalizeSpelling } from './names.ts';
import type { MessageFeature, StressCheck } from './checks.ts';

/** The messages of one type that were read in the same way. */
export interface MessageTypeStats {
  readonly type: string;
  /** In the paper's terms, or undefined. */
  readonly means: string | undefined;
  /** Why some of them, or a part of them, could not be read. */
  because: string | undefined;
  /** True for a client's request, or the answer to it. */
  readonly isPassedOn: boolean;
  /** The fields that mean nothing to us, each with a value that it has had. Those of an entry begin with `entries.`. */
  readonly unread: Map<string, unknown>;
  /** The fields of ours that were read in it. */
  readonly read: Set<string>;
  count: number;
  /** The replies of which it is not certain what they answer. */
  unpaired: number;
}

const maxWords = 40;
const maxUnread = 16;

export class MessageCoverage {
  readonly messageTypes = new Map<string, MessageTypeStats>();
  private readonly found = new Set<MessageFeature>();

  /** `request` is the one that the message answers, if that is known. */
  see(
    { type, parsed: says }: RecordedMessage,
    fields: MessageFields,
    request: RecordedMessage | undefined,
  ): void {
    const isPassedOn = says.kind === 'Client';
    const means = meaningOf(says, request);
    const key = `${type} ${means}`;
    const because = 'because' in says ? says.because : undefined;
    const word = this.messageTypes.get(key) ?? {
      type,
      means,
      because,
      isPassedOn,
      unread: new Map<string, unknown>(),
      read: new Set<string>(),
      count: 0,
      unpaired: 0,
    };
    if (word.count === 0 && this.messageTypes.size < maxWords) this.messageTypes.set(key, word);
    word.count++;
    const odd = oddAnswersIn(fields);
    if (odd.length === 0) for (const field in fields.known) word.read.add(field);
    word.because ??= because;
    const isPuzzling = means === undefined || because !== undefined;
    const more = isPuzzling ? [...misplacedIn(fields), ...fieldsOfEntry(fields.known.entries)] : [];
    for (const [name, value] of [...fields.others, ...more, ...odd]) {
      if (
        word.unread.has(name)
          ? !looksLikePayload(word.unread.get(name)) && value
          : word.unread.size < maxUnread
      ) {
        word.unread.set(name, value);
      }
    }
    const note = (need: MessageFeature, isThere: unknown) => {
      if (isThere) this.found.add(need);
    };
    if (says.kind === 'RequestVote' || says.kind === 'AppendEntries') note(says.kind, true);
    if (says.kind === 'RequestVote') note('lastLogIndex and lastLogTerm', says.last);
    if (says.kind === 'AppendEntries') {
      note('entries with their place and term', says.termRanges?.length);
      note('the field leaderCommit', says.leaderCommit !== undefined);
    }
    if (says.kind !== 'Reply') return;
    if (!request) word.unpaired++;
    note('the field voteGranted', request?.parsed.kind === 'RequestVote' && says.voteGranted);
    note('the field success', request?.parsed.kind === 'AppendEntries' && says.success);
  }

  /** What a rule needs, and no message has shown. */
  listMissingFeatures({ needs }: StressCheck): readonly MessageFeature[] {
    return needs.filter((need) => !this.found.has(need));
  }
}

/** Beside entries, a name that usually belongs to RequestVote, such as etcd's `logTerm`, may be about the previous entry. */
function misplacedIn({ known, spelled }: MessageFields): MessageFields['others'] {
  if (!looksLikePayload(known.entries) || ('prevLogIndex' in known && 'prevLogTerm' in known)) {
    return [];
  }
  return (['lastLogIndex', 'lastLogTerm'] as const).flatMap((field) =>
    spelled[field] === undefined ? [] : [[spelled[field], known[field]] as const],
  );
}

/** An answer such as `VoteGranted: 1` is not read, because it may be one of several constants, and 0 may mean yes. */
function oddAnswersIn({ known, spelled }: MessageFields): MessageFields['others'] {
  if (!looksLikeEnumValue(known.voteGranted) && !looksLikeEnumValue(known.success)) return [];
  return (['voteGranted', 'success'] as const).flatMap((field) => {
    const name = spelled[field];
    const value = known[field];
    return name !== undefined && looksLikeEnumValue(value) ? [[name, value] as const] : [];
  });
}

export const looksLikeEnumValue = (value: unknown): value is number | string =>
  typeof value === 'number' || (typeof value === 'string' && !looksLikePayload(value));

/** The numbers in the first entry, unless one has a usual name for its term. */
function fieldsOfEntry(entries: unknown): MessageFields['others'] {
  const entry: unknown = Array.isArray(entries) ? entries[0] : entries;
  if (typeof entry !== 'object' || entry === null) return [];
  const numbers = Object.entries(entry)
    .slice(0, maxUnread)
    .filter(([, value]) => Number.isInteger(value));
  if (numbers.some(([name]) => normalizeSpelling(name) === 'term')) return [];
  return numbers.map(([name, value]) => [`entries.${name}`, value]);
}

function meaningOf(says: ParsedMessage, request: RecordedMessage | undefined): string | undefined {
  if (says.kind !== 'Reply') return says.kind === 'Unknown' ? undefined : says.kind;
  const answers = request?.parsed.kind ?? says.to;
  return answers && `the reply to ${answers}`;
}
