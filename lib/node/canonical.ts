// Compares states, messages, and other plain data by content. The order of fields does not matter,
// an undefined field counts as missing, and a `Log` equals its plain form.

import { Log } from './log.ts';

/** Whether a value is what JSON calls an object. */
export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * Returns a key that is the same for values with the same content, and differs for other JSON
 * values, unless a field's name imitates the key's punctuation.
 * For example, `{ b: [1], a: 'x' }` gives `{a:"x",b:[1,],}`.
 */
export function canonical(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null';
  if (value instanceof Log) return canonical(value.toJSON());

  let key = '';
  if (Array.isArray(value)) {
    for (const item of value) key += `${canonical(item)},`;
    return `[${key}]`;
  }

  const fields: Record<string, unknown> = { ...value };
  for (const name of Object.keys(fields).sort()) {
    if (fields[name] !== undefined) key += `${name}:${canonical(fields[name])},`;
  }
  return `{${key}}`;
}

/** True if both values have the same content. As in JSON, an undefined field counts as missing. */
export function sameContent(left: unknown, right: unknown): boolean {
  if (left === right) return true;
  if (typeof left !== 'object' || left === null) return false;
  if (typeof right !== 'object' || right === null) return false;
  if (left instanceof Log) return sameContent(left.toJSON(), right);
  if (right instanceof Log) return sameContent(left, right.toJSON());
  if (Array.isArray(left) !== Array.isArray(right)) return false;

  for (const field of Object.keys(left)) {
    if (!sameContent(Reflect.get(left, field), Reflect.get(right, field))) return false;
  }

  // A field that only `right` has must be undefined.
  return Object.keys(right).every(
    (field) => Object.hasOwn(left, field) || Reflect.get(right, field) === undefined,
  );
}

/** A field that does not have the expected value. */
export interface FieldDifference {
  readonly field: string;
  readonly expected: unknown;
  readonly actual: unknown;
}

/** Lists the fields of `expected` that differ in `actual`. Other fields of `actual` are ignored. */
export function differences(expected: object, actual: object): FieldDifference[] {
  const mismatches: FieldDifference[] = [];
  for (const [field, expectedValue] of Object.entries<unknown>({ ...expected })) {
    const actualValue: unknown = Object.hasOwn(actual, field)
      ? Reflect.get(actual, field)
      : undefined;
    if (!sameContent(expectedValue, actualValue)) {
      mismatches.push({ field, expected: expectedValue, actual: actualValue });
    }
  }
  return mismatches;
}
