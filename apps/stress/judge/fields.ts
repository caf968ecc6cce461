// Finds the fields of Figure 2 in the body of a message, whatever the program calls them and wherever it nests them.

import { isRecord } from '../../../lib/node/canonical.ts';
import type { RaftFieldName, RaftMessageKind, FieldMatch, NameMapping } from './names.ts';
import { inferRaftField, inferMessageKind } from './names.ts';
import type { MessageBody } from './recording.ts';

export interface MessageFields {
  /** What the program calls the message. A message in an envelope has both names: `raft/append`. */
  readonly type: string;
  readonly kind: RaftMessageKind | undefined;
  readonly known: Partial<Record<RaftFieldName, unknown>>;
  /** What the program calls each known field. */
  readonly spelled: Partial<Record<RaftFieldName, string>>;
  readonly others: readonly (readonly [name: string, value: unknown])[];
}

export const missingTypeLabel = '(no type)';

const maxEnvelopes = 3;
/** A field such as `prev_log` has few parts. More would be the keys of a snapshot. */
const maxParts = 5;
/** Room for the fields of all of Raft's messages, because some programs have one struct for all. */
const maxPayloadFields = 40;
const maxTypeLength = 60;
/** A program might put numbers into its names. */
const maxRemembered = 10_000;

const hasWordTerm = /(^term|[_-]term|Term)(?![a-z])/;
const isOtherTerm = /prev|last|next|commit|appl|client|snap|vote/i;

/** Remembers the results of a function, because guessing a name is slow. */
function remembered<Result>(find: (name: string) => Result): (name: string) => Result {
  const results = new Map<string, { readonly result: Result }>();
  return (name) => {
    const known = results.get(name);
    if (known) return known.result;
    if (results.size > maxRemembered) results.clear();
    const result = find(name);
    results.set(name, { result });
    return result;
  };
}

export class FieldFinder {
  private readonly names: NameMapping;
  private readonly hasValues: boolean;
  /** The fields that the names file compares with false or 0. */
  private readonly zeros: readonly (readonly [key: string, value: string])[];
  private readonly usualKind = remembered(inferMessageKind);
  private readonly usualField = remembered(inferRaftField);
  /** The types that have looked like RequestVote before there was a leader. */
  private readonly voteTypes = new Set<string>();
  /** The type of the first AppendEntries. */
  private appendType: string | undefined;
  /** The names of the names file that no message has had. */
  readonly unused: Set<string>;
  /** The field that was taken for the term of an entry, if it has none of the usual names. */
  oddEntryTerm: string | undefined;
  /** What stands before a dot or an equals sign in the names file, and its whole names. */
  private readonly paths: ReadonlySet<string>;

  constructor(names: NameMapping) {
    this.names = names;
    this.unused = new Set([...names.types.keys(), ...names.fields.keys()]);
    this.paths = new Set(
      [...names.fields.keys()].flatMap((name) =>
        [...name.matchAll(/[.=]|$/g)].map(({ index }) => name.slice(0, index)),
      ),
    );
    this.hasValues = [...names.fields.keys()].some((name) => name.includes('='));
    this.zeros = [...names.fields.keys()].flatMap((name) => {
      const [, key, value] = /([^.]+)=(false|0)$/.exec(name) ?? [];
      return key && value ? [[key, value] as const] : [];
    });
  }

  findFields(body: MessageBody): MessageFields {
    const fields = this.unwrapped(body);
    if (fields.kind === 'AppendEntries') this.appendType ??= fields.type;
    if (fields.kind === 'RequestVote' && !this.appendType) this.voteTypes.add(fields.type);
    return fields;
  }

