// Says two values so that a reader sees how they differ. The usual words for a value leave out some of its parts.

import { leaderOnlyFields } from '../contract/contract.ts';
import { isRecord, sameContent } from '../../node/canonical.ts';
import type { PlainLog } from '../../node/log.ts';
import { Log } from '../../node/log.ts';
import { formatValue } from '../../trace/format-values.ts';

interface Contrast {
  /** `snapshot`, or the part of it that differs: `snapshot.machine`. */
  readonly name: string;
  readonly theirs: string;
  readonly ours: string;
}

/** In longer values, a reader would have to search for the difference. */
const maxCharactersToCompare = 40;

/** Formats two values so that they never print alike. Undefined if the values have the same content. */
export function contrastValues(name: string, theirs: unknown, ours: unknown): Contrast | undefined {
  if (sameContent(theirs, ours)) return undefined;
  const said = { name, theirs: formatValue(theirs, true), ours: formatValue(ours, true) };
  // In a table such as nextIndex, only the follower whose number differs is of interest.
  const isTable = leaderOnlyFields.includes(name) && isRecord(theirs) && isRecord(ours);
  const isLong =
    typeof theirs === typeof ours &&
    Math.min(said.theirs.length, said.ours.length) > maxCharactersToCompare;
  return isTable || isLong || said.theirs === said.ours
    ? contrastNestedValues(name, theirs, ours)
    : said;
}

/** How a log differs from ours after a step, in place of two logs to compare. Undefined if they differ only in their snapshots. */
export function describeLogDifference(...logs: readonly unknown[]): string | undefined {
  const [theirs, ours, before] = logs.map((log) => Log.of((log ?? []) as PlainLog));
  if (!theirs || !ours || !before) return undefined;
  const index = theirs.firstDifference(ours);
  const [own, other, old] = [theirs, ours, before].map((log) => log.entryAt(index));
  const upTo = (last: number) =>
    last === index ? `entry ${index}` : `entries ${index} to ${last}`;
  const upToEnd = ({ lastIndex }: Log) => upTo(lastIndex);
  if (own && other && own.term === other.term) return undefined;
  if (own && own.term === old?.term) {
    const instead = other ? `replaces it with one of term ${other.term}` : 'deletes it';
    return `you kept entry ${index}, of term ${own.term}; ours ${instead}`;
  }
  if (own && other) {
    return `your entry ${index} is of term ${own.term}; ours, of term ${other.term}`;
  }
  if (own) return `you appended ${upToEnd(theirs)}; our log ends at ${index - 1}`;
  if (!other) return undefined;
  return other.term === old?.term
    ? `you deleted ${upToEnd(before)}; ours keeps ${upTo(before.firstDifference(ours) - 1)}`
    : `your log ends at ${index - 1}; ours appends ${upToEnd(ours)}`;
}

/** The first nested part that differs between two values that print alike, such as `snapshot.machine`. */
export function contrastNestedValues(
  name: string,
  theirs: unknown,
  ours: unknown,
): Contrast | undefined {
  const own = partsOf(name, theirs);
  const other = partsOf(name, ours);
  if (own && other) {
    return [...own.keys(), ...other.keys()]
      .map((part) => contrastValues(part, own.get(part), other.get(part)))
      .find((each) => each !== undefined);
  }
  // JSON tells apart primitives that print alike, such as 1 and "1".
  const exact = {
    name,
    theirs: JSON.stringify(theirs) ?? 'missing',
    ours: JSON.stringify(ours) ?? 'missing',
  };
  return exact.theirs === exact.ours ? undefined : exact;
}

/** The parts of a value by their names. The entries of a log count from 1. */
function partsOf(name: string, value: unknown): Map<string, unknown> | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (value instanceof Log) {
    const first = value.lastIncludedIndex + 1;
    const entries = value.entriesFrom(first);
    return new Map<string, unknown>([
      [`${name}.lastIncludedTerm`, value.termAt(first - 1)],
      ...entries.map((entry, place) => [`${name}[${first + place}]`, entry] as const),
    ]);
  }
  const nameOf = (key: string) => (Array.isArray(value) ? `${name}[${key}]` : `${name}.${key}`);
  return new Map(Object.entries(value).map(([key, part]) => [nameOf(key), part]));
}
