// When two nodes disagree about a large value, such as a state machine with hundreds of keys, the
// report of the violation should show only what differs. This file finds and formats those keys,
// and makes the properties that compare such values.

import { canonical, isRecord, sameContent } from '../node/canonical.ts';
import { list, formatValue } from '../trace/format-values.ts';
import type { Claim, NodeStep, Property } from './property.ts';
import { claimsAgree } from './property.ts';

type Values = Readonly<Record<string, unknown>>;

const maxKeysNamed = 3;

/** What each record has for the keys that differ: `x=1 and y=2`, and `x=3 and no y`. */
export function formatDifferingKeys(
  keys: readonly string[],
  one: Values,
  other: Values,
): [string, string] {
  const named = keys.slice(0, maxKeysNamed);
  const formatKey = (values: Values, key: string) =>
    values[key] === undefined ? `no ${key}` : `${key}=${formatValue(values[key])}`;
  const formatKeys = (values: Values) => list(named.map((key) => formatKey(values, key)));

  const countSuffix = keys.length > named.length ? ` (${keys.length} keys differ)` : '';
  return [formatKeys(one), formatKeys(other) + countSuffix];
}

/** A value that a step shows. Its sentence ends just before the value, as in `A holds`. */
export interface ShownValue extends Omit<Claim, 'is'> {
  readonly value: unknown;
  /** The field that holds the value, such as `machine` or `snapshot.sessions`. */
  readonly path: string;
}

/**
 * A claim (see property.ts) about a value. It must not keep the `path`, because an exhaustive
 * search takes claims for different if any field but `says` differs.
 */
export interface ValueClaim extends Claim {
  readonly value: unknown;
}

interface ValueInvariant {
  /** Lists the values that a step shows. Unlike a claim, that needs no text of the whole value. */
  readonly showsValues: (now: NodeStep, before: NodeStep | undefined) => readonly ShownValue[];
}

/** Makes a property that holds as long as all values with the same `about` are equal. */
export function valuesAgree(
  definition: Pick<Property, 'name' | 'paper' | 'says'> & ValueInvariant,
): Property {
  return claimsAgree<ValueClaim>({
    ...definition,
    shows: (now, before) => definition.showsValues(now, before).map(buildValueClaim),
    contrast: contrastValueClaims,
  });
}

/** True for what a property `remembers` if `valuesAgree` has made it. */
export const isValueInvariant = (invariant: object): invariant is ValueInvariant =>
  'showsValues' in invariant;

export function buildValueClaim({ about, says, value }: ShownValue): ValueClaim {
  return { about, is: canonical(value), says, value };
}

/** Completes the sentences of two claims with the difference of their values. */
export function contrastValueClaims(known: ValueClaim, claim: ValueClaim): [string, string] {
  const [earlier, later] = formatDifference(known.value, claim.value);
  return [`${known.says} ${earlier}`, `${claim.says} ${later}`];
}

function formatDifference(one: unknown, other: unknown): [string, string] {
  if (Array.isArray(one) && Array.isArray(other)) {
    return formatDifference(byIndex(one), byIndex(other));
  }
  if (!isRecord(one) || !isRecord(other)) return [formatValue(one), formatValue(other)];
  const keys = Object.keys({ ...one, ...other }).filter(
    (key) => !sameContent(one[key], other[key]),
  );
  return formatDifferingKeys(keys, one, other);
}

/** Turns `['a', 'b']` into `{ '[0]': 'a', '[1]': 'b' }`, so that arrays compare like records. */
const byIndex = (items: readonly unknown[]): Values =>
  Object.fromEntries(items.map((item, index) => [`[${index}]`, item]));
