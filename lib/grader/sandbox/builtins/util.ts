// What a submission gets for `node:util`: enough for debugging code, whose output goes nowhere.

import { sameContent } from '../../../node/canonical.ts';

export const inspect = (value: unknown, ..._options: unknown[]): string =>
  JSON.stringify(value) ?? 'undefined';

export const format = (...values: unknown[]): string =>
  values.map((value) => (typeof value === 'string' ? value : inspect(value))).join(' ');

export const debuglog =
  (_section: string) =>
  (..._values: unknown[]): void => {};

export const isDeepStrictEqual = (one: unknown, other: unknown): boolean => sameContent(one, other);

export default { inspect, format, debuglog, isDeepStrictEqual };
