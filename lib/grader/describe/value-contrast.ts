// Formats two values so that a reader sees how they differ. `formatValue` is not enough for that:
// it leaves out some parts of a value, so two different values may print alike, and two long values
// may differ in one small part. In such cases, we look inside the values for the part that differs.

import { leaderOnlyFields } from '../contract/contract.ts';
import { isRecord, sameContent } from '../../node/canonical.ts';
import type { PlainLog } from '../../node/log.ts';
import { Log } from '../../node/log.ts';
import { formatValue } from '../../trace/format-values.ts';

interface Contrast {
  /** The name of the values, such as `snapshot`, or of the differing part: `snapshot.machine`. */
  readonly name: string;
  /** The text of that part in the first value. */
  readonly first: string;
  /** The text of that part in the second value. */
  readonly second: string;
}

/** In longer values, a reader would have to search for the difference. */
const maxCharactersToCompare = 40;

/** Formats two values so that they don't print alike. Returns undefined if they are equal. */
export function contrastValues(
  name: string,
  first: unknown,
  second: unknown,
): Contrast | undefined {
  if (sameContent(first, second)) return undefined;
  const firstText = formatValue(first, true);
  const secondText = formatValue(second, true);

  // In a table such as nextIndex, only the follower whose number differs is of interest.
  const isTable = leaderOnlyFields.includes(name) && isRecord(first) && isRecord(second);
  const isLong =
    typeof first === typeof second &&
    Math.min(firstText.length, secondText.length) > maxCharactersToCompare;
  if (isTable || isLong || firstText === secondText) {
    return contrastNestedValues(name, first, second);
  }

  return { name, first: firstText, second: secondText };
}

/** Contrasts the first nested part that differs between two values, such as `snapshot.machine`. */
export function contrastNestedValues(
  name: string,
  first: unknown,
  second: unknown,
): Contrast | undefined {
  const firstParts = splitIntoParts(name, first);
  const secondParts = splitIntoParts(name, second);
  if (firstParts && secondParts) {
    return [...firstParts.keys(), ...secondParts.keys()]
      .map((part) => contrastValues(part, firstParts.get(part), secondParts.get(part)))
      .find((contrast) => contrast !== undefined);
  }

  // JSON tells apart primitives that print alike, such as 1 and "1".
  const firstJson = JSON.stringify(first) ?? 'missing';
  const secondJson = JSON.stringify(second) ?? 'missing';
  return firstJson === secondJson ? undefined : { name, first: firstJson, second: secondJson };
}

/** Keys an object's parts by paths such as `nextIndex.B`. A log's entries go by their log index. */
function splitIntoParts(name: string, value: unknown): Map<string, unknown> | undefined {
  if (typeof value !== 'object' || value === null) return undefined;

  if (value instanceof Log) {
    const firstIndex = value.lastIncludedIndex + 1;
    const entries = value.entriesFrom(firstIndex);
    return new Map<string, unknown>([
      [`${name}.lastIncludedTerm`, value.termAt(firstIndex - 1)],
      ...entries.map((entry, position) => [`${name}[${firstIndex + position}]`, entry] as const),
    ]);
  }

  const pathOf = (key: string) => (Array.isArray(value) ? `${name}[${key}]` : `${name}.${key}`);
  return new Map(Object.entries(value).map(([key, part]) => [pathOf(key), part]));
}

/**
 * Says how the student's log differs from the reference solution's after a step, which spares the
 * reader comparing two logs. Entries with equal index and term count as the same entry.
 *
 * Returns undefined if the logs differ only in their snapshots, or if the first entries that differ
 * have the same term.
 */
export function describeLogDifference(
  submittedValue: unknown,
  referenceValue: unknown,
  valueBeforeStep: unknown,
): string | undefined {
  const submittedLog = toLog(submittedValue);
  const referenceLog = toLog(referenceValue);
  const oldLog = toLog(valueBeforeStep);

  // We describe the entries at the first index where the two logs differ.
  const index = submittedLog.firstDifference(referenceLog);
  const submitted = submittedLog.entryAt(index);
  const reference = referenceLog.entryAt(index);
  const old = oldLog.entryAt(index);
  const formatEntriesUpTo = (lastIndex: number) =>
    lastIndex === index ? `entry ${index}` : `entries ${index} to ${lastIndex}`;

  // The student's log has an entry there. It is an old one that had to go, or a wrong new one.
  if (submitted) {
    if (reference && submitted.term === reference.term) return undefined;
    if (submitted.term === old?.term) {
      const instead = reference ? `replaces it with one of term ${reference.term}` : 'deletes it';
      return `you kept entry ${index}, of term ${submitted.term}; ours ${instead}`;
    }
    if (reference) {
      return `your entry ${index} has term ${submitted.term}; ours has term ${reference.term}`;
    }
    return `you appended ${formatEntriesUpTo(submittedLog.lastIndex)}; our log ends at ${index - 1}`;
  }

  // The student's log ends before the index. An old entry was deleted, or a new one is missing.
  if (!reference) return undefined;
  if (reference.term === old?.term) {
    // The reference keeps the old entries up to the first index at which it differs from them.
    const deleted = formatEntriesUpTo(oldLog.lastIndex);
    const kept = formatEntriesUpTo(oldLog.firstDifference(referenceLog) - 1);
    return `you deleted ${deleted}; ours keeps ${kept}`;
  }
  return `your log ends at ${index - 1}; ours appends ${formatEntriesUpTo(referenceLog.lastIndex)}`;
}

const toLog = (value: unknown): Log => Log.of((value ?? []) as PlainLog);
