// What a message between two nodes says in Raft's terms. Whatever is in doubt is left out, so that no rule rests on a guess.

import { isRecord } from '../../../lib/node/canonical.ts';
import type { FieldFinder, MessageFields } from './fields.ts';
import type { RaftRequestKind } from './names.ts';
import { inferAnswerFromType, normalizeSpelling } from './names.ts';
import type { MessageBody, LabLine, TimedEvent } from './recording.ts';

/** Entries of one term, from an index up to the next part. */
interface Part {
  readonly from: number;
  readonly term: number;
}

/** A place in a log, and the term of the entry there. */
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
  /** Their terms; undefined if there are entries that we cannot place or read. */
  readonly termRanges: readonly Part[] | undefined;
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
  /** What its name says that it answers. */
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

/** A message on its way. */
export interface RecordedMessage<Says extends ParsedMessage = ParsedMessage> {
  /** Where it is in the recording. */
  readonly line: number;
  readonly ms: number;
  readonly from: string;
  readonly to: string;
  /** What the program calls it. */
  readonly type: string;
  readonly parsed: Says;
  readonly id: unknown;
  readonly inReplyTo: unknown;
  readonly code?: readonly LabLine[] | undefined;
}

const ofClient: ParsedMessage = { kind: 'Client', term: undefined };

/** Without `type` and `says`, it is a message from or to a client. */
export const buildRecordedMessage = (
  { ms, from, to, body, code }: TimedEvent & { readonly type: 'send' },
  line: number,
  type = typeof body.type === 'string' ? body.type : '',
  says: ParsedMessage = ofClient,
): RecordedMessage => ({
  line,
  ms,
  from,
  to,
  type,
  parsed: says,
  id: body.msg_id,
  inReplyTo: body.in_reply_to,
  code,
});

export const hasMessageKind = <Name extends ParsedMessage['kind']>(
  sent: RecordedMessage,
  kind: Name,
): sent is RecordedMessage<ParsedMessage & { readonly kind: Name }> => sent.parsed.kind === kind;

/** The term of a message that only the leader of that term sends. */
export const leaderTermOf = ({ parsed: says }: RecordedMessage): number | undefined =>
  says.kind === 'AppendEntries' || says.kind === 'InstallSnapshot' ? says.term : undefined;

/** The last entry that a request carries, if it carries any that we can read. */
export function findLastCarriedEntry({
  prev,
  count,
  termRanges: parts,
}: ParsedAppendEntries): IndexAndTerm | undefined {
  const part = parts?.at(-1);
  return prev && part && { index: prev.index + count, term: part.term };
}

/** Up to where a follower has the leader's log if it accepts this request. For all we know, an unknown one covers everything. */
export function lastCoveredIndex(request: RecordedMessage | undefined): number {
  if (request?.parsed.kind === 'InstallSnapshot') return request.parsed.index;
  if (request?.parsed.kind !== 'AppendEntries') return Infinity;
  const { prev, count } = request.parsed;
  return prev ? prev.index + count : Infinity;
}

const whole = (value: unknown) =>
  typeof value === 'number' && Number.isSafeInteger(value) ? value : undefined;

const flag = (value: unknown) => (typeof value === 'boolean' ? value : undefined);

function positionOf(index: unknown, term: unknown): IndexAndTerm | undefined {
  const at = whole(index);
  const of = whole(term);
  return at === undefined || of === undefined ? undefined : { index: at, term: of };
}

/** Names of nodes, times, and trace ids are shorter than this. */
const minDataLength = 64;

/** An empty struct of Go, such as etcd's `snapshot` in every message, is not nested deeper than this. */
const maxBlankDepth = 4;

/** True for a zero, or a struct of zeros. A number as a key belongs to a store, and not to a struct. */
function isBlank(value: unknown, depth = 0): boolean {
  if (typeof value !== 'object' || value === null) return !value;
  if (Array.isArray(value)) return value.length === 0;
  return Object.entries(value).every(
    ([key, part]) => depth < maxBlankDepth && !/^\d/.test(key) && isBlank(part, depth + 1),
  );
}

export const looksLikePayload = (value: unknown): boolean =>
  typeof value === 'string'
    ? value.length >= minDataLength
    : typeof value === 'object' && !isBlank(value);

/** The name of an unknown field that might hold entries or a snapshot. */
function dataIn({ known, others }: MessageFields): string | undefined {
  // Beside the entries, a whole message of Maelstrom only says which client is waiting for them.
  const isNote = (value: unknown) =>
    looksLikePayload(known.entries) && isRecord(value) && 'src' in value && 'body' in value;
  return others.find(
    ([name, value]) =>
      (looksLikePayload(value) && !isNote(value)) ||
      (normalizeSpelling(name) === 'key' && Boolean(value)),
  )?.[0];
}

const holdsData = (fields: MessageFields) => dataIn(fields) !== undefined;

