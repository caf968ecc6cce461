// Listens to the tests of a course's tape suite, and records the first failure of each top-level
// test, from which its result is built. It changes nothing about how the tests run.

import type { EventEmitter } from 'node:events';
import type { Test } from 'tape';
import { sanitizeLine } from '../report/sanitize.ts';

/** An assertion that failed, as tape reports it. */
export interface FailedAssertion {
  readonly name?: string;
  readonly operator?: string;
  readonly expected?: unknown;
  readonly actual?: unknown;
  readonly error?: unknown;
}

/** A top-level test, together with its subtests. */
export interface ExecutedTest {
  readonly name: string;
  /** The source of the test's function. */
  readonly code: string;
  /** The first failed assertion that counts. */
  failed?: FailedAssertion;
  /** Whether an assertion has failed that doesn't count, because it is a todo. */
  failsTodo?: true;
  /**
   * The first property that one of its runs broke: a safety property, or that no node throws. The
   * test may have caught that error.
   */
  violated?: string;
}

/** What tape's types leave out of a test. */
export type TapeTest = Test &
  EventEmitter & {
    readonly name: string;
    readonly calledEnd?: boolean;
    readonly ended?: boolean;
    run: () => void;
  };

export interface TapeAssertion extends Omit<FailedAssertion, 'name'> {
  readonly name?: unknown;
  readonly ok?: boolean;
  readonly skip?: unknown;
  readonly todo?: unknown;
}

interface Listeners {
  /** Called when a test starts, and when its first assertion fails. */
  readonly onStart?: (test: ExecutedTest) => void;
  readonly onFailure?: (test: ExecutedTest) => void;
}

/**
 * An assertion's `name` is its message, for which tape takes any value. After `t.fail(error)`,
 * which tape also calls if a teardown throws, it is an Error. We record that as if the test had
 * thrown it.
 */
const toFailedAssertion = ({ name, ...row }: TapeAssertion): FailedAssertion => ({
  ...row,
  name: String(name),
  ...(name instanceof Error && row.operator === 'fail' && { operator: 'error', error: name }),
});

/** tape reports a comment as a string, in the same event as assertions. */
const isFailure = (row: TapeAssertion | string): row is TapeAssertion =>
  typeof row !== 'string' && row.ok === false && !row.skip;

export class TestLog {
  readonly tests: ExecutedTest[] = [];
  private readonly listeners: Listeners;

  constructor(listeners: Listeners = {}) {
    this.listeners = listeners;
  }

  /** Starts to record a top-level test, which must not have started yet. */
  watch(t: TapeTest, name = t.name, code = ''): void {
    const test: ExecutedTest = { name, code };
    t.once('prerun', () => {
      this.tests.push(test);
      this.listeners.onStart?.(test);
    });

    // tape emits `test` for each subtest, whose assertions count toward the top-level test `t`.
    const watchAssertions = (each: TapeTest) => {
      each.on('test', watchAssertions);
      each.on('result', (row: TapeAssertion | string) => {
        // A test keeps the result that it had at its end. guard.ts handles later assertions.
        if (!t.ended) this.record(test, row);
      });
    };
    watchAssertions(t);
  }

  noteViolation(property: string): void {
    const current = this.tests.at(-1);
    if (current) current.violated ??= property;
  }

  /** Formats a TAP comment for each test that passes although its run broke a property. */
  formatComments(): string {
    return this.tests
      .filter(({ violated, failed }) => violated !== undefined && !failed)
      .map(
        ({ name, violated }) =>
          `The test "${name}" passes, even though its run violates "${violated}".`,
      )
      .map((line) => `# ${sanitizeLine(line)}\n`)
      .join('');
  }

  private record(test: ExecutedTest, row: TapeAssertion | string): void {
    if (!isFailure(row) || test.failed) return;
    if (row.todo) {
      test.failsTodo = true;
      return;
    }
    test.failed = toFailedAssertion(row);
    this.listeners.onFailure?.(test);
  }
}