  private unwrapped(body: MessageBody): MessageFields {
    const types: string[] = [];
    let inner = body;
    for (let depth = 0; ; depth++) {
      if (typeof inner.type === 'string') types.push(inner.type.slice(0, maxTypeLength));
      const kind = types.map((type) => this.kindOf(type)).findLast((each) => each !== undefined);
      const { known, spelled, others } = this.within(inner, types);
      const fields = { type: types.join('/') || missingTypeLabel, kind, known, spelled, others };
      const isReply = kind?.endsWith('Reply') === true || Boolean(body.in_reply_to);
      const canOpen = kind !== 'Client' && depth < maxEnvelopes;
      const opened = canOpen ? this.withPayload(inner, types, isReply) : undefined;
      if (opened) {
        inner = opened;
        continue;
      }
      const isOpen = known.term !== undefined || kind === 'Client';
      const [only, ...more] = isOpen
        ? []
        : Object.entries(inner).filter(([, value]) => isRecord(value));
      if (!only || more.length > 0 || depth === maxEnvelopes) {
        return kind || body.in_reply_to ? fields : { ...fields, kind: this.byShape(fields) };
      }
      const [key, value] = only;
      // Rust's serde puts the name of a variant around it.
      if (this.kindOf(key)) types.push(key);
      if (isRecord(value)) inner = this.partsOf(types, key, value);
    }
  }

  /**
   * A body such as `{term, payload: {prevLogIndex, …}}`, made flat. If it has other fields of Figure 2 outside, or another term inside,
   * then the object is something else, such as a request that a reply repeats.
   */
  private withPayload(
    body: MessageBody,
    types: readonly string[],
    isReply: boolean,
  ): MessageBody | undefined {
    if (!Object.values(body).some(isRecord)) return undefined;
    const objects = Object.entries(body).filter((each): each is [string, MessageBody] =>
      isRecord(each[1]),
    );
    const fieldsIn = (part: MessageBody) => {
      const { term, ignore: _ignore, ...rest } = this.within(part, types).known;
      return { term, rest };
    };
    const [payload, ...more] = objects.flatMap(([key, value]) => {
      const isTaken = this.meaningOf(types.at(-1) ?? '', key)?.[0];
      if (isTaken === 'entries' || isTaken === 'ignore') return [];
      if (Object.keys(value).length > maxPayloadFields) return [];
      const parts = this.partsOf(types, key, value);
      const { term, rest } = fieldsIn(parts);
      const fits = isReply
        ? 'success' in rest || 'voteGranted' in rest
        : Object.keys(rest).length > 0;
      return fits ? [{ key, parts, term }] : [];
    });
    if (!payload || more.length > 0) return undefined;
    const { type: _type, [payload.key]: _payload, ...outside } = body;
    const { term, rest } = fieldsIn(outside);
    // Without a term, and with nothing else in it, it is a mere envelope.
    if (term === undefined && objects.length === 1) return undefined;
    const isAgreed = term === undefined || (payload.term ?? term) === term;
    return isAgreed && Object.keys(rest).length === 0
      ? { ...outside, ...payload.parts }
      : undefined;
  }

  /** The fields of an object, each under its path if the names file uses that. */
  private partsOf(types: readonly string[], key: string, value: MessageBody): MessageBody {
    const type = types.at(-1) ?? '';
    if (!this.isNamed(type, key)) return value;
    return Object.fromEntries(
      Object.entries(value).map(([part, of]) => {
        const path = `${key}.${part}`;
        return [this.isNamed(type, path) ? path : part, of];
      }),
    );
  }

  private isNamed(type: string, path: string): boolean {
    return this.paths.has(path) || this.paths.has(`${type}.${path}`);
  }

  /** The term of a log entry, if it has one. */
  termOf(entry: unknown): unknown {
    if (typeof entry !== 'object' || entry === null) return undefined;
    if (this.names.fields.size === 0 && 'term' in entry) return entry.term;
    for (const [key, value] of Object.entries(entry)) {
      const field = this.meaningOf('entries', key)?.[0];
      if (field === 'term' || /^(entry|log|command|cmd)_?term$/i.test(key)) return value;
    }
    // An entry has one term, so a single field such as `ElectionTerm` is that.
    const [odd, ...more] = Object.entries(entry).filter(([key]) => hasWordTerm.test(key));
    if (odd && more.length === 0 && !isOtherTerm.test(odd[0]) && !this.isNamed('entries', odd[0])) {
      this.oddEntryTerm = odd[0];
      return odd[1];
    }
    // In a pair such as `[command, 3]`, the number can only be the term.
    const numbers: unknown[] = Array.isArray(entry) ? entry.filter(Number.isInteger) : [];
    return numbers.length === 1 ? numbers[0] : undefined;
  }