function indexesIn({ known, others }: MessageFields): number[] {
  const indexes = [whole(known.matchIndex) ?? 0, whole(known.lastLogIndex) ?? 0];
  for (const [name, value] of others) {
    indexes.push((whole(value) ?? 0) - (/next/i.test(name) ? 1 : 0));
  }
  return indexes.filter((index) => index > 0);
}

export function parseRaftMessage(
  body: MessageBody,
  fields: MessageFields,
  finder: FieldFinder,
): ParsedMessage {
  const { kind, known, others } = fields;
  const term = whole(known.term);
  const unknown = (because?: string): ParsedMessage => ({
    kind: 'Unknown',
    term,
    mayHoldEntries:
      holdsData(fields) ||
      looksLikePayload(known.entries) ||
      'lastIncludedIndex' in known ||
      kind === 'InstallSnapshot' ||
      /snap/i.test(fields.type) ||
      others.some(([, value]) => typeof value === 'string' && !/^([nc]\d+)?$/.test(value)),
    indexes: [...indexesIn(fields), whole(known.leaderCommit) ?? 0],
    ...(because !== undefined && { because }),
  });
  // A program with one struct for all messages sends zero in every field that it does not use.
  const isPreVote =
    Boolean(known.preVote) ||
    others.some(([, value]) => typeof value === 'string' && /^pre.?vote/i.test(value));
  switch (kind) {
    case 'Client':
      return { kind, term: undefined };
    case 'PreVote':
      return { kind, term };
    case 'RequestVoteReply':
      return replyOf(fields, isPreVote ? 'PreVote' : 'RequestVote');
    case 'PreVoteReply':
      return replyOf(fields, 'PreVote');
    case 'AppendEntriesReply':
      return replyOf(fields, 'AppendEntries');
    case 'InstallSnapshotReply':
      return replyOf(fields, 'InstallSnapshot');
    case 'RequestVote':
    case 'AppendEntries':
    case 'Heartbeat':
    case 'InstallSnapshot':
    case undefined:
  }
  if (body.in_reply_to) return replyOf(fields, undefined);
  if (kind === undefined) {
    return unknown(
      'lastLogTerm' in known ? 'its type does not say which message of Raft it is' : undefined,
    );
  }
  if (term === undefined) return unknown('it has no term');
  if (kind === 'InstallSnapshot') {
    const index = whole(known.lastIncludedIndex);
    // A follower may ask for a snapshot, or confirm one, in a message with much the same name.
    if (index === undefined) return unknown('it has no lastIncludedIndex');
    return { kind, term, index, lastTerm: whole(known.lastIncludedTerm) };
  }
  if (kind !== 'RequestVote') {
    // A follower may pass on a client's request under much the same name, with an entry in it.
    const isLeaders = 'leaderCommit' in known || 'prevLogIndex' in known;
    const hasLeader =
      !looksLikePayload(known.entries) && others.some(([name]) => /leader/i.test(name));
    return isLeaders || hasLeader
      ? appendEntriesOf(term, fields, finder)
      : unknown('it has no field that only a leader sends');
  }
  if (isPreVote) return { kind: 'PreVote', term };
  const last = positionOf(known.lastLogIndex, known.lastLogTerm);
  // A plain `vote` may be the request or the answer.
  if (!last && ('voteGranted' in known || 'success' in known)) return replyOf(fields, kind);
  if (!last && /^votes?$/.test(normalizeSpelling(fields.type))) {
    return unknown('it has no lastLogIndex');
  }
  const [doubt] = others.find(mayMarkPreVote) ?? [];
  if (doubt !== undefined) return unknown(`its field ${doubt} might mark a pre-vote`);
  return { kind, term, last };
}

const mayMarkPreVote = ([name, value]: MessageFields['others'][number]) =>
  (typeof value === 'boolean' && !/^reject/i.test(name)) ||
  /phase|stage|round|kind|mode|type|^pre(?!v(?!ot))/i.test(name);

const meansYes = /^(is|log|logs)?(match|consistent|contain|append|accept|valid|found|has)/i;
const meansNo = /conflict|mismatch|inconsisten/i;

function replyOf(fields: MessageFields, to: RaftRequestKind | undefined): ParsedReply {
  const { known, others } = fields;
  const flags = others.filter(([, value]) => typeof value === 'boolean');
  // `success` may only mean that the term was right, with the real answer in a field that we do not know. And a refusal may have
  // another reason than the log.
  const said = flag(known.success) ?? inferAnswerFromType(fields.type);
  const doubt = flags.find(([name, value]) =>
    said ? value !== meansYes.test(name) : value && !meansNo.test(name),
  );
  const success = doubt ? undefined : said;
  return {
    kind: 'Reply',
    to,
    term: whole(known.term),
    voteGranted: flag(known.voteGranted) ?? (flags.length === 0 ? success : undefined),
    success,
    matchIndex: whole(known.matchIndex),
    indexes: indexesIn(fields),
    mayHoldEntries:
      !to && said === undefined && (holdsData(fields) || looksLikePayload(known.entries)),
    ...(doubt &&
      said !== undefined && { because: `its field ${doubt[0]} might be the real answer` }),
  };
}

