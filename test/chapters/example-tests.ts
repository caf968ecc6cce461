// Runs the tests that people copy on any node. It leaves tape out, because it runs each of them thousands of times.

import assert from 'node:assert/strict';
import { transformSync } from 'esbuild';
import { assignmentOf } from '../../apps/api/grade.ts';
import * as api from '../../apps/api/index.ts';
import { createSuiteHelpers } from '../../lib/grader/tape/under-test.ts';
import type { RaftNode } from '../../lib/node/contract.ts';

export interface ExampleTest {
  readonly name: string;
  /** Says why the test fails for this node. Undefined if it passes. */
  readonly failureOn: (node: RaftNode, seed: number) => Promise<string | undefined>;
}

const nothing = () => {};

/** Has the assertions of tape that the examples use, but throws at the first failure. */
const throwingTest = {
  ...assert,
  notOk: (value, message) => assert.ok(!value, message),
  fail: (message) => assert.fail(message),
  pass: nothing,
  skip: nothing,
  end: nothing,
};

/** The tests in a suite's code. An excerpt may use `test` and `start` without importing them. */
export function testsIn(code: string, chapter: number): ExampleTest[] {
  const subject = { node: api.solution(chapter) as RaftNode, seed: 1 };
  const helpers = createSuiteHelpers(assignmentOf(chapter), () => subject);
  const tests: ExampleTest[] = [];
  const test = (name, play) =>
    tests.push({
      name,
      async failureOn(node, seed) {
        Object.assign(subject, { node, seed });
        try {
          return void (await play(throwingTest));
        } catch (error) {
          return error.message.split('\n')[0];
        }
      },
    });
  const modules = {
    tape: test,
    'raft-notebook': { ...api, underTest: () => helpers },
    './my-raft.ts': {
      init: (...args) => subject.node.init(...args),
      step: (...args) => subject.node.step(...args),
    },
  };
  const script = transformSync(code, { loader: 'ts', format: 'cjs' }).code;
  const define = new Function('require', 'test', 'start', `{${script}}`);
  define((name) => modules[name], test, helpers.start);
  return tests;
}
