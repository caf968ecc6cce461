// The judge guesses what a program's messages mean, and may fail. This file tracks what it has
// understood of each type of message. That decides which checks can be trusted, and lets the report
// tell the user which names need explaining.

import type { MessageFields } from './fields.ts';
import type { ParsedMessage, RecordedMessage } from './message.ts';
import { looksLikePayload } from './message.ts';
import { normalizeSpelling } from './names.ts';
import type { MessageFeature, StressCheck } from './checks.ts';

/** The messages of one type that were read in the same way. */
export interface MessageTypeStats {
  readonly type: string;
  /** The paper's name for these messages, or undefined if we could not tell. */
  readonly means: string | undefined;
  /** Why some of them, or a part of them, could not be read. */
  because: string | undefined;
  /** True for a client's request, or the answer to it. */
  readonly isPassedOn: boolean;
  /**
   * The fields that we could not interpret, each with a sample value. The fields of a log entry
   * begin with `entries.`.
   */
  readonly unread: Map<string, unknown>;
  /** The Raft fields that were recognized. */
  readonly read: Set<string>;
  count: number;
  /** The number of replies that could not be paired with a request. */
  unpaired: number;
}

const maxMessageTypes = 40;
const maxUnreadFields = 16;

export class MessageCoverage {
  readonly messageTypes = new Map<string, MessageTypeStats>();
  /** The highest log index that an AppendEntries has reached. */
  highestIndex = 0;
  private readonly found = new Set<MessageFeature>();

  /** `request` is the one that the message answers, if that is known. */
  see(
    { type, parsed }: RecordedMessage,
    fields: MessageFields,
    request: RecordedMessage | undefined,
  ): void {
    const isPassedOn = parsed.kind === 'Client';
    const means = describeMeaning(parsed, request);
    const key = `${type} ${means}`;
    const because = 'because' in parsed ? parsed.because : undefined;
    const stats = this.messageTypes.get(key) ?? {
      type,
      means,
      because,
      isPassedOn,
      unread: new Map<string, unknown>(),
      read: new Set<string>(),
      count: 0,
      unpaired: 0,
    };
    const isNewType = stats.count === 0;
    if (isNewType && this.messageTypes.size < maxMessageTypes) this.messageTypes.set(key, stats);

    stats.count++;
    stats.because ??= because;
    if (parsed.kind === 'Reply' && !request) stats.unpaired++;
    recordFields(stats, fields, { isUnderstood: means !== undefined && because === undefined });
    this.recordFeatures(parsed, request);
  }

  private recordFeatures(parsed: ParsedMessage, request: RecordedMessage | undefined): void {
    const { found } = this;
    if (parsed.kind === 'RequestVote') {
      found.add('RequestVote');
      if (parsed.last) found.add('lastLogIndex and lastLogTerm');
    } else if (parsed.kind === 'AppendEntries') {
      found.add('AppendEntries');
      this.highestIndex = Math.max(this.highestIndex, (parsed.prev?.index ?? 0) + parsed.count);
      if (parsed.termRanges?.length) found.add('entries with their place and term');
      if (parsed.leaderCommit !== undefined) found.add('the field leaderCommit');
    } else if (parsed.kind === 'Reply') {
      const requestKind = request?.parsed.kind;
      if (requestKind === 'RequestVote' && parsed.voteGranted) found.add('the field voteGranted');
      if (requestKind === 'AppendEntries' && parsed.success) found.add('the field success');
    }
  }

  /** Lists what a check needs, but no message has shown. */
  listMissingFeatures({ needs }: StressCheck): readonly MessageFeature[] {
    return needs.filter((need) => !this.found.has(need));
  }
}

function recordFields(
  stats: MessageTypeStats,
  fields: MessageFields,
  { isUnderstood }: { isUnderstood: boolean },
): void {
  const nonBooleanAnswers = listNonBooleanAnswers(fields);
  if (nonBooleanAnswers.length === 0) {
    for (const field in fields.known) stats.read.add(field);
  }

  const suspects = isUnderstood
    ? []
    : [...listMisplacedFields(fields), ...listPossibleEntryTerms(fields.known.entries)];
  for (const [name, value] of [...fields.others, ...suspects, ...nonBooleanAnswers]) {
    recordSample(stats.unread, name, value);
  }
}

/**
 * Keeps an informative sample. A *payload*, a value that may be entries or a snapshot, is never
 * replaced, and a zero replaces nothing.
 */
function recordSample(samples: Map<string, unknown>, name: string, value: unknown): void {
  if (!samples.has(name)) {
    if (samples.size < maxUnreadFields) samples.set(name, value);
    return;
  }
  if (looksLikePayload(samples.get(name))) return;
  if (value) samples.set(name, value);
}

/**
 * In a message with entries, a name that usually belongs to RequestVote, such as etcd's `logTerm`,
 * may describe the previous entry instead.
 */
function listMisplacedFields({ known, spelled }: MessageFields): MessageFields['others'] {
  if (!looksLikePayload(known.entries)) return [];
  const namesPreviousEntry = 'prevLogIndex' in known && 'prevLogTerm' in known;
  if (namesPreviousEntry) return [];

  return (['lastLogIndex', 'lastLogTerm'] as const).flatMap((field) =>
    spelled[field] === undefined ? [] : [[spelled[field], known[field]] as const],
  );
}

/**
 * An answer such as `VoteGranted: 1` is not read, because it may be one of several constants, and 0
 * may mean yes.
 */
function listNonBooleanAnswers({ known, spelled }: MessageFields): MessageFields['others'] {
  if (!looksLikeEnumValue(known.voteGranted) && !looksLikeEnumValue(known.success)) return [];
  return (['voteGranted', 'success'] as const).flatMap((field) => {
    const name = spelled[field];
    const value = known[field];
    return name !== undefined && looksLikeEnumValue(value) ? [[name, value] as const] : [];
  });
}

export const looksLikeEnumValue = (value: unknown): value is number | string =>
  typeof value === 'number' || (typeof value === 'string' && !looksLikePayload(value));

/** Lists the integer fields of the first entry, unless one is already called `term`. */
function listPossibleEntryTerms(entries: unknown): MessageFields['others'] {
  const entry: unknown = Array.isArray(entries) ? entries[0] : entries;
  if (typeof entry !== 'object' || entry === null) return [];
  const numbers = Object.entries(entry)
    .slice(0, maxUnreadFields)
    .filter(([, value]) => Number.isInteger(value));
  if (numbers.some(([name]) => normalizeSpelling(name) === 'term')) return [];
  return numbers.map(([name, value]) => [`entries.${name}`, value]);
}

function describeMeaning(
  parsed: ParsedMessage,
  request: RecordedMessage | undefined,
): string | undefined {
  if (parsed.kind !== 'Reply') return parsed.kind === 'Unknown' ? undefined : parsed.kind;
  // A reply's `to` is the kind of request that its type names, if it names any.
  const requestKind = request?.parsed.kind ?? parsed.to;
  return requestKind && `the reply to ${requestKind}`;
}
