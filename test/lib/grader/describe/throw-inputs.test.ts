// If a student's leader throws while it handles a rejection, the likely reason is that it lowers
// nextIndex below 1. `describeNextIndex` returns a hint for the student if that fits the step.

import test from 'tape';
import { describeNextIndex } from '../../../../lib/grader/describe/throw-inputs.ts';

/** A step in which the leader A, with this nextIndex for B, throws at a rejection from B. */
const throwingStep = (nextIndexForB: number) => ({
  before: { id: 'A', role: 'leader', nextIndex: { B: nextIndexForB } },
  event: { type: 'AppendEntriesReply', from: 'B', to: 'A', success: false },
  error: 'no entry',
});

test('a leader that throws at a rejection gets a hint only if its nextIndex is already 1', (t) => {
  t.match(describeNextIndex(throwingStep(1)), /A's nextIndex for B is already 1/);
  t.equal(describeNextIndex(throwingStep(2)), undefined);
  t.end();
});
