// What we add to tape: a test that throws, or never ends, fails only itself, and the others go on.
//
// This is also the one place that decides about a late event: an assertion or an error that
// arrives after its top-level test has ended. It changes the result of no test, neither its own nor
// the one that is running, and goes to `onLate`. There, `test` fails the suite, and `grade` warns.

import type { Test, TestCase } from 'tape';
import type { BackgroundWork } from './background.ts';
import type { DefineTest, TestArgs } from './tape-module.ts';
import { parseTestArgs } from './tape-module.ts';
import type { TapeAssertion, TapeTest, TestLog } from './test-log.ts';

/** When an unfinished test counts as hung. Simulations are synchronous, so 5 idle seconds are plenty. */
const idleLimit = { ticks: 50, tickMs: 100 };

export interface LateTestEvent {
  /** The top-level test, and its title. */
  readonly t: TapeTest;
  readonly name: string;
  /** Absent if the test's code has thrown `error`. */
  readonly assertion?: TapeAssertion;
  readonly error?: unknown;
}

export const describeLateTest = (test: string): string =>
  `${test} asserts or throws after it has ended.`;

export class TestGuard {
  /** Whether a test has hung. What it waits for may keep the process alive. */
  hasHungTest = false;
  /** The tests that have started but not ended, innermost last. Each has the time until which its own timeout lets it wait. */
  private readonly open = new Map<TapeTest, number>();
  private readonly log: TestLog;
  private readonly work: BackgroundWork;
  private readonly onLate: (event: LateTestEvent) => void;
  private isReporting = false;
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
      const { name, play, skip, timeout } = parseTestArgs(args);
      const guarded = args.map((arg) => {
        if (play && arg === play) return this.guard(play, timeout);
        // `guard` starts the timeout instead, so that its timer doesn't count as the suite's work.
        if (play && timeout && typeof arg === 'object') return { ...arg, timeout: 0 };
        return arg;
      });

      // tape returns a top-level test, but no subtest.
      const added = add(...guarded) as TapeTest | void;
      if (added && !skip) {
        this.log.watch(added, name, String(play ?? ''));
        this.watchForLateEvents(added, name);
      }
      return added;
    };
  }

  /** Calls code of ours that adds a failure to an ended test, which is no late event itself. */
  report(addFailure: () => void): void {
    const wasReporting = this.isReporting;
    this.isReporting = true;
    try {
      addFailure();
    } finally {
      this.isReporting = wasReporting;
    }
  }

  private watchForLateEvents(t: TapeTest, name: string): void {
    const tell = (what: Pick<LateTestEvent, 'assertion' | 'error'>) => {
      if (!this.isReporting) this.report(() => this.onLate({ t, name, ...what }));
    };

    const watchAssertions = (test: TapeTest) => {
      test.on('test', watchAssertions);
      // This listener comes before tape's, so that a comment can precede the assertion.
      test.prependListener('result', (assertion: TapeAssertion | string) => {
        if (t.ended && typeof assertion !== 'string') tell({ assertion });
      });
    };
    watchAssertions(t);

    const onError = (error: unknown) => {
      if (t.ended || !this.failOpenTest(error)) tell({ error });
    };
    const run = t.run.bind(t);
    t.run = () => this.work.trace(run, onError);
  }

  /** Fails and ends the innermost open test with an error that nothing has caught. Returns whether there is one. */
  failOpenTest(error: unknown): boolean {
    const innermost = [...this.open.keys()].at(-1);
    innermost?.error(error, undefined, { todo: false });
    innermost?.end();
    // The test's own code goes on, and tape would count each of its assertions as one more failure.
    innermost?.removeAllListeners('result');
    return innermost !== undefined;
  }

  private guard(play: TestCase, timeoutMs?: number): TestCase {
    return (given) => {
      const t = given as TapeTest;
      const timeoutAfter = t.timeoutAfter.bind(t);
      this.open.set(t, 0);
      this.idleTicks = 0;
      this.watchdog ??= this.work.exclude(() =>
        setInterval(() => this.failHungTest(), idleLimit.tickMs),
      );
      t.on('result', () => (this.idleTicks = 0)).once('end', () => this.close(t));
      t.test = this.wrap(t.test as DefineTest) as Test['test'];
      t.timeoutAfter = (ms) => {
        if (this.open.has(t)) this.open.set(t, performance.now() + ms);
        this.work.exclude(() => timeoutAfter(ms));
      };
      if (timeoutMs) t.timeoutAfter(timeoutMs);

      try {
        return play(t) as unknown;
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

  private failHungTest(): void {
    const innermost = [...this.open.keys()].at(-1);
    const hasTimeLeft = Math.max(...this.open.values()) > performance.now();
    // A timeout lets a test wait, but only while there is something to wait for.
    if (!innermost || (hasTimeLeft && this.work.isPending())) return;
    if (++this.idleTicks < idleLimit.ticks) return;

    this.hasHungTest = true;
    innermost.fail(
      innermost.calledEnd
        ? 'the test never ends: a teardown rejects, or never finishes'
        : 'the test never ends: it needs t.end(), as many assertions as it plans, or async',
    );
    innermost.end();
    this.close(innermost);
  }
}
