// The shapes that our checks and trials rely on when they read a state or a write. Whatever they can read is allowed, such as more
// fields in an entry, or null for a field that a node does not use yet.

import { isRecord } from '../../node/canonical.ts';
import type { NodeState } from '../../node/contract.ts';

/** A state, or the fields of a `persist`, before validation. */
type Unchecked = { readonly [Field in keyof NodeState]?: unknown };

/** How to fix an invalid value, in one sentence. Undefined if the value is valid. */
type Advice = string | undefined;

export function previewValue(value: unknown): string {
  if (typeof value === 'number' || typeof value === 'bigint') return String(value);
  try {
    return (JSON.stringify(value) ?? 'undefined').slice(0, 60);
  } catch {
    return 'a value that JSON cannot hold';
  }
}

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);

export const isStringArray = (value: unknown): boolean =>
  isList(value) && value.every((each) => typeof each === 'string');

const isAbsent = (value: unknown): boolean => value === undefined || value === null;

/** The largest valid log index. No run comes near it, and a huge index would stall checks that loop up to it. */
const maxIndex = 50_000;

const anIndex = `the index of an entry (at most ${maxIndex.toLocaleString('en')}), or 0`;

const isIndex = (value: unknown): boolean =>
  Number.isSafeInteger(value) && Number(value) >= 0 && Number(value) <= maxIndex;

const must = (holds: boolean, what: string, be: string, found: unknown): Advice =>
  holds ? undefined : `${what} must be ${be}, not ${previewValue(found)}`;

/** The entries of a log in any of its forms. Undefined if it is no log. */
export function readLogEntries(log: unknown): readonly unknown[] | undefined {
  const plain = toPlainLog(log);
  if (isList(plain)) return plain;
  return isRecord(plain) && isList(plain.entries) ? plain.entries : undefined;
}

const toPlainLog = (log: unknown): unknown =>
  isRecord(log) && typeof log.toJSON === 'function' ? Reflect.apply(log.toJSON, log, []) : log;

export class ShapeValidator {
  /** The initial state of the chapter's own node. Fields that it lacks are validated more loosely. */
  private readonly expected: object;

  constructor(expected: object) {
    this.expected = expected;
  }

  /** Validates a state. Skips the vote, log, snapshot, and configuration if unchanged since `before`. */
  checkState(state: Unchecked, before: Unchecked = {}): Advice {
    const { lastApplied } = state;
    const changed = (field: keyof NodeState) =>
      state[field] === before[field] ? undefined : state[field];
    return (
      must(!(Math.abs(Number(lastApplied)) > maxIndex), 'lastApplied', anIndex, lastApplied) ??
      this.checkVote(changed('votedFor')) ??
      this.checkLog(changed('log')) ??
      this.checkSnapshot(changed('snapshot')) ??
      this.checkConfiguration(changed('configuration')) ??
      this.checkPeerIndexes('nextIndex', state) ??
      this.checkPeerIndexes('matchIndex', state)
    );
  }

  /** Validates the fields of a `persist`, because they become part of a state after a crash. */
  checkWrite({ currentTerm, votedFor, log, snapshot, configuration }: Unchecked): Advice {
    const isTerm = currentTerm === undefined || Number.isSafeInteger(currentTerm);
    const advice =
      must(isTerm, 'currentTerm', 'a whole number', currentTerm) ??
      this.checkVote(votedFor) ??
      this.checkLogWrite(log) ??
      this.checkSnapshot(snapshot) ??
      this.checkConfiguration(configuration);
    return advice && `in persist, ${advice}`;
  }

  private checkVote(votedFor: unknown): Advice {
    if (!votedFor || !('votedFor' in this.expected)) return undefined;
    return must(typeof votedFor === 'string', 'votedFor', 'the name of a node or null', votedFor);
  }

  private checkLog(log: unknown): Advice {
    if (!log) return undefined;
    const plain = toPlainLog(log);
    if (isList(plain)) return this.checkEntries(plain);
    if (!isRecord(plain) || !(isList(plain.entries) || plain.entries === null)) {
      return must(false, 'log', 'a list of entries', log);
    }
    return checkLastIncluded('log', plain) ?? this.checkEntries(plain.entries ?? []);
  }

