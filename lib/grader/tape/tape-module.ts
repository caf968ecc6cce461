// The stand-in that a suite gets when it imports tape and is worth points, or is only asked for its chapter.

import type { Test, TestCase, TestOptions } from 'tape';

export type TestArgs = readonly (string | TestOptions | TestCase)[];

/** Defines a test, with the same arguments as tape's `test`. tape returns a top-level test, but no subtest, although its types say void. */
export type DefineTest = (...args: TestArgs) => Test | void;

export const parseTestArgs = (args: TestArgs) => ({
  ...args.find((arg) => typeof arg === 'object'),
  name: args.find((arg) => typeof arg === 'string') ?? '',
  play: args.find((arg) => typeof arg === 'function'),
});

/** These would take the order of the tests, or their output, away from the grader. */
const unsupported = ['createHarness', 'createStream', 'getHarness', 'run', 'Test', 'wait'];

/** Adds the rest of tape's exports to `test`. Those that are not in `members` do nothing, or throw. */
export function mimicTapeModule(test: DefineTest, members: object = {}): DefineTest {
  for (const name of unsupported) {
    Object.assign(test, {
      // An arrow function could not be called with `new`.
      [name]: function () {
        throw new TypeError(`test.${name} works only in tape itself; run this suite with tsx`);
      },
    });
  }
  const only = () => {
    throw new Error('test.only would leave out the other tests');
  };
  const nothing = () => {};
  const ignored = { skip: nothing, onFinish: nothing, onFailure: nothing };
  return Object.assign(test, { test, only, ...ignored, ...members });
}
