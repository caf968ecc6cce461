// Finds the fields of Figure 2 in a message's JSON body, whatever the program calls them and
// wherever it nests them. A name is looked up in the user's *names file*, or else guessed (see
// names.ts). An *envelope* is an object that only wraps the real message, as in `{type: 'raft',
// msg: {type: 'append', term: 3}}`.

import { isRecord } from '../../../lib/node/canonical.ts';
import type { RaftFieldName, RaftMessageKind, FieldMatch, NameMapping } from './names.ts';
import { inferRaftField, inferMessageKind } from './names.ts';
import type { MessageBody } from './recording.ts';

export interface MessageFields {
  /** What the program calls the message. A message in an envelope has both names: `raft/append`. */
  readonly type: string;
  /** What the message is in Raft's terms, if we can tell. */
  readonly kind: RaftMessageKind | undefined;
  readonly known: Partial<Record<RaftFieldName, unknown>>;
  /** What the program calls each known field. */
  readonly spelled: Partial<Record<RaftFieldName, string>>;
  /** The fields that were not recognized. */
  readonly others: readonly (readonly [name: string, value: unknown])[];
}

export const missingTypeLabel = '(no type)';

const maxEnvelopes = 3;
/** A field such as `prev_log` has few parts. More would be the keys of a snapshot. */
const maxParts = 5;
/** Room for the fields of all of Raft's messages, because some programs have one struct for all. */
const maxPayloadFields = 40;
const maxTypeLength = 60;
/** Bounds each cache, because a program might put numbers into its names. */
const maxRemembered = 10_000;
/** A lower rank is a better match, so the names file beats every guess. */
const namesFileRank = -1;

/** Matches `term_id` and `ElectionTerm`, but not `terminal`. */
const hasWordTerm = /(^term|[_-]term|Term)(?![a-z])/;
/** Matches names for some other term than an entry's own, such as `prevTerm`. */
const isOtherTerm = /prev|last|next|commit|appl|client|snap|vote/i;

