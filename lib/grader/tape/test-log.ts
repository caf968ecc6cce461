// Listens to the tests of a course's tape suite, and records the first failure of each top-level
// test, from which its result is built. It changes nothing about how the tests run.

import type { EventEmitter } from 'node:events';
import type { Test } from 'tape';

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
  /** A mistake in the test itself, such as a late assertion, with its fix. It fails the test. */
  fault?: string;
  /**
   * The errors that its runs threw, by the violated property: a safety property, or that no node
   * throws. The test may have caught them.
   */
  readonly violations: Map<string, Error>;
  /** The safety properties that were violated in runs in which Raft promises to keep them. */
  readonly brokenChecks: Set<string>;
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
  todo?: unknown;
}

interface Listeners {
  /** Called when a test starts, when its first assertion fails, and when it ends. */
  readonly onStart?: (test: ExecutedTest) => void;
  readonly onFailure?: (test: ExecutedTest) => void;
  readonly onEnd?: () => void;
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
  typeof row !== 'string' && row.ok === false && !row.skip && !row.todo;

export class TestLog {
  readonly tests: ExecutedTest[] = [];
  private readonly records = new Map<TapeTest, ExecutedTest>();
  private readonly listeners: Listeners;

  constructor(listeners: Listeners = {}) {
    this.listeners = listeners;
  }

  /** Starts to record a top-level test, which must not have started yet. */
  watch(t: TapeTest, name = t.name, code = ''): void {
    const test: ExecutedTest = { name, code, violations: new Map(), brokenChecks: new Set() };
    this.records.set(t, test);
    t.once('prerun', () => {
      this.tests.push(test);
      this.listeners.onStart?.(test);
    });
    t.once('end', () => this.listeners.onEnd?.());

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

  noteViolation(property: string, error: Error, isUnsafe: boolean): void {
    const test = this.tests.at(-1);
    if (!test) return;

    if (!test.violations.has(property)) test.violations.set(property, error);
    if (isUnsafe) test.brokenChecks.add(property);
  }

  /** Without `t`, the fault is in the current test. */
  noteFault(fault: string, t?: TapeTest): void {
    const test = t ? this.records.get(t) : this.tests.at(-1);
    if (test) test.fault ??= fault;
  }

  /** Lists the tests that have failed no assertion, although a run violated a property. */
  listCaughtViolations(): ExecutedTest[] {
    return this.tests.filter(({ violations, failed }) => violations.size > 0 && !failed);
  }

  private record(test: ExecutedTest, row: TapeAssertion | string): void {
    if (!isFailure(row) || test.failed) return;
    test.failed = toFailedAssertion(row);
    this.listeners.onFailure?.(test);
  }
}
