// Turns the source of an example suite (tape tests that people copy, from a paper.test.ts or the
// manual) into functions that run each test on any node. It replaces tape with a small stand-in,
// because each test is run thousands of times.

import assert from 'node:assert/strict';
import { transformSync } from 'esbuild';
import { assignmentOf } from '../../apps/api/grade.ts';
import * as api from '../../apps/api/index.ts';
import { createSuiteHelpers } from '../../lib/grader/tape/under-test.ts';
import type { RaftNode } from '../../lib/node/contract.ts';

interface ExampleTest {
  readonly name: string;
  /** Says why the test fails for this node. Undefined if it passes. */
  readonly failureOn: (node: RaftNode, seed: number) => Promise<string | undefined>;
}

const doNothing = () => {};

/** Has the assertions of tape that the examples use, but throws at the first failure. */
const throwingTest = {
  ...assert,
  notOk: (value, message) => assert.ok(!value, message),
  fail: (message) => assert.fail(message),
  pass: doNothing,
  skip: doNothing,
  end: doNothing,
};

/**
 * Collects the tests in a suite's code, without running them. An excerpt may use `test` and `start`
 * without importing them.
 */
export function testsIn(code: string, chapter: number): ExampleTest[] {
  // The suite reaches its node only through `subject`, so `failureOn` can swap in another one.
  const subject = { node: api.solution(chapter) as RaftNode, seed: 1 };
  const helpers = createSuiteHelpers(assignmentOf(chapter), () => subject);

  const tests: ExampleTest[] = [];
  const collectTest = (name, body) =>
    tests.push({
      name,
      async failureOn(node, seed) {
        Object.assign(subject, { node, seed });
        try {
          await body(throwingTest);
          return undefined;
        } catch (error) {
          return error.message.split('\n')[0];
        }
      },
    });

  // What the suite gets for its imports. In the manual, my-raft.ts is the reader's own node.
  const modules = {
    tape: collectTest,
    'raft-notebook': { ...api, underTest: () => helpers },
    './my-raft.ts': {
      init: (...args) => subject.node.init(...args),
      step: (...args) => subject.node.step(...args),
    },
  };

  const script = transformSync(code, { loader: 'ts', format: 'cjs' }).code;
  // The braces let the script declare its own `test` or `start`.
  const runSuite = new Function('require', 'test', 'start', `{${script}}`);
  runSuite((name) => modules[name], collectTest, helpers.start);
  return tests;
}
