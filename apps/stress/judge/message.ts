// Interprets a message between two nodes in Raft's terms. The program under test has its own wire
// format, in which fields.ts has already found the `known` fields of Figure 2, and listed the
// `others`. Whatever remains in doubt is left undefined, or makes the message 'Unknown', so that no
// check rests on a guess. `because` then tells the user why. Start at `parseRaftMessage`.

import { isRecord } from '../../../lib/node/canonical.ts';
import type { FieldFinder, MessageFields } from './fields.ts';
import type { RaftRequestKind } from './names.ts';
import { inferAnswerFromType, normalizeSpelling } from './names.ts';
import type { MessageBody, LabLine, TimedEvent } from './recording.ts';

/** Entries of one term, from the index `from` up to the next range, or the message's end. */
interface TermRange {
  readonly from: number;
  readonly term: number;
}

export interface IndexAndTerm {
  readonly index: number;
  readonly term: number;
}

export interface ParsedRequestVote {
  readonly kind: 'RequestVote';
  readonly term: number;
  readonly last: IndexAndTerm | undefined;
}

export interface ParsedAppendEntries {
  readonly kind: 'AppendEntries';
  readonly term: number;
  readonly prev: IndexAndTerm | undefined;
  /** The number of entries. */
  readonly count: number;
  /** The entries' terms, or undefined if there are entries whose indexes or terms we can't read. */
  readonly termRanges: readonly TermRange[] | undefined;
  /** Some of their commands, by index. */
  readonly commands: readonly (readonly [index: number, command: string])[];
  readonly leaderCommit: number | undefined;
  /** Why its entries are not read. */
  readonly because?: string;
}

export interface ParsedInstallSnapshot {
  readonly kind: 'InstallSnapshot';
  readonly term: number;
  /** The index and the term of the last entry in the snapshot. */
  readonly index: number;
  readonly lastTerm: number | undefined;
}

export interface ParsedReply {
  readonly kind: 'Reply';
  /** The kind of request that it answers, if its type says so. */
  readonly to: RaftRequestKind | undefined;
  readonly term: number | undefined;
  readonly voteGranted: boolean | undefined;
  readonly success: boolean | undefined;
  readonly matchIndex: number | undefined;
  /** The numbers in it that may say up to where the follower has stored a request. */
  readonly indexes: readonly number[];
  readonly mayHoldEntries: boolean;
  /** Why its answer is not believed. */
  readonly because?: string;
}

export type ParsedMessage =
  | ParsedRequestVote
  | ParsedAppendEntries
  | ParsedReply
  | ParsedInstallSnapshot
  | { readonly kind: 'PreVote' | 'Client'; readonly term: number | undefined }
  | {
      readonly kind: 'Unknown';
      readonly term: number | undefined;
      readonly mayHoldEntries: boolean;
      /** The numbers in it, any of which may be a commit index. */
      readonly indexes: readonly number[];
      /** Why it is not understood, although its name is. */
      readonly because?: string;
    };

/** A message that was sent during the run. */
export interface RecordedMessage<Parsed extends ParsedMessage = ParsedMessage> {
  /** The line of the recording on which it was sent. */
  readonly line: number;
  readonly ms: number;
  readonly from: string;
  readonly to: string;
  /** What the program calls it. */
  readonly type: string;
  readonly parsed: Parsed;
  readonly id: unknown;
  readonly inReplyTo: unknown;
  /** The source lines that sent it, if the program is a lab for MIT 6.5840. */
  readonly code?: readonly LabLine[] | undefined;
}

const clientMessage: ParsedMessage = { kind: 'Client', term: undefined };

/** Without `type` and `parsed`, the result is a message from or to a client. */
export const buildRecordedMessage = (
  { ms, from, to, body, code }: TimedEvent & { readonly type: 'send' },
  line: number,
  type = typeof body.type === 'string' ? body.type : '',
  parsed: ParsedMessage = clientMessage,
): RecordedMessage => ({
  line,
  ms,
  from,
  to,
  type,
  parsed,
  id: body.msg_id,
  inReplyTo: body.in_reply_to,
  code,
});

