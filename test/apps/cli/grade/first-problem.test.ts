// first-problem.long.ts tests the early notice in a real terminal.

import test from 'tape';
import { createFirstProblemPrinter } from '../../../../apps/cli/grade/first-problem.ts';

/** Returns what a terminal shows early for a milestone with this one failed test. */
function printEarly(t: test.Test, failure): string {
  const { isTTY } = process.stdout;
  process.stdout.isTTY = true;
  const { onUnreachedStage } = createFirstProblemPrinter();
  process.stdout.isTTY = isTTY;

  const takeCalls = t.capture(console, 'log');
  onUnreachedStage({ title: 'Elect' }, { tests: [{ status: 'failed', ...failure }] });
  takeCalls.restore();
  return takeCalls()
    .map(({ args }) => args)
    .join();
}

test("the early notice has a visible test's verdict, but not a hidden one's", (t) => {
  const verdict = 'The secret scenario fails.';

  t.true(printEarly(t, { verdict }).includes(verdict));
  t.false(printEarly(t, { verdict, visibility: 'hidden' }).includes(verdict));
  t.end();
});
