// Puts a failed assertion of a course's test into words.

import { inspect } from 'node:util';
import type { FailedAssertion } from './test-log.ts';
import { UnmetExpectation } from './under-test.ts';

/** `path` is the suite's name in stack traces, and `shown` its name in messages to students. */
export interface SuiteNames {
  readonly path: string;
  readonly shown: string;
}

export function describeFailedAssertion(
  failed: FailedAssertion,
  file?: SuiteNames,
  diagnosis?: string,
) {
  const { name = '', operator, expected, actual, error } = failed;
  const thrown = operator === 'error' && error instanceof Error ? error : undefined;
  const value = (each: unknown) =>
    inspect(each, { depth: 4, breakLength: 70, maxStringLength: 2000 });
  const values =
    thrown || !('actual' in failed)
      ? []
      : [`expected: ${value(expected)}`, `actual:   ${value(actual)}`];
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  const [, line] = (file && /^:(\d+)/.exec(stack.split(file.path)[1] ?? '')) ?? [];
  const [verdict = '', ...more] = (
    error instanceof UnmetExpectation ? error.message : (diagnosis ?? thrown?.message ?? name)
  ).split('\n');
  return {
    verdict,
    details: [
      ...more,
      ...values,
      ...(file && line ? [`in the test at ${file.shown}:${line}`] : []),
    ].join('\n'),
    ...((thrown instanceof TypeError || thrown instanceof ReferenceError) && {
      isBroken: true as const,
    }),
  };
}
