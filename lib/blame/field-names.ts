// Finds out which fields of another node mean the same as ours, whatever they are called: those that change together, to the
// same values.

import { distance } from 'fastest-levenshtein';
import { sameContent } from '../node/canonical.ts';

type Fields = Readonly<Record<string, unknown>>;

export class FieldNames {
  /** How often a field of ours and one of theirs got the same value in the same step. */
  private readonly agreements = new Map<string, Map<string, number>>();
  /** How often a field of ours has changed. */
  private readonly changes = new Map<string, number>();
  private known: ReadonlyMap<string, string> | undefined;
  private readonly isOfMessage: boolean;

  /**
   * In a state, one field may stand for several of ours, such as a list of votes that is also used for pre-votes, and a number
   * may stand for a list.
   */
  constructor({ isOfMessage }: { readonly isOfMessage: boolean }) {
    this.isOfMessage = isOfMessage;
  }

  /** Learns from a step, or from a new state or message if there is nothing before it. */
  learn(ours: object, theirs: object, oursBefore: object = {}, theirsBefore: object = {}): void {
    this.known = undefined;
    const changed = changes(theirsBefore, theirs);
    for (const [field, value] of Object.entries(changes(oursBefore, ours))) {
      // Many fields become empty at the same time.
      if (!this.isOfMessage && isEmpty(value)) continue;
      const counts = this.agreements.get(field) ?? new Map<string, number>();
      this.agreements.set(field, counts);
      this.changes.set(field, (this.changes.get(field) ?? 0) + 1);
      for (const [name, other] of Object.entries(changed)) {
        const agrees = this.isOfMessage
          ? sameContent(value, other) || beginsWith(value, other) || beginsWith(other, value)
          : isAlike(value, other);
        if (!agrees && Array.isArray(value) !== Array.isArray(other)) continue;
        const weight = name === field ? Infinity : agrees ? 1 : 0.001;
        counts.set(name, (counts.get(name) ?? 0) + weight);
      }
    }
  }

  /**
   * Their names of our fields, if the fields have ever agreed. A field that stands for several has to agree with each of them
   * most of the time.
   */
  get names(): ReadonlyMap<string, string> {
    if (this.known) return this.known;
    const pairs = [...this.agreements].flatMap(([field, counts]) =>
      [...counts].map(([name, count]) => ({ field, name, count, far: distance(field, name) })),
    );
    pairs.sort((one, other) => other.count - one.count || one.far - other.far);
    const names = new Map<string, string>();
    const taken = new Set<string>();
    for (const { field, name, count } of pairs) {
      const changes = this.changes.get(field) ?? 0;
      const isUsual = count > changes / 2;
      const isShared = !this.isOfMessage && isUsual;
      // In messages, small numbers are often the same by chance.
      const isChance = count < 1 || (this.isOfMessage && !isUsual);
      if (isChance || names.has(field) || (taken.has(name) && !isShared)) continue;
      names.set(field, name);
      taken.add(name);
    }
    return (this.known = names);
  }
}

function changes(before: object, after: object): Fields {
  const was: Fields = { ...before };
  return Object.fromEntries(
    Object.entries(after).filter(([field, value]) => !sameContent(was[field], value)),
  );
}

/** Whether two values say the same. A set may be a list in any order, an object with its names, or only a number. */
export function isAlike(one: unknown, other: unknown): boolean {
  const [left, right] = [asSet(one), asSet(other)];
  const isSet = (names: unknown, set: unknown) => countsAs(names, set) || isTableOf(names, set);
  return sameContent(left, right) || isSet(left, right) || isSet(right, left);
}

/** Whether a list is the beginning of another. A message may carry only some of the entries. */
const beginsWith = (whole: unknown, part: unknown): boolean =>
  Array.isArray(whole) &&
  Array.isArray(part) &&
  part.length > 0 &&
  sameContent(whole.slice(0, part.length), part);

/** A number of votes may include the node's own, which is not among the names. */
const countsAs = (names: unknown, count: unknown): boolean =>
  typeof count === 'number' &&
  Array.isArray(names) &&
  names.every(isText) &&
  (names.length === count || names.length + 1 === count);

/** Whether an object has something for each of these names. */
const isTableOf = (names: unknown, table: unknown): boolean =>
  Array.isArray(names) &&
  typeof table === 'object' &&
  table !== null &&
  !Array.isArray(table) &&
  sameContent(names, Object.keys(table).sort());

/** The names in a list or in an object of flags, in alphabetical order; any other value as it is. */
export function asSet(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.every(isText) ? [...value].sort() : value;
  const flags = Object.entries(value);
  const isSet = flags.every(([, flag]) => typeof flag === 'boolean');
  return isSet ? flags.flatMap(([name, flag]) => (flag ? [name] : [])).sort() : value;
}

const isEmpty = (value: unknown) =>
  value === null || (typeof value === 'object' && Object.keys(value).length === 0);

const isText = (value: unknown) => typeof value === 'string';
