// Helpers that turn the values of a run into words, for all pages and screens.

import test from 'tape';
import { toMidSentenceCase, formatVoters } from '../../../lib/trace/format-values.ts';

test('a sentence that continues another starts in lowercase, unless it starts with a name', (t) => {
  const nodeIds = ['A', 'B'];
  const cases = [
    { sentence: 'It votes for A.', expected: 'it votes for A.' },
    // "An" only begins like the name of node A.
    { sentence: 'An operator restarts A', expected: 'an operator restarts A' },
    // These start with the name of a node or of a message.
    { sentence: 'A crashes', expected: 'A crashes' },
    { sentence: "B's disk stalls.", expected: "B's disk stalls." },
    { sentence: 'RequestVote from A to B is lost', expected: 'RequestVote from A to B is lost' },
  ];

  for (const { sentence, expected } of cases) {
    t.equal(toMidSentenceCase(sentence, nodeIds), expected);
  }
  t.end();
});

test('a configuration without voters is formatted as (none)', (t) => {
  // A configuration is a list of groups of voters.
  const noGroup = [];
  const oneEmptyGroup = [[]];

  t.deepEqual([noGroup, oneEmptyGroup].map(formatVoters), ['(none)', '(none)']);
  t.end();
});
