// A trace (a recorded run) has states, messages, and writes to disk exactly as the node gave them,
// and a student's node may use odd types or omit fields. This file normalizes them to the forms
// that the viewers and pictures expect, and removes the node's `$private` data.
//
// A value that needs no change keeps its identity, so a normal trace is not copied.

import { withoutUnusedFields } from '../node-readers/messages.ts';
import { isRecord } from '../node/canonical.ts';
import type { NodeEvent } from '../node/contract.ts';
import { noOp } from '../node/key-value.ts';
import type { EffectRecord, Trace, TraceStep } from './trace.ts';
import { memoizePerTrace } from './trace.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Returns the normal form of a value, or undefined to have its field removed. */
type Normalizer = (value: unknown) => unknown;

/** Normalizers by field name. A field without a normalizer is kept as it is. */
type Schema = Readonly<Record<string, Normalizer>>;

// Combinators

function normalizeFields<T extends object>(object: T, schema: Schema): T {
  const fields = Object.entries(object).map(([name, value]: [string, unknown]) => {
    const normalize = Object.hasOwn(schema, name) ? schema[name] : undefined;
    return [name, normalize ? normalize(value) : value] as const;
  });

  const isUnchanged = fields.every(([name, value]) => value === Reflect.get(object, name));
  if (isUnchanged) return object;
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined)) as T;
}

function normalizeItems<T>(items: readonly T[], normalize: (item: T) => T): readonly T[] {
  const normalized = items.map(normalize);
  const isUnchanged = normalized.every((item, position) => item === items[position]);
  return isUnchanged ? items : normalized;
}

function keepIf(isValid: (value: unknown) => boolean): Normalizer {
  return (value) => (isValid(value) ? value : undefined);
}

/** Applies a schema to an object, and leaves any other value alone. */
function objectWith(schema: Schema): Normalizer {
  return (value) => (isRecord(value) ? normalizeFields(value, schema) : value);
}

/** Applies the same normalizer to every value of an object with arbitrary keys. */
function dictionaryOf(normalize: Normalizer): Normalizer {
  return (dictionary) => {
    if (!isRecord(dictionary)) return undefined;

    const schema = Object.fromEntries(Object.keys(dictionary).map((key) => [key, normalize]));
    return normalizeFields(dictionary, schema);
  };
}

// Simple values

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);

const isStringList = (value: unknown): boolean =>
  isList(value) && value.every((each) => typeof each === 'string');

const keepInteger = keepIf(Number.isSafeInteger);
const keepBoolean = keepIf((value) => typeof value === 'boolean');

/** Go has no null for a string, so an empty string stands for a missing value. */
const keepNonEmptyString = keepIf((value) => typeof value === 'string' && value !== '');

/** "No node", as in a `votedFor` without a vote, is spelled null, so the field stays. */
const normalizeNodeId: Normalizer = (value) => keepNonEmptyString(value) ?? null;

/** A configuration has one list of voters, or two during joint consensus. */
const keepConfiguration = keepIf(
  (value) => isList(value) && value.length > 0 && value.every(isStringList),
);

// Logs and snapshots

const entrySchema = {
  client: keepNonEmptyString,
  // Clients count from 1, so a 0 is Go's default for a field that was never set.
  sequence: keepIf((value) => Number.isSafeInteger(value) && value !== 0),
  configuration: keepConfiguration,
};

function normalizeEntry(value: unknown): unknown {
  const entry = isRecord(value) ? normalizeFields(value, entrySchema) : {};
  const term = keepInteger(entry.term) ?? 0;
  // The first entry of a new leader may have no command.
  const command = keepNonEmptyString(entry.command) ?? noOp;

  const isUnchanged = term === entry.term && command === entry.command;
  return isUnchanged ? entry : { ...entry, term, command };
}

const normalizeEntries: Normalizer = (value) =>
  isList(value) ? normalizeItems(value, normalizeEntry) : undefined;

const normalizeEntriesOrEmpty: Normalizer = (value) => normalizeEntries(value) ?? [];

/** True for a snapshot or a compacted log, which both name the last entry that was discarded. */
const hasSnapshotBoundary = (value: unknown): value is Fields =>
  isRecord(value) && [value.lastIncludedIndex, value.lastIncludedTerm].every(Number.isSafeInteger);

/** A log is a list of entries, or after compaction an object that holds such a list. */
function normalizeLog(value: unknown): unknown {
  if (hasSnapshotBoundary(value) && 'entries' in value) {
    return normalizeFields(value, { entries: normalizeEntriesOrEmpty });
  }
  return normalizeEntriesOrEmpty(value);
}

const logWriteSchema = {
  upTo: keepInteger,
  lastIncludedIndex: keepInteger,
  lastIncludedTerm: keepInteger,
  from: keepInteger,
  entries: normalizeEntries,
};

const normalizeLogWrite: Normalizer = (value) =>
  isRecord(value) ? normalizeFields(value, logWriteSchema) : undefined;

const keepSession = keepIf((value) => isRecord(value) && Number.isSafeInteger(value.sequence));

const snapshotSchema = {
  configuration: keepConfiguration,
  sessions: dictionaryOf(keepSession),
  machine: keepIf(isRecord),
};

const normalizeSnapshot: Normalizer = (value) =>
  hasSnapshotBoundary(value) ? normalizeFields(value, snapshotSchema) : null;

// States, messages, and steps

const stateSchema: Schema = {
  peers: (value) => (isStringList(value) ? value : []),
  currentTerm: keepInteger,
  votedFor: normalizeNodeId,
  leaderId: normalizeNodeId,
  commitIndex: keepInteger,
  lastApplied: keepInteger,
  log: normalizeLog,
  snapshot: normalizeSnapshot,
  configuration: keepConfiguration,
  $private: () => undefined,
};

const messageSchema: Schema = {
  term: keepInteger,
  voteGranted: keepBoolean,
  success: keepBoolean,
  entries(value) {
    // A node may send entries in a format of its own, which is then shown as it is.
    const isStandard = isList(value) && value.every((each) => isRecord(each) && 'term' in each);
    return isStandard ? normalizeEntries(value) : value;
  },
};

const normalizeMessage: Normalizer = (value) =>
  normalizeFields(withoutUnusedFields(value as NodeEvent), messageSchema);

const effectSchema: Schema = {
  message: normalizeMessage,
  // A write to disk has the fields of a state, except that its `log` is a change to the log.
  fields: objectWith({ ...stateSchema, log: normalizeLogWrite }),
};

const stepSchema: Schema = {
  event: normalizeMessage,
  changed: objectWith(stateSchema),
  effects: (effects) =>
    normalizeItems(effects as readonly EffectRecord[], (effect) =>
      normalizeFields(effect, effectSchema),
    ),
};

export const normalizeTrace = memoizePerTrace((trace): Trace => {
  const header = normalizeFields(trace.header, { initial: dictionaryOf(objectWith(stateSchema)) });
  const steps = normalizeItems<TraceStep>(trace.steps, (step) => normalizeFields(step, stepSchema));
  return header === trace.header && steps === trace.steps ? trace : { header, steps };
});
