// Deep equality and canonical keys for plain values. The order of fields does not matter.

import { Log } from './log.ts';

/** Whether a value is what JSON calls an object. */
export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A text that is the same for all values with the same content, and for no others. */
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
  if (typeof left !== 'object' || typeof right !== 'object' || !left || !right) return false;
  if (left instanceof Log) return sameContent(left.toJSON(), right);
  if (right instanceof Log) return sameContent(left, right.toJSON());
  if (Array.isArray(left) !== Array.isArray(right)) return false;
  for (const field of Object.keys(left)) {
    if (!sameContent(Reflect.get(left, field), Reflect.get(right, field))) return false;
  }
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

/** The fields of `expected` that are different in `actual`. More fields in `actual` do not matter. */
export function differences(expected: object, actual: object): FieldDifference[] {
  const found: FieldDifference[] = [];
  for (const [field, value] of Object.entries<unknown>({ ...expected })) {
    const own: unknown = Object.hasOwn(actual, field) ? Reflect.get(actual, field) : undefined;
    if (!sameContent(value, own)) found.push({ field, expected: value, actual: own });
  }
  return found;
}
