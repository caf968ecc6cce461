// The marks on a grid of logs.

import test from 'tape';
import { analyzeLogPuzzle } from '../../../lib/log-puzzles/analyze.ts';
import { findEntryMark } from '../../../lib/log-puzzles/marks.ts';
import { parseLogs } from '../../../lib/log-puzzles/parse.ts';

/** The logs, with the first letter of its mark after each entry that has one. */
function marked(text: string, budgetSteps?: number) {
  const analysis = analyzeLogPuzzle(parseLogs(text).logs, budgetSteps);
  const cell = (node, term, place) => term + (findEntryMark(analysis, node, place + 1)?.[0] ?? '');
  return analysis.logs
    .map((log, node) => log.map((term, place) => cell(node, term, place)).join(' '))
    .join(', ');
}

test('the safe entries are marked in every log that has them, and no others at their index', (t) => {
  t.equal(marked('1 2 4, 1 2 4, 1 2 4, 1, 1 3'), '1s 2s 4s, 1s 2s 4s, 1s 2s 4s, 1s, 1s 3');
  t.match(marked('1 1 4, 1 3, 1 3, 2, -', 0), /^1u /, 'an open question has its own mark');
  t.end();
});

test('each kind of contradiction marks the entries that its reason names', (t) => {
  for (const expected of [
    '1, 1 3c 2c, 1',
    '1 1c 3c, 1 2c 3c, 1',
    '1 2c, 2c, 1',
    '1 2c, 1 3c, 1 4c',
    '1, 1, 2c 2, 2c 3',
  ])
    t.equal(marked(expected.replaceAll('c', '')), expected);
  t.end();
});
