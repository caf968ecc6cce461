// What a submission gets for `node:assert`. It always compares strictly.

import { inspect, isDeepStrictEqual } from './util.ts';

type Message = string | Error;

export function fail(message: Message = 'an assertion failed'): never {
  throw typeof message === 'string' ? new Error(message) : message;
}

export function ok(value: unknown, message?: Message): asserts value {
  if (!value) fail(message);
}

const comparing =
  (holds: (actual: unknown, expected: unknown) => boolean, words: string) =>
  (actual: unknown, expected: unknown, message?: Message): void => {
    if (!holds(actual, expected)) {
      fail(message ?? `an assertion failed: ${inspect(actual)} ${words} ${inspect(expected)}`);
    }
  };

export const strictEqual = comparing(Object.is, 'is not');
export const notStrictEqual = comparing((one, other) => !Object.is(one, other), 'is');
export const deepStrictEqual = comparing(isDeepStrictEqual, 'differs from');
export const notDeepStrictEqual = comparing((...both) => !isDeepStrictEqual(...both), 'equals');
export const equal = strictEqual;
export const notEqual = notStrictEqual;
export const deepEqual = deepStrictEqual;
export const notDeepEqual = notDeepStrictEqual;
export const match = (text: string, pattern: RegExp, message?: Message): void =>
  ok(pattern.test(text), message);

const others = {
  fail,
  match,
  equal,
  notEqual,
  deepEqual,
  notDeepEqual,
  strictEqual,
  notStrictEqual,
  deepStrictEqual,
  notDeepStrictEqual,
};

/** TypeScript accepts an assertion only if its type is written out. */
type Assert = typeof ok & typeof others & { readonly ok: typeof ok };

export const strict: Assert = Object.assign(ok, others, { ok });

const assert: Assert & { readonly strict: Assert } = Object.assign(strict, { strict });
export default assert;