export const hasMessageKind = <Name extends ParsedMessage['kind']>(
  sent: RecordedMessage,
  kind: Name,
): sent is RecordedMessage<ParsedMessage & { readonly kind: Name }> => sent.parsed.kind === kind;

/** The term of a message that only the leader of that term sends. */
export const leaderTermOf = ({ parsed }: RecordedMessage): number | undefined =>
  parsed.kind === 'AppendEntries' || parsed.kind === 'InstallSnapshot' ? parsed.term : undefined;

/** The last entry that a request carries, if it carries any that we can read. */
export function findLastCarriedEntry({
  prev,
  count,
  termRanges,
}: ParsedAppendEntries): IndexAndTerm | undefined {
  const lastRange = termRanges?.at(-1);
  return prev && lastRange && { index: prev.index + count, term: lastRange.term };
}

/**
 * Returns the index up to which a follower has the leader's log if it accepts this request. For all
 * we know, a request that we can't read covers everything.
 */
export function lastCoveredIndex(request: RecordedMessage | undefined): number {
  if (request?.parsed.kind === 'InstallSnapshot') return request.parsed.index;
  if (request?.parsed.kind !== 'AppendEntries') return Infinity;
  const { prev, count } = request.parsed;
  return prev ? prev.index + count : Infinity;
}

const asInteger = (value: unknown) =>
  typeof value === 'number' && Number.isSafeInteger(value) ? value : undefined;

const asBoolean = (value: unknown) => (typeof value === 'boolean' ? value : undefined);

function asIndexAndTerm(index: unknown, term: unknown): IndexAndTerm | undefined {
  const integerIndex = asInteger(index);
  const integerTerm = asInteger(term);
  if (integerIndex === undefined || integerTerm === undefined) return undefined;
  return { index: integerIndex, term: integerTerm };
}

/** Names of nodes, times, and trace ids are shorter than this. */
const minDataLength = 64;

/**
 * An empty struct of Go, such as etcd's `snapshot` in every message, is not nested deeper than
 * this.
 */
const maxBlankDepth = 4;

/**
 * True for a zero, or a struct of zeros. A number as a key belongs to a store, and not to a struct.
 */
function isBlank(value: unknown, depth = 0): boolean {
  if (typeof value !== 'object' || value === null) return !value;
  if (Array.isArray(value)) return value.length === 0;
  return Object.entries(value).every(
    ([key, part]) => depth < maxBlankDepth && !/^\d/.test(key) && isBlank(part, depth + 1),
  );
}

/** True for a value that may be entries or a snapshot: a long string, or a nonblank object. */
export const looksLikePayload = (value: unknown): boolean =>
  typeof value === 'string'
    ? value.length >= minDataLength
    : typeof value === 'object' && !isBlank(value);

/**
 * The name of an unknown field that might hold entries or a snapshot. A nonzero field called `key`
 * counts, because it may be part of a client's command.
 */
function findPayloadField({ known, others }: MessageFields): string | undefined {
  // Next to the entries, an embedded Maelstrom message only says which client is waiting for them.
  const isClientEnvelope = (value: unknown) =>
    looksLikePayload(known.entries) && isRecord(value) && 'src' in value && 'body' in value;
  return others.find(
    ([name, value]) =>
      (looksLikePayload(value) && !isClientEnvelope(value)) ||
      (normalizeSpelling(name) === 'key' && Boolean(value)),
  )?.[0];
}

const holdsData = (fields: MessageFields) => findPayloadField(fields) !== undefined;

/** Lists the numbers that may be log indexes. A field such as `nextIndex: 8` stands for 7. */
function listPossibleIndexes({ known, others }: MessageFields): number[] {
  const indexes = [asInteger(known.matchIndex) ?? 0, asInteger(known.lastLogIndex) ?? 0];
  for (const [name, value] of others) {
    indexes.push((asInteger(value) ?? 0) - (/next/i.test(name) ? 1 : 0));
  }
  return indexes.filter((index) => index > 0);
}