  private checkLogWrite(log: unknown): Advice {
    // Persisting the log as a plain list stores nothing, but that is harmless until nodes restart.
    if (!log || isList(log)) return undefined;
    if (!isRecord(log)) return must(false, 'log', '{ upTo, from, entries }', log);
    for (const field of ['upTo', 'from', 'lastIncludedIndex', 'lastIncludedTerm']) {
      if (!isAbsent(log[field]) && !Number.isSafeInteger(log[field])) {
        return must(false, `${field} of the log`, 'a whole number', log[field]);
      }
    }
    if (Number(log.lastIncludedIndex) > maxIndex) return checkLastIncluded('log', log);
    const { entries } = log;
    if (isAbsent(entries)) return undefined;
    return isList(entries) ? this.checkEntries(entries) : must(false, 'entries', 'a list', entries);
  }

  private checkEntries(entries: readonly unknown[]): Advice {
    for (const entry of entries) {
      const chapterHasLog = 'log' in this.expected;
      if (isAbsent(entry) || (chapterHasLog && !isRecord(entry))) {
        return must(false, 'an entry of the log', '{ term, command }', entry);
      }
      if (!chapterHasLog || !isRecord(entry)) continue;
      const { term, command, configuration } = entry;
      // The first entry of a new leader may have no command.
      const isCommand = isAbsent(command) || typeof command === 'string';
      const advice =
        must(Number.isSafeInteger(term), 'the term of an entry', 'a whole number', term) ??
        must(isCommand, 'the command of an entry', 'a string', command) ??
        ('configuration' in this.expected ? this.checkConfiguration(configuration) : undefined);
      if (advice) return advice;
    }
    return undefined;
  }

  private checkSnapshot(snapshot: unknown): Advice {
    // Once a node has taken a snapshot, checks read it, even in a chapter without snapshots.
    const isUsed = isRecord(snapshot) && Boolean(snapshot.lastIncludedIndex);
    if (!snapshot || !(isUsed || 'snapshot' in this.expected)) return undefined;
    if (!isRecord(snapshot)) return must(false, 'snapshot', 'an object or null', snapshot);
    const { machine, sessions, configuration } = snapshot;
    const hasMachine = !isUsed || !isAbsent(machine) || !('snapshot' in this.expected);
    const areSessions = !Object.values(sessions ?? {}).some(isAbsent);
    return (
      checkLastIncluded('snapshot', snapshot) ??
      must(hasMachine, 'machine of the snapshot', 'the keys and their values', machine) ??
      must(areSessions, 'each session of a snapshot', '{ sequence, result }', sessions) ??
      ('configuration' in this.expected ? this.checkConfiguration(configuration) : undefined)
    );
  }

  private checkConfiguration(configuration: unknown): Advice {
    if (isAbsent(configuration)) return undefined;
    const isReadable =
      isList(configuration) &&
      (!('configuration' in this.expected) || configuration.every(isStringArray));
    const be = 'a list of groups of voters, such as [["A","B","C"]]';
    return must(isReadable, 'configuration', be, configuration);
  }

  /** Validates nextIndex or matchIndex, which only leaders need. */
  private checkPeerIndexes(field: keyof NodeState, state: Unchecked): Advice {
    const table = state[field];
    if (state.role !== 'leader' || table === undefined || !(field in this.expected)) {
      return undefined;
    }
    const isTable = typeof table === 'object' && table !== null;
    const holds =
      isTable && Object.values(table).every((each) => isAbsent(each) || typeof each === 'number');
    return must(holds, `${field} of a leader`, 'an index for each peer, such as {"B":1}', table);
  }
}

/** Validates lastIncludedIndex and lastIncludedTerm of a snapshot or a compacted log. */
const checkLastIncluded = (
  what: string,
  { lastIncludedIndex: index, lastIncludedTerm: term }: Readonly<Record<string, unknown>>,
): Advice =>
  must(isIndex(index), `lastIncludedIndex of the ${what}`, anIndex, index) ??
  must(Number.isSafeInteger(term), `lastIncludedTerm of the ${what}`, 'a whole number', term);
