// What a verdict says about the inputs of a step that throws.

import test from 'tape';
import { describeNextIndex } from '../../../../lib/grader/describe/throw-inputs.ts';

test('a leader that throws at a rejection is told if its nextIndex could go no lower', (t) => {
  const event = { type: 'AppendEntriesReply', from: 'B', to: 'A', success: false };
  const withNextIndex = (B: number) =>
    describeNextIndex({
      event,
      error: 'no entry',
      before: { id: 'A', role: 'leader', nextIndex: { B } },
    });
  t.match(withNextIndex(1), /A's nextIndex for B is already 1/);
  t.equal(withNextIndex(2), undefined);
  t.end();
});
