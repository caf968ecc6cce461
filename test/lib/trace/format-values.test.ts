// The words that every page and screen shares.

import test from 'tape';
import { toMidSentenceCase, formatVoters } from '../../../lib/trace/format-values.ts';

test('a sentence that continues another starts in lowercase, unless it starts with a name', (t) => {
  for (const [sentence, continued] of [
    ['It votes for A.', 'it votes for A.'],
    ['An operator restarts A', 'an operator restarts A'],
    ['A crashes', 'A crashes'],
    ["B's disk stalls.", "B's disk stalls."],
    ['RequestVote from A to B is lost', 'RequestVote from A to B is lost'],
  ])
    t.equal(toMidSentenceCase(sentence, ['A', 'B']), continued);
  t.end();
});

test('a configuration without voters leaves no gap in a sentence', (t) => {
  t.deepEqual([[], [[]]].map(formatVoters), ['(none)', '(none)']);
  t.end();
});
