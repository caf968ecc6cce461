// Puts into words only what differs between two records, such as two state machines, which may have hundreds of keys.

import { isRecord, sameContent } from '../node/canonical.ts';
import { list, formatValue } from '../trace/format-values.ts';
import type { Claim } from './property.ts';

type Values = Readonly<Record<string, unknown>>;

const maxKeysNamed = 3;

/** What each record has for the keys that differ: `x=1 and y=2`, and `x=3 and no y`. */
export function formatDifferingKeys(
  keys: readonly string[],
  one: Values,
  other: Values,
): [string, string] {
  const named = keys.slice(0, maxKeysNamed);
  const say = (values: Values) =>
    list(
      named.map((key) =>
        values[key] === undefined ? `no ${key}` : `${key}=${formatValue(values[key])}`,
      ),
    );
  const count = keys.length > named.length ? ` (${keys.length} keys differ)` : '';
  return [say(one), say(other) + count];
}

/** A claim whose `says` ends just before its value: `A holds`. */
export interface ValueClaim extends Claim {
  readonly value: unknown;
}

/** Completes the sentences of two claims with the difference of their values. */
export function contrastValueClaims(known: ValueClaim, claim: ValueClaim): [string, string] {
  const [earlier, later] = sayDifference(known.value, claim.value);
  return [`${known.says} ${earlier}`, `${claim.says} ${later}`];
}

function sayDifference(one: unknown, other: unknown): [string, string] {
  if (Array.isArray(one) && Array.isArray(other)) {
    return sayDifference(byIndex(one), byIndex(other));
  }
  if (!isRecord(one) || !isRecord(other)) return [formatValue(one), formatValue(other)];
  const keys = Object.keys({ ...one, ...other }).filter(
    (key) => !sameContent(one[key], other[key]),
  );
  return formatDifferingKeys(keys, one, other);
}

const byIndex = (items: readonly unknown[]): Values =>
  Object.fromEntries(items.map((item, index) => [`[${index}]`, item]));