export function parseRaftMessage(
  body: MessageBody,
  fields: MessageFields,
  finder: FieldFinder,
): ParsedMessage {
  const { kind } = fields;
  switch (kind) {
    case 'Client':
      return { kind, term: undefined };
    case 'PreVote':
      return { kind, term: asInteger(fields.known.term) };
    case 'RequestVoteReply':
      return parseReply(fields, hasPreVoteMark(fields) ? 'PreVote' : 'RequestVote');
    case 'PreVoteReply':
      return parseReply(fields, 'PreVote');
    case 'AppendEntriesReply':
      return parseReply(fields, 'AppendEntries');
    case 'InstallSnapshotReply':
      return parseReply(fields, 'InstallSnapshot');
    case 'RequestVote':
    case 'AppendEntries':
    case 'Heartbeat':
    case 'InstallSnapshot':
    case undefined:
      break;
  }

  // The type names a request, or nothing that we know, but the message may still be a reply.
  if (body.in_reply_to) return parseReply(fields, undefined);
  return parseRequest(fields, finder);
}

function parseRequest(fields: MessageFields, finder: FieldFinder): ParsedMessage {
  const { kind, known } = fields;
  const term = asInteger(known.term);
  if (kind === undefined) {
    if (!('lastLogTerm' in known)) return buildUnknown(fields);
    return buildUnknown(fields, 'its type does not identify a Raft message');
  }
  if (term === undefined) return buildUnknown(fields, 'it has no term');

  if (kind === 'RequestVote') return parseRequestVote(term, fields);
  if (kind === 'InstallSnapshot') {
    const index = asInteger(known.lastIncludedIndex);
    // A follower may ask for a snapshot, or confirm one, in a message with much the same name.
    if (index === undefined) return buildUnknown(fields, 'it has no lastIncludedIndex');
    return { kind, term, index, lastTerm: asInteger(known.lastIncludedTerm) };
  }

  // A follower may pass on a client's request under much the same name as AppendEntries.
  if (!hasLeaderField(fields)) {
    return buildUnknown(fields, 'it has none of the fields that only a leader sends');
  }
  return parseAppendEntries(term, fields, finder);
}

function buildUnknown(fields: MessageFields, because?: string): ParsedMessage {
  const { kind, known, others } = fields;
  const mayBeSnapshot =
    'lastIncludedIndex' in known || kind === 'InstallSnapshot' || /snap/i.test(fields.type);
  // Any string may be encoded data, unless it is empty or names a node or client: `n1`, `c2`.
  const hasUnknownText = others.some(
    ([, value]) => typeof value === 'string' && !/^([nc]\d+)?$/.test(value),
  );
  return {
    kind: 'Unknown',
    term: asInteger(known.term),
    mayHoldEntries:
      holdsData(fields) || looksLikePayload(known.entries) || mayBeSnapshot || hasUnknownText,
    indexes: [...listPossibleIndexes(fields), asInteger(known.leaderCommit) ?? 0],
    ...(because !== undefined && { because }),
  };
}

function hasLeaderField({ known, others }: MessageFields): boolean {
  if ('leaderCommit' in known || 'prevLogIndex' in known) return true;
  // A heartbeat may have no more than a field such as `leaderId`.
  return !looksLikePayload(known.entries) && others.some(([name]) => /leader/i.test(name));
}

function hasPreVoteMark({ known, others }: MessageFields): boolean {
  // The field must be truthy, because a program with one struct for all messages sends zero in
  // every field that it does not use.
  if (known.preVote) return true;
  return others.some(([, value]) => typeof value === 'string' && /^pre.?vote/i.test(value));
}

function parseRequestVote(term: number, fields: MessageFields): ParsedMessage {
  const { known, others } = fields;
  if (hasPreVoteMark(fields)) return { kind: 'PreVote', term };

  const last = asIndexAndTerm(known.lastLogIndex, known.lastLogTerm);
  if (!last) {
    // A type such as `vote` may be the request or the answer.
    if ('voteGranted' in known || 'success' in known) return parseReply(fields, 'RequestVote');
    if (/^votes?$/.test(normalizeSpelling(fields.type))) {
      return buildUnknown(fields, 'it has no lastLogIndex');
    }
  }

  const [ambiguousField] = others.find(mayMarkPreVote) ?? [];
  if (ambiguousField !== undefined) {
    return buildUnknown(fields, `its field ${ambiguousField} might mark a pre-vote`);
  }
  return { kind: 'RequestVote', term, last };
}

