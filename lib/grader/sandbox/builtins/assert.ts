// Stands in for `node:assert` in the sandbox, which has no Node.js modules, so that a student's
// assertions still work there. Unlike in Node.js, `equal` and `deepEqual` compare strictly.

import { inspect, isDeepStrictEqual } from './util.ts';

type Message = string | Error;

export function fail(message: Message = 'an assertion failed'): never {
  throw typeof message === 'string' ? new Error(message) : message;
}

export function ok(value: unknown, message?: Message): asserts value {
  if (!value) fail(message);
}

/** `failureVerb` goes between the two values in the default message, as in `1 is not 2`. */
const createAssertion =
  (holds: (actual: unknown, expected: unknown) => boolean, failureVerb: string) =>
  (actual: unknown, expected: unknown, message?: Message): void => {
    if (!holds(actual, expected)) {
      fail(
        message ?? `an assertion failed: ${inspect(actual)} ${failureVerb} ${inspect(expected)}`,
      );
    }
  };

export const strictEqual = createAssertion(Object.is, 'is not');
export const notStrictEqual = createAssertion((one, other) => !Object.is(one, other), 'is');
export const deepStrictEqual = createAssertion(isDeepStrictEqual, 'differs from');
export const notDeepStrictEqual = createAssertion(
  (...both) => !isDeepStrictEqual(...both),
  'equals',
);
export const equal = strictEqual;
export const notEqual = notStrictEqual;
export const deepEqual = deepStrictEqual;
export const notDeepEqual = notDeepStrictEqual;
export const match = (text: string, pattern: RegExp, message?: Message): void =>
  ok(pattern.test(text), message);

const methods = {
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

/** TypeScript accepts a call of an assertion function only if its type is declared explicitly. */
type Assert = typeof ok & typeof methods & { readonly ok: typeof ok };

/** As in Node.js, the module is itself the function `ok`, with the rest as its properties. */
export const strict: Assert = Object.assign(ok, methods, { ok });

const assert: Assert & { readonly strict: Assert } = Object.assign(strict, { strict });
export default assert;
