// Our checks and test scripts read a node's state and its disk writes, and would crash on a value
// of the wrong shape, such as a log that is a number. This file finds such values first, and
// returns a sentence that says what to change. Anything that the checks can read is allowed, such
// as more fields in an entry, or null for a field that a node does not use yet.

import { isRecord } from '../../node/canonical.ts';
import type { NodeState } from '../../node/contract.ts';

/** A state, or the fields of a `persist`, before validation. */
type Unchecked = { readonly [Field in keyof NodeState]?: unknown };

/** How to fix an invalid value, in one sentence. Undefined if the value is valid. */
type Advice = string | undefined;

/** Formats any value for an error message, in at most 60 characters of JSON. */
export function previewValue(value: unknown): string {
  if (typeof value === 'number' || typeof value === 'bigint') return String(value);
  try {
    return (JSON.stringify(value) ?? 'undefined').slice(0, 60);
  } catch {
    return 'a value that cannot be converted to JSON';
  }
}

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);

export const isStringArray = (value: unknown): boolean =>
  isList(value) && value.every((each) => typeof each === 'string');

const isAbsent = (value: unknown): boolean => value === undefined || value === null;

/**
 * The largest valid log index. No run comes near it, and a huge index would stall checks that loop
 * up to it.
 */
const maxIndex = 50_000;

const indexDescription = `an integer from 0 to ${maxIndex.toLocaleString('en')}`;

const isIndex = (value: unknown): boolean =>
  Number.isSafeInteger(value) && Number(value) >= 0 && Number(value) <= maxIndex;

const mustBe = (subject: string, expected: string, actual: unknown): string =>
  `${subject} must be ${expected}, not ${previewValue(actual)}`;

const checkInteger = (subject: string, value: unknown): Advice =>
  Number.isSafeInteger(value) ? undefined : mustBe(subject, 'an integer', value);

/**
 * Returns the entries of a log, which may be an array, an object with `entries`, or an object whose
 * `toJSON` returns either. Returns undefined for anything else.
 */
export function readLogEntries(log: unknown): readonly unknown[] | undefined {
  const plain = toPlainLog(log);
  if (isList(plain)) return plain;
  return isRecord(plain) && isList(plain.entries) ? plain.entries : undefined;
}

const toPlainLog = (log: unknown): unknown =>
  isRecord(log) && typeof log.toJSON === 'function' ? Reflect.apply(log.toJSON, log, []) : log;

export class ShapeValidator {
  /**
   * An initial state of the chapter's reference node. Fields that it lacks are validated more
   * loosely.
   */
  private readonly referenceState: object;

  constructor(referenceState: object) {
    this.referenceState = referenceState;
  }

  /**
   * Validates a state. Skips the vote, log, snapshot, and configuration if unchanged since
   * `before`.
   */
  checkState(state: Unchecked, before: Unchecked = {}): Advice {
    const { lastApplied } = state;
    if (Math.abs(Number(lastApplied)) > maxIndex) {
      return mustBe('lastApplied', indexDescription, lastApplied);
    }

    // Each of these checks accepts undefined, so an unchanged field is skipped by passing that.
    const ifChanged = (field: keyof NodeState) =>
      state[field] === before[field] ? undefined : state[field];
    return (
      this.checkVote(ifChanged('votedFor')) ??
      this.checkLog(ifChanged('log')) ??
      this.checkSnapshot(ifChanged('snapshot')) ??
      this.checkConfiguration(ifChanged('configuration')) ??
      this.checkPeerIndexes('nextIndex', state) ??
      this.checkPeerIndexes('matchIndex', state)
    );
  }

  /** Validates the fields of a `persist`, because they become part of a state after a crash. */
  checkWrite({ currentTerm, votedFor, log, snapshot, configuration }: Unchecked): Advice {
    const advice =
      (currentTerm === undefined ? undefined : checkInteger('currentTerm', currentTerm)) ??
      this.checkVote(votedFor) ??
      this.checkLogWrite(log) ??
      this.checkSnapshot(snapshot) ??
      this.checkConfiguration(configuration);
    return advice && `in persist, ${advice}`;
  }

  private checkVote(votedFor: unknown): Advice {
    if (!votedFor || !('votedFor' in this.referenceState)) return undefined;
    if (typeof votedFor === 'string') return undefined;
    return mustBe('votedFor', 'a node name or null', votedFor);
  }

  private checkLog(log: unknown): Advice {
    if (!log) return undefined;

    const plain = toPlainLog(log);
    if (isList(plain)) return this.checkEntries(plain);

    // A compacted log is { lastIncludedIndex, lastIncludedTerm, entries }.
    // Some languages, such as Go, encode an empty list as null.
    if (!isRecord(plain) || !(isList(plain.entries) || plain.entries === null)) {
      return mustBe('log', 'an array of entries', log);
    }
    return checkLastIncluded('log', plain) ?? this.checkEntries(plain.entries ?? []);
  }

