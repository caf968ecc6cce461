// Our one addition to tape: a test that throws, or never ends, fails only itself, and the other tests go on.

import type { Test, TestCase } from 'tape';
import type { DefineTest, TestArgs } from './tape-module.ts';
import { parseTestArgs } from './tape-module.ts';
import type { TapeTest, TestLog } from './test-log.ts';

/** When an unfinished test counts as hung. Simulations are synchronous, so 5 idle seconds are plenty. */
const idleLimit = { ticks: 50, tickMs: 100 };

export class TestGuard {
  /** Whether a test has hung. What it waits for may keep the process alive. */
  hasHungTest = false;
  /** The tests that have started but not ended, innermost last. Each has the time until which its own timeout lets it wait. */
  private readonly open = new Map<TapeTest, number>();
  private readonly log: TestLog;
  private idleTicks = 0;
  private watchdog: NodeJS.Timeout | undefined;

  constructor(log: TestLog) {
    this.log = log;
  }

  /** Wraps tape's `test`, `test.only`, or `t.test`. */
  wrap(add: DefineTest): DefineTest {
    return (...args: TestArgs) => {
      const { name, play, skip, timeout } = parseTestArgs(args);
      const guarded = args.map((arg) => (play && arg === play ? this.guard(play, timeout) : arg));
      const added = add(...guarded) as TapeTest | void;
      if (added && !skip) this.log.watch(added, name, String(play ?? ''));
      return added;
    };
  }

  /** Fails and ends the innermost open test with an error that nothing has caught. Returns whether there is one. */
  failOpenTest(error: Error): boolean {
    const innermost = [...this.open.keys()].at(-1);
    innermost?.error(error, undefined, { todo: false });
    innermost?.end();
    // The test's own code goes on, and tape would count each of its assertions as one more failure.
    innermost?.removeAllListeners('result');
    return innermost !== undefined;
  }

  private guard(play: TestCase, timeoutMs = 0): TestCase {
    return (given) => {
      const t = given as TapeTest;
      const timeoutAfter = t.timeoutAfter.bind(t);
      this.open.set(t, performance.now() + timeoutMs);
      this.idleTicks = 0;
      this.watchdog ??= setInterval(() => this.failHungTest(), idleLimit.tickMs);
      t.on('result', () => (this.idleTicks = 0)).once('end', () => this.close(t));
      t.test = this.wrap(t.test as DefineTest) as Test['test'];
      t.timeoutAfter = (ms) => {
        if (this.open.has(t)) this.open.set(t, performance.now() + ms);
        timeoutAfter(ms);
      };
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
    if (!innermost || hasTimeLeft || ++this.idleTicks < idleLimit.ticks) return;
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
