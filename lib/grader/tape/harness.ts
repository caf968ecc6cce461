// Runs tape tests inside the grader. They mean what they mean in tape, but a test that throws or never ends only fails itself.

import type { EventEmitter } from 'node:events';
import type { Test, TestCase } from 'tape';
import { createHarness } from 'tape';
import { createHookRunner } from './hooks.ts';
import type { DefineTest, TestArgs } from './tape-module.ts';
import { mimicTapeModule } from './tape-module.ts';

/** An assertion that failed, as tape reports it. */
export interface FailedAssertion {
  readonly name?: string;
  readonly operator?: string;
  readonly expected?: unknown;
  readonly actual?: unknown;
  readonly error?: unknown;
}

export interface ExecutedTest {
  readonly name: string;
  readonly code: string;
  /** The first failed assertion, in the test or in a subtest. */
  failed?: FailedAssertion;
}

type TapeEvent = Omit<FailedAssertion, 'name'> & {
  readonly name?: unknown;
  readonly ok?: boolean;
  readonly skip?: unknown;
  readonly todo?: unknown;
};

/** What tape's types leave out of a test. */
type TapeTest = Test & EventEmitter & { readonly calledEnd?: boolean };

export interface HarnessListeners {
  /** Called when a test starts, and when its first assertion fails. */
  readonly onStart: (test: ExecutedTest) => void;
  readonly onFailure: (test: ExecutedTest) => void;
  /** Called after the last test. What it returns runs as one more. */
  readonly closingTest?: () => readonly [name: string, play: TestCase] | undefined;
  /** Told where tape would do something else, if the tests are worth points. Other suites are refused instead. */
  readonly onDifference?: ((says: string) => void) | undefined;
  /** Gets the output of tape. Without it, the tests are worth points. */
  readonly onTap?: ((text: string) => void) | undefined;
}

/** When an unfinished test counts as hung. Simulations are synchronous, so 5 idle seconds are plenty. */
const idleLimit = { ticks: 50, tickMs: 100 };

const isFailure = (row: TapeEvent | string): row is TapeEvent =>
  typeof row !== 'string' && row.ok === false && !row.skip && !row.todo;

/** tape takes any value as a message. `t.fail(error)`, which it also calls if a teardown throws, counts as throwing that error. */
const toFailedAssertion = ({ name, ...row }: TapeEvent): FailedAssertion => ({
  ...row,
  name: String(name),
  ...(name instanceof Error && row.operator === 'fail' && { operator: 'error', error: name }),
});

const sayNeverRan = (name: string) =>
  `"${name}" never runs, because it is added too late. Add a test while the file loads, and a subtest before its parent ends.`;

/** tape listens until the process exits, but by then we have returned our results. Only the exit code can still take them back. */
function refuseAtExit(says: string): void {
  console.error(says);
  process.once('exit', () => (process.exitCode = 2));
}

/** Without this, the command would take an error in a suite's timer or unawaited promise for its own crash. */
async function catchUncaughtUntil(ended: Promise<unknown>, onError: (error: Error) => void) {
  const others = process.listeners('uncaughtException');
  process.removeAllListeners('uncaughtException').on('uncaughtException', onError);
  await ended;
  process.off('uncaughtException', onError);
  for (const listener of others) process.on('uncaughtException', listener);
}

