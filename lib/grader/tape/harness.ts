// Runs a course's tape tests where they are worth points. One process grades many times, so each
// run gets a tape harness of its own. The suite gets a stand-in for tape that has no hooks, and a
// listener is warned wherever the stand-in behaves differently from tape.

import type { Test, TestCase } from 'tape';
import { createHarness } from 'tape';
import { BackgroundWork } from './background.ts';
import { describeLateTest, TestGuard } from './guard.ts';
import type { DefineTest, TestArgs } from './tape-module.ts';
import { mimicTapeModule, parseTestArgs } from './tape-module.ts';
import type { TestLog } from './test-log.ts';

export interface HarnessListeners {
  /** Called with a warning wherever tape would do something else. */
  readonly onDifference?: ((says: string) => void) | undefined;
  /** Called with the name of each top-level test that is skipped. */
  readonly onSkipped?: ((name: string) => void) | undefined;
  /** Called with an error in the background that comes from no test. */
  readonly onStrayError: (error: unknown) => void;
  /** Called if a timer is still running long after the last test. It could yet assert. */
  readonly onLeftoverTimer: () => void;
}

const lateFault = `${describeLateTest('The test')} Use \`await\` or \`t.plan\` to make it wait for its assertions.`;

const describeNeverRan = (name: string) =>
  `The test "${name}" never ran, because it was added too late. Add tests while the file is loading, and add subtests before their parent test ends.`;

/** Runs the tests that `define` registers with a stand-in for tape. Throws what `define` throws. */
export async function runScoredTests(
  define: (tape: DefineTest) => void,
  log: TestLog,
  { onDifference = () => {}, onSkipped, onStrayError, onLeftoverTimer }: HarnessListeners,
): Promise<void> {
  const harness = createHarness();
  const work = new BackgroundWork();
  const guard = new TestGuard(log, work, ({ t }) => log.noteFault(lateFault, t));
  /** The tests that were added and must run, but haven't started yet. */
  const unstarted = new Set<{ readonly name: string }>();
  let isOver = false;

  /** Wraps `test` or `t.test`, to notice the tests that have no body or never start. */
  function withChecks(add: DefineTest): DefineTest {
    return (...args) => {
      const test = parseTestArgs(args);
      const { name, body, skip, todo } = test;
      const isRequired = !skip && !todo;
      if (isOver) {
        if (!skip) onDifference(describeNeverRan(name));
        return;
      }
      if (!body) {
        // Counting such a test would change the points of existing courses.
        if (isRequired) {
          onDifference(
            `The test "${name}" has no body, so the grader ignores it. If you ran the suite with tape itself, this test would fail.`,
          );
        }
        return;
      }

      if (isRequired) unstarted.add(test);
      const start: TestCase = (t) => {
        unstarted.delete(test);
        t.test = withChecks(t.test as DefineTest) as Test['test'];
        return body(t) as unknown;
      };
      // The log must record the test's source, and not this wrapper's.
      start.toString = () => String(body);
      add(...args.map((arg) => (arg === body ? start : arg)));
    };
  }

  // The log records the results. This stream only starts the tests, and tells us when they end.
  const rows = harness.createStream({ objectMode: true });
  const ended = new Promise((resolve) => rows.on('end', resolve));

  // `test.skip(…)` and `test(…, { skip: true })` are only reported, and never reach the harness.
  const reportSkip = (...args: TestArgs) => onSkipped?.(parseTestArgs(args).name);
  const addToHarness = withChecks(guard.wrap(harness as DefineTest));
  const defineTest: DefineTest = (...args) =>
    parseTestArgs(args).skip ? reportSkip(...args) : addToHarness(...args);
  const tapeModule = mimicTapeModule(defineTest, {
    ...createIgnoredHooks(onDifference),
    skip: reportSkip,
  });

  try {
    work.trace(() => define(tapeModule), onStrayError);
    await ended;

    // An assertion that comes late must fail its test, and not go unnoticed.
    const isIdle = await work.waitUntilIdle();
    if (!isIdle) onLeftoverTimer();
  } finally {
    guard.stop();
    work.abandon();
  }

  for (const { name } of unstarted) onDifference(describeNeverRan(name));
  isOver = true;
}

/** These hooks only warn. A working hook could change a course's points, or print into a report. */
function createIgnoredHooks(warn: (says: string) => void): Record<string, () => void> {
  const hooks: Record<string, () => void> = {};
  for (const name of ['onFinish', 'onFailure', 'wait', 'run']) {
    hooks[name] = () => warn(`\`test.${name}\` is ignored in suites that are graded for points.`);
  }
  return hooks;
}