/**
 * Matches any boolean but a rejection, and names such as `phase` or `prevoteId`, but not `prev`.
 */
const mayMarkPreVote = ([name, value]: MessageFields['others'][number]) =>
  (typeof value === 'boolean' && !/^reject/i.test(name)) ||
  /phase|stage|round|kind|mode|type|^pre(?!v(?!ot))/i.test(name);

/** Names of unknown booleans whose meaning we can guess, such as `logMatched` and `conflict`. */
const meansYes = /^(is|log|logs)?(match|consistent|contain|append|accept|valid|found|has)/i;
const meansNo = /conflict|mismatch|inconsisten/i;

type UnknownField = MessageFields['others'][number];

/** In an acceptance, the affirmative booleans must be true, and all others false. */
const contradictsAcceptance = ([name, value]: UnknownField) => value !== meansYes.test(name);

/** A refusal may have another reason than the log, so every true boolean must name a conflict. */
const contradictsRefusal = ([name, value]: UnknownField) => value === true && !meansNo.test(name);

function parseReply(fields: MessageFields, to: RaftRequestKind | undefined): ParsedReply {
  const { known, others } = fields;
  const flags = others.filter(([, value]) => typeof value === 'boolean');
  const stated = asBoolean(known.success) ?? inferAnswerFromType(fields.type);

  // `success` may only mean that the term was right, with the real answer in a boolean that we
  // don't know. So the stated answer counts only if no such boolean contradicts it.
  const contradicting = flags.find(stated ? contradictsAcceptance : contradictsRefusal);
  const success = contradicting ? undefined : stated;
  const because =
    contradicting && stated !== undefined
      ? `its field ${contradicting[0]} might be the real answer`
      : undefined;

  // With neither a known type nor an answer, it may be any message, even one that brings entries.
  const isUnidentified = !to && stated === undefined;
  return {
    kind: 'Reply',
    to,
    term: asInteger(known.term),
    // Without a field for the vote, `success` stands in, unless an unknown boolean might be it.
    voteGranted: asBoolean(known.voteGranted) ?? (flags.length === 0 ? success : undefined),
    success,
    matchIndex: asInteger(known.matchIndex),
    indexes: listPossibleIndexes(fields),
    mayHoldEntries: isUnidentified && (holdsData(fields) || looksLikePayload(known.entries)),
    ...(because !== undefined && { because }),
  };
}

/**
 * A leader may send a long log again and again. Commands are compared only this near to the ends of
 * a message.
 */
const comparedEntries = 16;

function parseAppendEntries(
  term: number,
  fields: MessageFields,
  finder: FieldFinder,
): ParsedAppendEntries {
  const { known } = fields;
  const prev = asIndexAndTerm(known.prevLogIndex, known.prevLogTerm);
  const given: unknown = known.entries ?? [];
  const entries: readonly unknown[] = Array.isArray(given) ? given : [given];
  const count = entries.length;
  const leaderCommit = asInteger(known.leaderCommit);
  const withoutEntries: ParsedAppendEntries = {
    kind: 'AppendEntries',
    term,
    prev,
    count,
    leaderCommit,
    termRanges: undefined,
    commands: [],
  };

  const hasSnapshot = (asInteger(known.lastIncludedIndex) ?? 0) > 0;
  if (hasSnapshot) return withoutEntries;

  const payloadField = findPayloadField(fields);
  if (payloadField !== undefined) {
    return {
      ...withoutEntries,
      because: `its field ${payloadField} might hold entries or a snapshot`,
    };
  }

  if (!prev) {
    if (count === 0) return { ...withoutEntries, termRanges: [] };
    const missing = asInteger(known.prevLogIndex) === undefined ? 'prevLogIndex' : 'prevLogTerm';
    return { ...withoutEntries, because: `it has entries, but no ${missing}` };
  }

  const termRanges: TermRange[] = [];
  const commands: [number, string][] = [];
  for (const [position, entry] of entries.entries()) {
    const index = prev.index + 1 + position;
    const entryTerm = asInteger(finder.termOf(entry));
    if (entryTerm === undefined) {
      return { ...withoutEntries, because: 'no field in its entries was recognized as the term' };
    }
    if (!mayBeAt(entry, index)) {
      return { ...withoutEntries, because: "an entry's own index does not follow prevLogIndex" };
    }
    if (termRanges.at(-1)?.term !== entryTerm) termRanges.push({ from: index, term: entryTerm });

    const isCompared = position < comparedEntries || position >= count - comparedEntries;
    const command = isCompared ? findCommand(entry) : undefined;
    if (command !== undefined) commands.push([index, command]);
  }
  return { ...withoutEntries, termRanges, commands };
}