/** A leader may send a long log again and again. Commands are compared only this near to the ends of a message. */
const comparedEntries = 16;

function appendEntriesOf(
  term: number,
  fields: MessageFields,
  finder: FieldFinder,
): ParsedAppendEntries {
  const { known } = fields;
  const prev = positionOf(known.prevLogIndex, known.prevLogTerm);
  const given: unknown = known.entries ?? [];
  const entries: readonly unknown[] = Array.isArray(given) ? given : [given];
  const count = entries.length;
  const leaderCommit = whole(known.leaderCommit);
  const having = (
    parts?: Part[],
    commands: ParsedAppendEntries['commands'] = [],
  ): ParsedAppendEntries => ({
    kind: 'AppendEntries',
    term,
    prev,
    count,
    leaderCommit,
    termRanges: parts,
    commands,
  });
  const hasSnapshot = (whole(known.lastIncludedIndex) ?? 0) > 0;
  const unread = (because: string) => ({ ...having(), because });
  if (hasSnapshot) return having();
  const data = dataIn(fields);
  if (data !== undefined) return unread(`its field ${data} might hold entries or a snapshot`);
  const missing = whole(known.prevLogIndex) === undefined ? 'prevLogIndex' : 'prevLogTerm';
  if (!prev) return count === 0 ? having([]) : unread(`it has entries, but no ${missing}`);
  const parts: Part[] = [];
  const commands: [number, string][] = [];
  for (const [place, entry] of entries.entries()) {
    const index = prev.index + 1 + place;
    const of = whole(finder.termOf(entry));
    if (of === undefined) return unread('no field of an entry is known to be its term');
    if (!mayBeAt(entry, index)) return unread("an entry's own index does not follow prevLogIndex");
    if (parts.at(-1)?.term !== of) parts.push({ from: index, term: of });
    const isCompared = place < comparedEntries || place >= count - comparedEntries;
    const command = isCompared ? commandIn(entry) : undefined;
    if (command !== undefined) commands.push([index, command]);
  }
  return having(parts, commands);
}

/** False if an entry has an index of its own that is not this one, counted from 0 or from 1. */
function mayBeAt(entry: unknown, index: number): boolean {
  const own = isRecord(entry) ? whole(entry.index ?? entry.Index) : undefined;
  return !own || own === index || own === index - 1;
}

/**
 * The key and the values of the client's request in an entry. Nothing else is compared, because a node may add notes to an entry,
 * or leave out what only the leader needs.
 */
function commandIn(value: unknown, depth = 0): string | undefined {
  if (typeof value !== 'object' || value === null || depth > 3) return undefined;
  if (isRecord(value) && whole(value.key ?? value.Key)) {
    const key = whole(value.key ?? value.Key);
    // A node may keep the result of a read in its entry.
    const writes = Object.values(value).some(
      (each) => typeof each === 'string' && /^(write|cas|put|set)$/i.test(each),
    );
    const written = writes && (whole(value.to ?? value.To) || whole(value.value ?? value.Value));
    return written ? `write ${written} to key ${key}` : `use key ${key}`;
  }
  for (const inner of Object.values(value)) {
    const command = commandIn(inner, depth + 1);
    if (command !== undefined) return command;
  }
  return undefined;
}

const sayPosition = ({ index, term }: IndexAndTerm) => `${index} (term ${term})`;

/** A message in the words of Figure 2: `term 3, prev 5 (term 2), entries 6–8, leaderCommit 5`. */
export function formatMessageFields(says: ParsedMessage): string {
  const words = says.term === undefined ? [] : [`term ${says.term}`];
  if (says.kind === 'RequestVote' && says.last) words.push(`last entry ${sayPosition(says.last)}`);
  if (says.kind === 'InstallSnapshot') {
    const { index, lastTerm: term } = says;
    words.push(`up to ${term === undefined ? index : sayPosition({ index, term })}`);
  }
  if (says.kind === 'AppendEntries') {
    const { prev, count, leaderCommit } = says;
    const first = (prev?.index ?? 0) + 1;
    const last = (prev?.index ?? 0) + count;
    if (prev) words.push(`prev ${sayPosition(prev)}`);
    if (count === 0) words.push('no entries');
    else if (prev) words.push(count === 1 ? `entry ${first}` : `entries ${first}–${last}`);
    if (leaderCommit !== undefined) words.push(`leaderCommit ${leaderCommit}`);
  }
  if (says.kind === 'Reply') {
    const isVote = says.to ? says.to.endsWith('Vote') : says.success === undefined;
    const yes = isVote ? says.voteGranted : says.success;
    if (yes !== undefined) words.push(`${isVote ? 'voteGranted' : 'success'} ${yes}`);
  }
  return words.join(', ');
}
