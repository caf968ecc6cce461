// Runs tape tests that are worth points. They run many times in one process, so each run gets a harness of its own, without hooks.

import type { Test, TestCase } from 'tape';
import { createHarness } from 'tape';
import { BackgroundWork } from './background.ts';
import { TestGuard } from './guard.ts';
import type { DefineTest, TestArgs } from './tape-module.ts';
import { mimicTapeModule, parseTestArgs } from './tape-module.ts';
import type { TestLog } from './test-log.ts';

export interface HarnessListeners {
  /** Told where tape would do something else. */
  readonly onDifference?: ((says: string) => void) | undefined;
  /** Told the name of each top-level test that is skipped. */
  readonly onSkipped?: ((name: string) => void) | undefined;
  /** Told the name of a test that asserts or throws after its end, even after `runScoredTests` returns. */
  readonly onLate: (name: string) => void;
  /** Told of an error in the background that comes from no test. */
  readonly onStrayError: (error: unknown) => void;
}

const sayNeverRan = (name: string) =>
  `"${name}" never runs, because it is added too late. Add a test while the file loads, and a subtest before its parent ends.`;

/** Runs the tests that `define` registers with a stand-in for tape. Throws what `define` throws. */
export async function runScoredTests(
  define: (tape: DefineTest) => void,
  log: TestLog,
  { onDifference = () => {}, onSkipped, onLate, onStrayError }: HarnessListeners,
): Promise<void> {
  const harness = createHarness();
  const work = new BackgroundWork();
  const guard = new TestGuard(log, work, ({ name }) => onLate(name));
  const unstarted = new Set<{ readonly name: string }>();
  let isOver = false;

  const checked =
    (add: DefineTest): DefineTest =>
    (...args) => {
      const test = parseTestArgs(args);
      const { name, play, skip, todo } = test;
      if (isOver) return skip ? undefined : onDifference(sayNeverRan(name));
      // Counting such a test would change the points of existing courses.
      if (!play) {
        return skip || todo
          ? undefined
          : onDifference(`"${name}" has no body. tape would fail it, but grading ignores it.`);
      }
      if (!skip && !todo) unstarted.add(test);
      const start: TestCase = (t) => {
        unstarted.delete(test);
        t.test = checked(t.test as DefineTest) as Test['test'];
        return play(t) as unknown;
      };
      // The log shows the test's own code.
      start.toString = () => String(play);
      add(...args.map((arg) => (arg === play ? start : arg)));
    };

  const rows = harness.createStream({ objectMode: true });
  const ended = new Promise((resolve) => rows.on('end', resolve));
  // A hook could change the points of an existing course, or print into a report.
  const turnOff = (name: string) =>
    [name, () => onDifference(`test.${name} is ignored where tests are worth points.`)] as const;
  const members = Object.fromEntries(['onFinish', 'onFailure', 'wait', 'run'].map(turnOff));
  const skip = (...args: TestArgs) => onSkipped?.(parseTestArgs(args).name);
  const add = checked(guard.wrap(harness as DefineTest));
  const test: DefineTest = (...args) => (parseTestArgs(args).skip ? skip(...args) : add(...args));
  try {
    work.trace(() => define(mimicTapeModule(test, { ...members, skip })), onStrayError);
    await ended;
  } finally {
    guard.stop();
    work.abandon();
  }
  for (const { name } of unstarted) onDifference(sayNeverRan(name));
  isOver = true;
}