/** Runs the tests that `define` registers with a stand-in for tape. Throws what `define` or a hook throws, or why tape would disagree. */
export async function runTests(
  define: (tape: DefineTest) => void,
  listeners: HarnessListeners,
): Promise<ExecutedTest[]> {
  const harness = createHarness();
  const all: ExecutedTest[] = [];
  const open = new Set<TapeTest>();
  const unstarted = new Set<{ readonly name: string }>();
  const refusals: unknown[] = [];
  const countedFailures = new Set<ExecutedTest | undefined>();
  const isScored = !listeners.onTap;
  let current: ExecutedTest | undefined;
  let idleTicks = 0;
  let hasTests = false;
  let isOver = false;

  const reportDifference = (says: string) => {
    if (isScored) listeners.onDifference?.(says);
    else if (isOver) refuseAtExit(says);
    else refusals.push(says);
  };
  const begin = (test: ExecutedTest) => {
    current = test;
    all.push(test);
    listeners.onStart(test);
  };

  const guarded =
    (add: (...args: TestArgs) => TapeTest | void): DefineTest =>
    (...args) => {
      const play = args.find((arg) => typeof arg === 'function');
      const name = args.find((arg) => typeof arg === 'string') ?? '';
      const { skip, todo } = args.find((arg) => typeof arg === 'object') ?? {};
      const test = { name, code: String(play ?? '') };
      if (isOver) return skip ? undefined : reportDifference(sayNeverRan(name));
      // Counting such a test would change the points of existing courses.
      if (!play && isScored)
        return skip || todo
          ? undefined
          : reportDifference(`"${name}" has no body. tape would fail it, but grading ignores it.`);
      hasTests ||= !skip;
      if (play && !skip && !todo) unstarted.add(test);
      const guard: TestCase = (given) => {
        const t = given as TapeTest;
        unstarted.delete(test);
        open.add(t);
        t.once('end', () => open.delete(t));
        const topLevel = current;
        t.on('result', (row: TapeEvent | string) => {
          if (isOver && isFailure(row) && !countedFailures.has(topLevel))
            reportDifference(
              `"${name}" fails after the last test has ended, which is too late to count. Make it wait for its assertions.`,
            );
        });
        t.test = guarded(t.test as DefineTest) as Test['test'];
        try {
          return play?.(t) as unknown;
        } catch (error) {
          if (todo)
            reportDifference(
              `"${name}" throws, which would stop tape despite its todo. Make it async.`,
            );
          // tape knows what to do with an async test that throws.
          return Promise.reject(error);
        }
      };
      const added = add(...args.map((arg) => (play && arg === play ? guard : arg)));
      // tape returns a top-level test, but no subtest.
      if (added && !skip) added.once('prerun', () => begin(test));
      return isScored ? undefined : added;
    };

  const tap = listeners.onTap && harness.createStream();
  const rows = harness.createStream({ objectMode: true });
  rows.on('data', (row: TapeEvent | string) => {
    idleTicks = 0;
    if (!isFailure(row) || !current || current.failed) return;
    current.failed = toFailedAssertion(row);
    if (!isOver) countedFailures.add(current);
    listeners.onFailure(current);
  });
  const ended = new Promise((resolve) => rows.on('end', resolve));
  let unfinished = 0;
  // tape returns the new test, although its types say void.
  const addTest = harness as typeof harness & ((...args: TestArgs) => TapeTest);
  const addCounted = (...args: TestArgs) => {
    unfinished++;
    return addTest(...args).once('end', () => {
      const closing = --unfinished === 0 && all.length > 0 && listeners.closingTest?.();
      if (closing) guarded(addTest)(...closing);
    });
  };
  const hooks = createHookRunner((error) =>
    isOver ? refuseAtExit(`A hook fails with ${String(error)}`) : refusals.push(error),
  );
  // A hook could change the points of an existing course, or print into a report.
  const turnOff = (name: string) =>
    [
      name,
      () => reportDifference(`test.${name} is ignored where tests are worth points.`),
    ] as const;
  const members = isScored
    ? Object.fromEntries(['onFinish', 'onFailure', 'wait', 'run'].map(turnOff))
    : {
        skip: harness.skip,
        onFinish: (hook: () => void) => harness.onFinish(hooks.guard(hook)),
        onFailure: (hook: () => void) => harness.onFailure(hooks.guard(hook)),
      };
  define(mimicTapeModule(guarded(addCounted), members));
  // A suite that throws while it loads, or has no tests, must not print `# ok`.
  tap?.on('data', (text: string) => hasTests && listeners.onTap?.(text));

  const watchdog = setInterval(() => {
    const waiting = [...open].at(-1);
    if (!waiting || ++idleTicks < idleLimit.ticks) return;
    waiting.fail(
      waiting.calledEnd
        ? 'the test never ends: a teardown rejects, or never finishes'
        : 'the test never ends: it needs t.end(), as many assertions as it plans, or async',
    );
    waiting.end();
    open.delete(waiting);
  }, idleLimit.tickMs);
  const failOpenTest = (error: Error) => {
    const waiting = [...open].at(-1);
    if (!waiting) refusals.push(error);
    waiting?.error(error, undefined, { todo: false });
    waiting?.end();
  };
  await (isScored ? ended : catchUncaughtUntil(ended, failOpenTest));
  clearInterval(watchdog);
  for (const { name } of unstarted) reportDifference(sayNeverRan(name));
  isOver = true;
  setImmediate(hooks.releaseExit);
  if (refusals.length > 0) throw refusals[0];
  return all;
}
