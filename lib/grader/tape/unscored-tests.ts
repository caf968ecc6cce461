// Runs a course's suite where it is not worth points. tape itself then decides the order of the
// tests, the hooks, and the exit code. This file passes tape's TAP output on, and makes sure that
// the suite fails if it throws while it loads, in a hook, or after a test has ended.

import { AsyncResource } from 'node:async_hooks';
import type { Test } from 'tape';
import tape from 'tape';
import { sanitizeLine } from '../report/sanitize.ts';
import { BackgroundWork } from './background.ts';
import type { LateTestEvent } from './guard.ts';
import { describeLateTest, TestGuard } from './guard.ts';
import { createTapStream } from './stream.ts';
import type { DefineTest } from './tape-module.ts';
import { parseTestArgs } from './tape-module.ts';
import type { TapeTest, TestLog } from './test-log.ts';

interface Listeners {
  readonly onTap: (text: string) => void;
  /**
   * Called after the last test, before the suite's own hooks and tape's totals. `t` has ended, but
   * `t.fail` still counts.
   */
  readonly onFinish: (t: Test) => void;
}

/** What tape's types leave out of its harness. */
interface HarnessInternals {
  /** The code with which tape will exit. It becomes 1 when a test fails. */
  _exitCode?: number;
  readonly _results?: { readonly closed?: boolean };
}

/** How long the totals wait for a suite's hooks, if something keeps the process alive. */
const hooksTimeoutMs = 5000;

const harnessInternals = () => tape.getHarness() as HarnessInternals;
const areTotalsPrinted = () => harnessInternals()._results?.closed === true;

function printTotals(): void {
  // A hook may have closed the harness, and tape allows that only once.
  if (!areTotalsPrinted()) tape.getHarness().close();
}

/**
 * Returns whether there are tests, which then run in the rest of this process.
 * Throws what the suite throws before its tests start.
 */
export function runUnscoredTests(
  define: (tape: DefineTest) => void,
  log: TestLog,
  listeners: Listeners,
): Promise<boolean> {
  return new TapeRun(log, listeners).start(define);
}

class TapeRun {
  private readonly work = new BackgroundWork();
  private readonly guard: TestGuard;
  private readonly listeners: Listeners;
  private phase: 'loading' | 'running' | 'finished' = 'loading';
  /** The first test that isn't skipped. It takes the failures that belong to no test. */
  private firstTest: Test | undefined;
  /** Whether the suite has called `test.wait()`, and not yet `test.run()`. */
  private isWaiting = false;
  /** Whether the suite takes the output itself, with `test.createStream()`. */
  private hasOwnStream = false;
  private hasBailedOut = false;
  /** These two callbacks settle the promise that `load` waits for. */
  private finishLoading = () => {};
  private failLoading: (error: unknown) => void = () => {};

  constructor(log: TestLog, listeners: Listeners) {
    this.guard = new TestGuard(log, this.work, (event) => this.failLate(event));
    this.listeners = listeners;
  }

  async start(define: (tape: DefineTest) => void): Promise<boolean> {
    // We hold tape back until `tape.run()` below. Otherwise, a suite that throws while it loads, or
    // has no tests, would print `# ok`.
    tape.wait();
    tape.getHarness({ stream: createTapStream((text) => this.print(text)) });
    tape.onFinish(() => this.finish());
    process.prependListener('exit', (code) => this.checkExit(code));

    try {
      await this.load(define);
    } finally {
      // The phase is still `loading` if the suite has thrown, or has no tests. Nothing will run.
      if (this.phase === 'loading') this.work.abandon();
    }
    if (this.firstTest) tape.run();
    return this.firstTest !== undefined;
  }

  /** Runs the suite's file, and waits until it has added its tests. */
  private async load(define: (tape: DefineTest) => void): Promise<void> {
    const onError = (error: unknown) => this.failSuite(error);
    this.work.claimOtherErrors(onError);
    this.work.trace(() => define(this.createTapeModule()), onError);

    await new Promise<void>((resolve, reject) => {
      this.finishLoading = resolve;
      this.failLoading = reject;
      // Once the process has nothing left to do, no call of `test.run()` can come.
      process.once('beforeExit', () => {
        if (this.firstTest) {
          reject(new Error('the suite calls `test.wait()` but never calls `test.run()`.'));
        } else resolve();
      });

      // A suite that has called `test.wait()` finishes loading when it calls `test.run()`. Any
      // other is done now, or, if it has no tests yet, gets one turn to add them after an `await`.
      if (this.firstTest && !this.isWaiting) return resolve();
      setImmediate(() => {
        if (!this.isWaiting) resolve();
      });
    });
    if (this.firstTest && this.phase === 'loading') this.phase = 'running';
  }