/** False if an entry has an index of its own that is not this one, counted from 0 or from 1. */
function mayBeAt(entry: unknown, index: number): boolean {
  const statedIndex = isRecord(entry) ? asInteger(entry.index ?? entry.Index) : undefined;
  // Zero may be a field that was never filled in.
  return !statedIndex || statedIndex === index || statedIndex === index - 1;
}

/**
 * Summarizes the client's request in an entry, as in `write 5 to key 2`. Nothing else is compared,
 * because a node may add notes to an entry, or leave out what only the leader needs.
 */
function findCommand(value: unknown, depth = 0): string | undefined {
  if (typeof value !== 'object' || value === null || depth > 3) return undefined;

  const key = isRecord(value) ? asInteger(value.key ?? value.Key) : undefined;
  if (isRecord(value) && key) {
    // Only the value of a write counts, because a node may keep a read's result in its entry.
    const writes = Object.values(value).some(
      (each) => typeof each === 'string' && /^(write|cas|put|set)$/i.test(each),
    );
    // A cas has its new value in `to`, and a write in `value`. Zero counts as a field left blank.
    const written =
      writes && (asInteger(value.to ?? value.To) || asInteger(value.value ?? value.Value));
    return written ? `write ${written} to key ${key}` : `use key ${key}`;
  }
  for (const inner of Object.values(value)) {
    const command = findCommand(inner, depth + 1);
    if (command !== undefined) return command;
  }
  return undefined;
}

const formatIndexAndTerm = ({ index, term }: IndexAndTerm) => `${index} (term ${term})`;

/** A message in the words of Figure 2: `term 3, prev 5 (term 2), entries 6–8, leaderCommit 5`. */
export function formatMessageFields(parsed: ParsedMessage): string {
  const phrases = parsed.term === undefined ? [] : [`term ${parsed.term}`];
  if (parsed.kind === 'RequestVote' && parsed.last) {
    phrases.push(`last entry ${formatIndexAndTerm(parsed.last)}`);
  }
  if (parsed.kind === 'InstallSnapshot') {
    const { index, lastTerm: term } = parsed;
    phrases.push(`up to ${term === undefined ? index : formatIndexAndTerm({ index, term })}`);
  }
  if (parsed.kind === 'AppendEntries') phrases.push(...listAppendEntriesPhrases(parsed));
  if (parsed.kind === 'Reply') {
    const isVote = parsed.to ? parsed.to.endsWith('Vote') : parsed.success === undefined;
    const yes = isVote ? parsed.voteGranted : parsed.success;
    if (yes !== undefined) phrases.push(`${isVote ? 'voteGranted' : 'success'} ${yes}`);
  }
  return phrases.join(', ');
}

function listAppendEntriesPhrases({ prev, count, leaderCommit }: ParsedAppendEntries): string[] {
  const phrases = prev ? [`prev ${formatIndexAndTerm(prev)}`] : [];
  if (count === 0) {
    phrases.push('no entries');
  } else if (prev) {
    const first = prev.index + 1;
    phrases.push(count === 1 ? `entry ${first}` : `entries ${first}–${prev.index + count}`);
  }
  if (leaderCommit !== undefined) phrases.push(`leaderCommit ${leaderCommit}`);
  return phrases;
}