/** Remembers the results of a function, because guessing a name is slow. */
function memoize<Result>(find: (name: string) => Result): (name: string) => Result {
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

const listObjects = (body: MessageBody) =>
  Object.entries(body).filter((each): each is [string, MessageBody] => isRecord(each[1]));

function findOnlyObject(body: MessageBody): [key: string, value: MessageBody] | undefined {
  const objects = listObjects(body);
  return objects.length === 1 ? objects[0] : undefined;
}

export class FieldFinder {
  private readonly names: NameMapping;
  /** A *value test* is a line of the names file such as `"status=ok": "success"`. */
  private readonly hasValueTests: boolean;
  /** The value tests that compare a field with false or 0. */
  private readonly zeroTests: readonly (readonly [key: string, value: string])[];
  private readonly guessKind = memoize(inferMessageKind);
  private readonly guessField = memoize(inferRaftField);
  /** The types that have looked like RequestVote before there was a leader. */
  private readonly voteTypes = new Set<string>();
  /** The type of the first AppendEntries. It is undefined until there has been a leader. */
  private appendType: string | undefined;
  /** The names of the names file that no message has had. */
  readonly unused: Set<string>;
  /** The field that was taken for the term of an entry, if it has none of the usual names. */
  oddEntryTerm: string | undefined;
  /** The names in the names file, and their prefixes: `a.b=c` gives `a`, `a.b`, and `a.b=c`. */
  private readonly paths: ReadonlySet<string>;

  constructor(names: NameMapping) {
    this.names = names;
    this.unused = new Set([...names.types.keys(), ...names.fields.keys()]);
    this.paths = new Set(
      [...names.fields.keys()].flatMap((name) =>
        [...name.matchAll(/[.=]|$/g)].map(({ index }) => name.slice(0, index)),
      ),
    );
    this.hasValueTests = [...names.fields.keys()].some((name) => name.includes('='));
    this.zeroTests = [...names.fields.keys()].flatMap((name) => {
      // `reply.rejected=false` gives the key `rejected` and the value `false`.
      const [, key, value] = /([^.]+)=(false|0)$/.exec(name) ?? [];
      return key && value ? [[key, value] as const] : [];
    });
  }

  /** Call this in the order of sending, because the kind may be inferred from earlier messages. */
  findFields(body: MessageBody): MessageFields {
    const fields = this.unwrap(body);
    if (fields.kind === 'AppendEntries') this.appendType ??= fields.type;
    if (fields.kind === 'RequestVote' && !this.appendType) this.voteTypes.add(fields.type);
    return fields;
  }

  /** Opens envelopes until it reaches the object with Raft's fields. */
  private unwrap(body: MessageBody): MessageFields {
    const types: string[] = [];
    let inner = body;
    for (let depth = 0; ; depth++) {
      if (typeof inner.type === 'string') types.push(inner.type.slice(0, maxTypeLength));
      // The innermost type that we recognize decides.
      const kind = types.map((type) => this.kindOf(type)).findLast((each) => each !== undefined);
      const { known, spelled, others } = this.classifyFields(inner, types);
      const fields = { type: types.join('/') || missingTypeLabel, kind, known, spelled, others };

      const canOpen = kind !== 'Client' && depth < maxEnvelopes;
      const isReply = kind?.endsWith('Reply') === true || Boolean(body.in_reply_to);
      const flattened = canOpen ? this.flattenPayload(inner, types, isReply) : undefined;
      if (flattened) {
        inner = flattened;
        continue;
      }

      // An envelope has no term, and holds exactly one object.
      const content = canOpen && known.term === undefined ? findOnlyObject(inner) : undefined;
      if (!content) {
        // Only a request can be recognized by its shape.
        if (kind || body.in_reply_to) return fields;
        return { ...fields, kind: this.inferKindFromShape(fields) };
      }

      const [key, value] = content;
      // Rust's serde uses the type as the key: `{AppendEntries: {term: 3}}`.
      if (this.kindOf(key)) types.push(key);
      inner = this.qualifyNames(types, key, value);
    }
  }

  /**
   * Flattens a body such as `{term, payload: {prevLogIndex, …}}`. Returns undefined unless exactly
   * one nested object is such a payload. If the body has other fields of Figure 2 outside, or
   * another term inside, the object is something else, such as a request that a reply repeats.
   */
  private flattenPayload(
    body: MessageBody,
    types: readonly string[],
    isReply: boolean,
  ): MessageBody | undefined {
    if (!Object.values(body).some(isRecord)) return undefined;
    const objects = listObjects(body);

    const payloads: { key: string; contents: MessageBody; term: unknown }[] = [];
    for (const [key, value] of objects) {
      const field = this.matchField(types.at(-1) ?? '', key)?.[0];
      if (field === 'entries' || field === 'ignore') continue;
      if (Object.keys(value).length > maxPayloadFields) continue;

      const contents = this.qualifyNames(types, key, value);
      const { term, rest } = this.splitOffTerm(contents, types);
      const isPayload = isReply
        ? 'success' in rest || 'voteGranted' in rest
        : Object.keys(rest).length > 0;
      if (isPayload) payloads.push({ key, contents, term });
    }
    const [payload] = payloads;
    if (!payload || payloads.length > 1) return undefined;

    const { type: _type, [payload.key]: _payload, ...outside } = body;
    const { term, rest } = this.splitOffTerm(outside, types);
    const isMereEnvelope = term === undefined && objects.length === 1;
    const termsAgree = term === undefined || (payload.term ?? term) === term;
    const hasRaftFieldsOutside = Object.keys(rest).length > 0;
    if (isMereEnvelope || !termsAgree || hasRaftFieldsOutside) return undefined;
    return { ...outside, ...payload.contents };
  }

  /** Returns an object's term, and its other fields of Figure 2. */
  private splitOffTerm(object: MessageBody, types: readonly string[]) {
    const { term, ignore: _ignore, ...rest } = this.classifyFields(object, types).known;
    return { term, rest };
  }

  /** Renames each field of the object at `key` to `key.field`, if the names file calls it that. */
  private qualifyNames(types: readonly string[], key: string, value: MessageBody): MessageBody {
    const type = types.at(-1) ?? '';
    if (!this.isInNamesFile(type, key)) return value;
    return Object.fromEntries(
      Object.entries(value).map(([part, partValue]) => {
        const path = `${key}.${part}`;
        return [this.isInNamesFile(type, path) ? path : part, partValue];
      }),
    );
  }

  private isInNamesFile(type: string, path: string): boolean {
    return this.paths.has(path) || this.paths.has(`${type}.${path}`);
  }

  /** The term of a log entry, if it has one. */
  termOf(entry: unknown): unknown {
    if (typeof entry !== 'object' || entry === null) return undefined;
    // This shortcut is safe only if no names file can give `term` another meaning.
    if (this.names.fields.size === 0 && 'term' in entry) return entry.term;
    for (const [key, value] of Object.entries(entry)) {
      const field = this.matchField('entries', key)?.[0];
      if (field === 'term' || /^(entry|log|command|cmd)_?term$/i.test(key)) return value;
    }

    // An entry has one term, so a single field such as `ElectionTerm` must be it.
    const termLike: [string, unknown][] = Object.entries(entry).filter(([key]) =>
      hasWordTerm.test(key),
    );
    const candidate = termLike.length === 1 ? termLike[0] : undefined;
    if (
      candidate &&
      !isOtherTerm.test(candidate[0]) &&
      !this.isInNamesFile('entries', candidate[0])
    ) {
      const [name, value] = candidate;
      this.oddEntryTerm = name;
      return value;
    }

    // In a pair such as `[command, 3]`, the number can only be the term.
    const numbers: unknown[] = Array.isArray(entry) ? entry.filter(Number.isInteger) : [];
    return numbers.length === 1 ? numbers[0] : undefined;
  }

  /**
   * Infers the kind of a message whose type we don't know from its fields. A pre-vote has the same
   * fields as RequestVote, so we collect the types with that shape until the first leader appears.
   * If there was just one, it is the real RequestVote.
   */
  private inferKindFromShape({ type, known }: MessageFields): RaftMessageKind | undefined {
    const has = (...some: RaftFieldName[]) => some.every((field) => field in known);
    if (!has('term') || has('success') || has('voteGranted')) return undefined;
    // A later type of that shape may be a refusal that repeats its request.
    if (has('prevLogIndex', 'prevLogTerm', 'entries') && !has('lastLogIndex')) {
      const isFirstSuchType = this.appendType === undefined || this.appendType === type;
      return isFirstSuchType ? 'AppendEntries' : undefined;
    }

    if (!has('lastLogIndex', 'lastLogTerm') || has('entries')) return undefined;
    if (!this.appendType) this.voteTypes.add(type);
    const isOnlyVoteType = this.appendType && this.voteTypes.size === 1 && this.voteTypes.has(type);
    return isOnlyVoteType ? 'RequestVote' : undefined;
  }

  /** Also marks the type as used, in case it is in the names file. */
  private kindOf(type: string): RaftMessageKind | undefined {
    this.unused.delete(type);
    return this.names.types.get(type) ?? this.guessKind(type);
  }

  /** Finds the Raft field that a key means, and marks its line of the names file as used. */
  private matchField(type: string, key: string): FieldMatch | undefined {
    const { fields } = this.names;
    const name = fields.size > 0 && fields.has(`${type}.${key}`) ? `${type}.${key}` : key;
    const given = fields.get(name);
    if (given) this.unused.delete(name);
    return given ? [given, namesFileRank] : this.guessField(key);
  }

  /** Sorts the fields of an object into those of Figure 2 and the others. */
  private classifyFields(
    body: MessageBody,
    types: readonly string[],
  ): Omit<MessageFields, 'type' | 'kind'> {
    const type = types.at(-1) ?? '';
    const known: MessageFields['known'] = {};
    const spelled: MessageFields['spelled'] = {};
    const ranks: Partial<Record<RaftFieldName, number>> = {};
    const others: [string, unknown][] = [];

    /** Records a field, unless a better match is known. Returns whether it was recognized. */
    const add = (key: string, value: unknown): boolean => {
      const test = this.hasValueTests ? this.runValueTest(type, key, value) : undefined;
      const match: FieldMatch | undefined = test
        ? [test.field, namesFileRank]
        : this.matchField(type, key);
      if (!match) return false;

      const [field, rank] = match;
      const mayBeObject = field === 'entries' || field === 'ignore';
      if (isRecord(value) && !mayBeObject) return false;

      if (rank < (ranks[field] ?? Infinity)) {
        known[field] = test ? test.holds : value;
        spelled[field] = key;
        ranks[field] = rank;
      }
      return true;
    };

    /** Like `add`, but also looks inside a field such as `prev_log: {index, term}`. */
    const addAll = (key: string, value: unknown, depth: number): boolean => {
      if (add(key, value)) return true;
      if (!isRecord(value) || depth >= maxEnvelopes) return false;
      const parts = Object.entries(value);
      if (parts.length > maxParts && !this.isInNamesFile(type, key)) return false;

      let hasKnownPart = false;
      for (const [part, partValue] of parts) {
        if (addAll(`${key}.${part}`, partValue, depth + 1)) hasKnownPart = true;
      }
      return hasKnownPart;
    };

    // Go omits a field that is false or zero, so a missing field passes a test for that value.
    for (const [key, value] of this.zeroTests) {
      if (!(key in body) && this.runValueTest(type, key, value)) add(key, value);
    }
    for (const key of Object.keys(body)) {
      if (!addAll(key, body[key], 1)) others.push([key, body[key]]);
    }
    return { known, spelled, others };
  }

  /**
   * Applies the value tests for a key, such as `status=ok`, and marks them as used. Returns the
   * first test that holds, or else the first that fails, or undefined if the key has no test.
   */
  private runValueTest(type: string, key: string, value: unknown) {
    const tests: { field: RaftFieldName; holds: boolean }[] = [];
    for (const [name, field] of this.names.fields) {
      const prefix = [`${type}.${key}=`, `${key}=`].find((each) => name.startsWith(each));
      if (!prefix) continue;
      this.unused.delete(name);
      const text = typeof value === 'string' ? value : JSON.stringify(value);
      tests.push({ field, holds: name.slice(prefix.length) === text });
    }
    return tests.find(({ holds }) => holds) ?? tests[0];
  }
}
