// Guards tape's tests, so that a test that throws or never ends fails alone, and the others go on.
//
// It also keeps a test from hiding a failure. A failing `todo` counts like any other failure. A
// late event, an assertion or an error after its top-level test has ended, goes to `onLate`.

import type { Test, TestCase } from 'tape';
import type { BackgroundWork } from './background.ts';
import type { DefineTest, TestArgs } from './tape-module.ts';
import { parseTestArgs } from './tape-module.ts';
import type { TapeAssertion, TapeTest, TestLog } from './test-log.ts';

/** An unfinished test counts as hung after 5 idle seconds. Simulations are synchronous. */
const idleLimit = { ticks: 50, tickMs: 100 };

/** A time in the past, so that a test without a timeout gets no extra time from the watchdog. */
const noDeadline = 0;

export interface LateTestEvent {
  /** The top-level test, and its title. */
  readonly t: TapeTest;
  readonly name: string;
  /** Absent if the test's code has thrown `error`. */
  readonly assertion?: TapeAssertion;
  readonly error?: unknown;
}

export const describeLateTest = (test: string): string =>
  `${test} made an assertion or threw an error after it had ended.`;

export class TestGuard {
  /** Whether a test has hung. What it waits for may keep the process alive. */
  hasHungTest = false;
  /**
   * The tests that have started but not ended, innermost last. Each maps to the time at which its
   * timeout expires, by `performance.now()`, or to `noDeadline`.
   */
  private readonly open = new Map<TapeTest, number>();
  private readonly log: TestLog;
  private readonly work: BackgroundWork;
  private readonly onLate: (event: LateTestEvent) => void;
  /** True during `withoutLateEvents`. */
  private ignoresLateEvents = false;
  private idleTicks = 0;
  private watchdog: NodeJS.Timeout | undefined;

  constructor(log: TestLog, work: BackgroundWork, onLate: (event: LateTestEvent) => void) {
    this.log = log;
    this.work = work;
    this.onLate = onLate;
  }

  /** Wraps tape's `test`, `test.only`, or `t.test`. */
  wrap(add: DefineTest): DefineTest {
    return (...args: TestArgs) => {
      const { name, body, skip, timeout } = parseTestArgs(args);
      const guarded = args.map((arg) => {
        if (body && arg === body) return this.guard(body, timeout);
        // The object is the test's options. We turn tape's timeout off, and `guard` starts it
        // instead, so that its timer doesn't count as something that the test is waiting for.
        if (body && typeof arg === 'object') {
          return { ...arg, todo: false, ...(timeout && { timeout: 0 }) };
        }
        return arg;
      });

      // tape returns a top-level test, but no subtest.
      const added = add(...guarded) as TapeTest | void;
      if (added && !skip) {
        this.log.watch(added, name, String(body ?? ''));
        this.watchForHiddenFailures(added, name);
      }
      return added;
    };
  }

  /** Lets our own code add a failure to an ended test, without that counting as a late event. */
  withoutLateEvents(addFailure: () => void): void {
    const wasIgnoring = this.ignoresLateEvents;
    this.ignoresLateEvents = true;
    try {
      addFailure();
    } finally {
      this.ignoresLateEvents = wasIgnoring;
    }
  }

  private watchForHiddenFailures(t: TapeTest, name: string): void {
    const reportLate = (what: Pick<LateTestEvent, 'assertion' | 'error'>) => {
      if (this.ignoresLateEvents) return;
      // `onLate` may itself fail the ended test, which must not call `onLate` again.
      this.withoutLateEvents(() => this.onLate({ t, name, ...what }));
    };

    // tape emits `test` for each subtest, and `result` for each assertion or comment (a string).
    const watchAssertions = (test: TapeTest) => {
      test.on('test', watchAssertions);
      // This listener comes before tape's, so that `onLate` can print above the assertion.
      test.prependListener('result', (assertion: TapeAssertion | string) => {
        if (typeof assertion === 'string') return;

        // A single assertion can be marked `todo`, too.
        if (!assertion.ok) assertion.todo = false;
        if (t.ended) reportLate({ assertion });
      });
    };
    watchAssertions(t);

    // An uncaught error in anything that this test has started comes here, such as in a timer.
    const onError = (error: unknown) => {
      if (t.ended) return reportLate({ error });
      const hasFailedTest = this.failOpenTest(error);
      if (!hasFailedTest) reportLate({ error });
    };
    const run = t.run.bind(t);
    t.run = () => this.work.trace(run, onError);
  }

  /** Fails and ends the innermost open test with this error. Returns false if no test is open. */
  failOpenTest(error: unknown): boolean {
    const innermost = [...this.open.keys()].at(-1);
    if (!innermost) return false;

    innermost.error(error);
    innermost.end();
    // The test's code goes on, and tape would count each of its assertions as one more failure.
    innermost.removeAllListeners('result');
    return true;
  }

  /** Wraps a test's body, so that the watchdog sees it, and an exception fails only this test. */
  private guard(body: TestCase, timeoutMs?: number): TestCase {
    return (given) => {
      const t = given as TapeTest;
      this.open.set(t, noDeadline);
      this.idleTicks = 0;
      this.watchdog ??= this.work.exclude(() =>
        setInterval(() => this.onWatchdogTick(), idleLimit.tickMs),
      );
      t.on('result', () => {
        this.idleTicks = 0;
      });
      t.once('end', () => this.close(t));

      // Subtests are guarded, too.
      t.test = this.wrap(t.test as DefineTest) as Test['test'];

      // The watchdog must know the deadline, and must not take its timer for the suite's work.
      const timeoutAfter = t.timeoutAfter.bind(t);
      t.timeoutAfter = (ms) => {
        if (this.open.has(t)) this.open.set(t, performance.now() + ms);
        this.work.exclude(() => timeoutAfter(ms));
      };
      if (timeoutMs) t.timeoutAfter(timeoutMs);

      try {
        return body(t) as unknown;
      } catch (error) {
        // tape knows what to do with an async test that throws.
        return Promise.reject(error);
      }
    };
  }

  private close(t: TapeTest): void {
    this.open.delete(t);
    this.idleTicks = 0;
    if (this.open.size === 0) this.stop();
  }

  /** A subtest can stay open after its parent has timed out, so call this after the last test. */
  stop(): void {
    clearInterval(this.watchdog);
    this.watchdog = undefined;
  }

  /** One tick of the watchdog. After enough idle ticks, it fails the innermost open test. */
  private onWatchdogTick(): void {
    const innermost = [...this.open.keys()].at(-1);
    const hasTimeLeft = Math.max(...this.open.values()) > performance.now();
    // A timeout lets a test wait, but only while there is something to wait for.
    if (!innermost || (hasTimeLeft && this.work.isPending())) return;

    this.idleTicks++;
    if (this.idleTicks < idleLimit.ticks) return;

    this.hasHungTest = true;
    innermost.fail(
      innermost.calledEnd
        ? 'the test never ended: a teardown function rejected or never finished'
        : 'the test never ended: it must call `t.end()`, make as many assertions as it planned, or be an `async` function',
    );
    innermost.end();
    this.close(innermost);
  }
}
