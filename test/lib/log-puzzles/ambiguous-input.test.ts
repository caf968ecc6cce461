// In a log puzzle, a reader types each node's log as the terms of its entries: "1 1 2, 1 1, -" is
// three logs, the last of them empty. Some input parses well, but probably not as it was meant.
// `describeAmbiguousLogs` then gives a hint, and otherwise ''.

import test from 'tape';
import { analyzeLogPuzzle } from '../../../lib/log-puzzles/analyze.ts';
import { describeAmbiguousLogs } from '../../../lib/log-puzzles/ambiguous-input.ts';
import { parseLogs } from '../../../lib/log-puzzles/parse.ts';
import { firstRowHint } from '../../phrases.ts';

const hintFor = (text) => describeAmbiguousLogs(text, analyzeLogPuzzle(parseLogs(text).logs));

test('numbers that may be indexes, node numbers, or several terms get a hint', (t) => {
  const cases = [
    // The first row counts up, and as a log, it can't occur together with the others.
    { text: '1 2 3 4\n1 1 2\n1 1', hint: firstRowHint },
    // The first row counts up, and makes the number of nodes even.
    { text: '1 2 3\n1 1 1\n1 1\n1', hint: firstRowHint },
    { text: '1\t1\t1\n2\t1\t1\n3\t1', hint: /The first column was read as terms/ },
    { text: '11, 11, 1', hint: /If you meant two entries, write "1 1"/ },
    { text: 'S1: 12\nS2: 1\nS3: -', hint: /If you meant two entries, write "1 2"/ },
  ];

  for (const { text, hint } of cases) t.match(hintFor(text), hint, text);
  t.end();
});

test('a reader who follows a hint gets the logs that they meant, and no more hints', (t) => {
  const meant = [[1, 1], [1, 1], [1]];
  // The hint ends with: If you meant two entries, write "1 1".
  const [, suggestion] = /write "(.*)"/.exec(hintFor('11, 11, 1'));
  const cases = [
    { typed: '1 2 3\n1 1\n1 1\n1', corrected: 'index 1 2 3\n1 1\n1 1\n1' },
    { typed: '1\t1\t1\n2\t1\t1\n3\t1', corrected: '1:\t1\t1\n2:\t1\t1\n3:\t1' },
    { typed: '11, 11, 1', corrected: `${suggestion}, ${suggestion}, 1` },
  ];

  for (const { typed, corrected } of cases) {
    t.ok(hintFor(typed), typed);
    t.deepEqual(parseLogs(corrected).logs, meant, corrected);
    t.equal(hintFor(corrected), '', corrected);
  }
  t.end();
});

test('ordinary logs get no hint, and neither do rows with names or below indexes', (t) => {
  const texts = [
    '1 2 3\n1 2\n1', // The logs can occur, and the number of nodes is odd.
    '1 2 3, 1 2, 1, 1', // A single line has no row of indexes.
    '1 11, 1, 1', // This reader does put spaces between terms.
    '1 2 3\n1 1 1 1\n1\n1', // A row of indexes would be as long as the longest log.
    '10, 10, -', // "1 0" is no log, since terms start at 1.
    'A: 1 2 3 4\nB: 1 1 2\nC: 1 1',
    'index 1 2 3 4\n1 2 3 4\n1 1 2\n1 1',
    'index 1\n11\n11\n1',
  ];

  for (const text of texts) t.equal(hintFor(text), '', text);
  t.end();
});