  /** What the suite gets when it imports tape. */
  private createTapeModule(): DefineTest {
    const test = this.wrap(tape as DefineTest);
    const createStream: typeof tape.createStream = (options) => {
      // In tape, a stream replaces the default output if it comes before the first test.
      if (!this.firstTest) this.hasOwnStream = true;
      return tape.createStream(options);
    };
    return Object.assign(test, tape, {
      test,
      only: this.wrap(tape.only as DefineTest),
      createStream,
      // Unbound, an error in the hook would be traced to the last test.
      onFinish: (hook: () => void) => tape.onFinish(AsyncResource.bind(hook)),
      wait: () => {
        this.isWaiting = true;
      },
      run: () => {
        this.isWaiting = false;
        this.finishLoading();
      },
    });
  }

  private wrap(add: DefineTest): DefineTest {
    return this.guard.wrap((...args) => {
      const added = add(...args) as TapeTest | void;
      const { name, skip } = parseTestArgs(args);
      if (!added || skip) return added;

      this.firstTest ??= added;
      this.bailOutIfAfterTotals(`the test "${name}" was added too late to run.`);
      // A suite's own stream starts the tests even without `test.run()`.
      return added.once('prerun', () => this.finishLoading());
    });
  }

  private print(text: string): void {
    if (!this.hasOwnStream) this.listeners.onTap(text);
  }

  private finish(): void {
    if (!this.firstTest || this.phase === 'finished') return;
    this.phase = 'finished';
    this.guard.stop();
    const { firstTest } = this;
    this.guard.withoutLateEvents(() => this.listeners.onFinish(firstTest));

    // tape prints its totals only when the process exits, which a timer or a socket can prevent. If
    // the process is still alive later, we print them, or exit if a hung test may hold it forever.
    setTimeout(
      () => (this.guard.hasHungTest ? process.exit() : printTotals()),
      hooksTimeoutMs,
    ).unref();
  }

  /** Makes sure that a late event fails the suite, and that the output names its test. */
  private failLate({ t, name, assertion, error }: LateTestEvent): void {
    this.print(`# ${describeLateTest(`"${sanitizeLine(name)}"`)}\n`);
    if (!assertion) return this.failWith(t, error);

    // tape fails most late assertions itself, but lets one pass after a test that ended with its
    // subtests. So we add a failure for any that has passed.
    if (assertion.ok) t.fail(`too late: ${String(assertion.name)}`);
    this.bailOutIfAfterTotals(String(assertion.name));
  }

  /** Handles an error that comes from no test, such as an error in a hook. */
  private failSuite(error: unknown): void {
    if (this.phase === 'loading' || !this.firstTest) return this.failLoading(error);

    // The running test takes the blame. If there is none, the first test does.
    if (this.phase === 'running') {
      const hasFailedTest = this.guard.failOpenTest(error);
      if (hasFailedTest) return;
    }
    this.failWith(this.firstTest, error);
  }

  private failWith(t: Test, error: unknown): void {
    // tape prints the stack of `error`, although its types don't know that option.
    const extra = { error, message: String(error) };
    this.guard.withoutLateEvents(() => t.fail(String(error), extra));
    this.bailOutIfAfterTotals(String(error));
    if (this.phase === 'finished') process.exit();
  }

  /**
   * After its totals, tape prints no more failures, so this takes the result back with TAP's
   * `Bail out!` line. Before the totals, it does nothing.
   */
  private bailOutIfAfterTotals(why: string): void {
    if (!areTotalsPrinted()) return;
    this.hasBailedOut = true;
    this.listeners.onTap(
      `Bail out! The suite failed after its totals were printed: ${sanitizeLine(why)}\n`,
    );
  }

  /** Runs before tape's exit listener. The suite may have called `process.exit` at any point. */
  private checkExit(code: number): void {
    const harness = harnessInternals();
    if (this.phase === 'loading') {
      // Otherwise, tape would exit with 0, because no test has failed.
      harness._exitCode = 1;
    } else if (code === 0) {
      this.finish();
    } else if (harness._exitCode) {
      // A test has failed. With an exit code other than 0, tape would leave out its totals.
      printTotals();
    } else if (!this.hasBailedOut) {
      // No test has failed, so any totals that were printed claim a success.
      this.bailOutIfAfterTotals(`it exited with code ${code}.`);
    }
  }
}
