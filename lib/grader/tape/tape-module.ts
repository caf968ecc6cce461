// Builds a stand-in for the module `tape`. A course's suite gets it when its tests are worth
// points, or when it is loaded only to find out which chapter it tests.

import type { Test, TestCase, TestOptions } from 'tape';

export type TestArgs = readonly (string | TestOptions | TestCase)[];

/**
 * Defines a test, with the same arguments as tape's `test`. Although its types say void, tape
 * returns a top-level test. It returns nothing for a subtest.
 */
export type DefineTest = (...args: TestArgs) => Test | void;

/** tape takes a test's name, options, and body in any order, and each is optional. */
export const parseTestArgs = (args: TestArgs) => ({
  ...args.find((arg) => typeof arg === 'object'),
  name: args.find((arg) => typeof arg === 'string') ?? '',
  body: args.find((arg) => typeof arg === 'function'),
});

/** These exports would take the order of the tests, or their output, away from the grader. */
const unsupported = ['createHarness', 'createStream', 'getHarness', 'run', 'Test', 'wait'];

/** Adds tape's other exports to `test`. Unless `members` has them, they do nothing or throw. */
export function mimicTapeModule(test: DefineTest, members: object = {}): DefineTest {
  for (const name of unsupported) {
    Object.assign(test, {
      // An arrow function could not be called with `new`.
      [name]: function () {
        throw new TypeError(
          `\`test.${name}\` is not supported by the grader; to use it, run this suite directly with \`tsx\``,
        );
      },
    });
  }

  const only = () => {
    throw new Error('`test.only` is not allowed here, because it would skip the other tests');
  };
  const nothing = () => {};
  const ignored = { skip: nothing, onFinish: nothing, onFailure: nothing };
  return Object.assign(test, { test, only, ...ignored, ...members });
}
