// Stands in for `node:util` in the sandbox, which has no Node.js modules. It offers just enough to
// keep a student's debugging code from crashing, and does not imitate the output of Node.js.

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