  private checkLogWrite(log: unknown): Advice {
    // Persisting the log as a plain list stores nothing, but that is harmless until nodes restart.
    if (!log || isList(log)) return undefined;
    if (!isRecord(log)) return mustBe('log', '{ upTo, from, entries }', log);

    for (const field of ['upTo', 'from', 'lastIncludedIndex', 'lastIncludedTerm']) {
      if (!isAbsent(log[field]) && !Number.isSafeInteger(log[field])) {
        return mustBe(`the field \`${field}\` of a log write`, 'an integer', log[field]);
      }
    }
    // A write may omit lastIncludedIndex, so the full check runs only to report a huge value.
    if (Number(log.lastIncludedIndex) > maxIndex) return checkLastIncluded('log', log);

    const { entries } = log;
    if (isAbsent(entries)) return undefined;
    return isList(entries) ? this.checkEntries(entries) : mustBe('entries', 'a list', entries);
  }

  private checkEntries(entries: readonly unknown[]): Advice {
    for (const entry of entries) {
      const advice = this.checkEntry(entry);
      if (advice) return advice;
    }
    return undefined;
  }

  private checkEntry(entry: unknown): Advice {
    // In a chapter without a log, an entry may be anything but null or undefined.
    if (!isAbsent(entry) && !('log' in this.referenceState)) return undefined;
    if (!isRecord(entry)) return mustBe('a log entry', '{ term, command }', entry);

    const { term, command, configuration } = entry;
    if (!Number.isSafeInteger(term)) return mustBe('the `term` of a log entry', 'an integer', term);
    // The first entry of a new leader may have no command.
    if (!isAbsent(command) && typeof command !== 'string') {
      return mustBe('the `command` of a log entry', 'a string', command);
    }
    return this.hasMembership ? this.checkConfiguration(configuration) : undefined;
  }

  private checkSnapshot(snapshot: unknown): Advice {
    if (!snapshot) return undefined;

    // Once a node has taken a snapshot, checks read it, even in a chapter without snapshots.
    const isTaken = isRecord(snapshot) && Boolean(snapshot.lastIncludedIndex);
    const chapterHasSnapshots = 'snapshot' in this.referenceState;
    if (!isTaken && !chapterHasSnapshots) return undefined;
    if (!isRecord(snapshot)) return mustBe('snapshot', 'an object or null', snapshot);

    const boundaryAdvice = checkLastIncluded('snapshot', snapshot);
    if (boundaryAdvice) return boundaryAdvice;

    const { machine, sessions, configuration } = snapshot;
    if (isTaken && chapterHasSnapshots && isAbsent(machine)) {
      return mustBe(
        'the field `machine` of a snapshot',
        "the state machine's keys and values",
        machine,
      );
    }
    if (Object.values(sessions ?? {}).some(isAbsent)) {
      return mustBe('each session of a snapshot', '{ sequence, result }', sessions);
    }
    return this.hasMembership ? this.checkConfiguration(configuration) : undefined;
  }

  private checkConfiguration(configuration: unknown): Advice {
    if (isAbsent(configuration)) return undefined;

    // Without membership changes, any list will do. With them, it must be a list of lists of names.
    const isReadable =
      isList(configuration) && (!this.hasMembership || configuration.every(isStringArray));
    if (isReadable) return undefined;
    return mustBe(
      'configuration',
      'an array of voter groups, such as [["A","B","C"]]',
      configuration,
    );
  }

  /** Whether the chapter has membership changes. */
  private get hasMembership(): boolean {
    return 'configuration' in this.referenceState;
  }

  /** Validates nextIndex or matchIndex, which only leaders need. */
  private checkPeerIndexes(field: keyof NodeState, state: Unchecked): Advice {
    const table = state[field];
    if (state.role !== 'leader' || table === undefined) return undefined;
    if (!(field in this.referenceState)) return undefined;

    const isTable = typeof table === 'object' && table !== null;
    const isValid =
      isTable &&
      Object.values(table).every((index) => isAbsent(index) || typeof index === 'number');
    if (isValid) return undefined;
    return mustBe(
      `a leader's \`${field}\``,
      'a map from each peer to an index, such as {"B":1}',
      table,
    );
  }
}

/** Validates lastIncludedIndex and lastIncludedTerm of a snapshot or a compacted log. */
function checkLastIncluded(
  owner: 'log' | 'snapshot',
  { lastIncludedIndex, lastIncludedTerm }: Readonly<Record<string, unknown>>,
): Advice {
  if (!isIndex(lastIncludedIndex)) {
    return mustBe(`the ${owner}'s \`lastIncludedIndex\``, indexDescription, lastIncludedIndex);
  }
  return checkInteger(`the ${owner}'s \`lastIncludedTerm\``, lastIncludedTerm);
}