  /**
   * The kind of a message with a name that we don't know. A pre-vote has the shape of RequestVote, too. But if only one type has had
   * that shape when the first leader appears, it is the real one.
   */
  private byShape({ type, known }: MessageFields): RaftMessageKind | undefined {
    const has = (...some: RaftFieldName[]) => some.every((field) => field in known);
    if (!has('term') || has('success') || has('voteGranted')) return undefined;
    // A later type of that shape may be a refusal that repeats its request.
    if (has('prevLogIndex', 'prevLogTerm', 'entries') && !has('lastLogIndex')) {
      return (this.appendType ?? type) === type ? 'AppendEntries' : undefined;
    }
    if (!has('lastLogIndex', 'lastLogTerm') || has('entries')) return undefined;
    if (!this.appendType) this.voteTypes.add(type);
    const isOnly = this.appendType && this.voteTypes.size === 1 && this.voteTypes.has(type);
    return isOnly ? 'RequestVote' : undefined;
  }

  private kindOf(type: string): RaftMessageKind | undefined {
    this.unused.delete(type);
    return this.names.types.get(type) ?? this.usualKind(type);
  }

  private meaningOf(type: string, key: string): FieldMatch | undefined {
    const { fields } = this.names;
    const name = fields.size > 0 && fields.has(`${type}.${key}`) ? `${type}.${key}` : key;
    const given = fields.get(name);
    if (given) this.unused.delete(name);
    return given ? [given, -1] : this.usualField(key);
  }

  private within(
    body: MessageBody,
    types: readonly string[],
  ): Omit<MessageFields, 'type' | 'kind'> {
    const type = types.at(-1) ?? '';
    const known: MessageFields['known'] = {};
    const spelled: MessageFields['spelled'] = {};
    const ranks: Partial<Record<RaftFieldName, number>> = {};
    const others: [string, unknown][] = [];
    const add = (key: string, value: unknown): boolean => {
      const test = this.hasValues ? this.testOf(type, key, value) : undefined;
      const meaning: FieldMatch | undefined = test ? [test.field, -1] : this.meaningOf(type, key);
      if (!meaning || (isRecord(value) && !['entries', 'ignore'].includes(meaning[0]))) {
        return false;
      }
      const [field, rank] = meaning;
      if (rank < (ranks[field] ?? Infinity)) {
        known[field] = test ? test.holds : value;
        spelled[field] = key;
        ranks[field] = rank;
      }
      return true;
    };
    /** Also finds fields such as `prev_log: {index, term}`. */
    const addAll = (key: string, value: unknown, depth: number): boolean => {
      if (add(key, value)) return true;
      if (!isRecord(value) || depth >= maxEnvelopes) return false;
      const parts = Object.entries(value);
      if (parts.length > maxParts && !this.isNamed(type, key)) return false;
      return parts.filter(([part, of]) => addAll(`${key}.${part}`, of, depth + 1)).length > 0;
    };
    // Go leaves out what is false or zero.
    for (const [key, value] of this.zeros) {
      if (!(key in body) && this.testOf(type, key, value)) add(key, value);
    }
    for (const key of Object.keys(body)) {
      if (!addAll(key, body[key], 1)) others.push([key, body[key]]);
    }
    return { known, spelled, others };
  }

  /** For a name such as `status=ok`: the field of ours that it stands for, and whether it is true here. */
  private testOf(type: string, key: string, value: unknown) {
    const tests = [...this.names.fields].flatMap(([name, field]) => {
      const start = [`${type}.${key}=`, `${key}=`].find((each) => name.startsWith(each));
      const text = typeof value === 'string' ? value : JSON.stringify(value);
      if (start) this.unused.delete(name);
      return start ? [{ field, holds: name.slice(start.length) === text }] : [];
    });
    return tests.find(({ holds }) => holds) ?? tests[0];
  }
}
