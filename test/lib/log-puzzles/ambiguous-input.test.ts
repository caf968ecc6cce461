// Hints about logs that can be read in another way.

import test from 'tape';
import { analyzeLogPuzzle } from '../../../lib/log-puzzles/analyze.ts';
import { describeAmbiguousLogs } from '../../../lib/log-puzzles/ambiguous-input.ts';
import { parseLogs } from '../../../lib/log-puzzles/parse.ts';

const doubtAbout = (text: string) =>
  describeAmbiguousLogs(text, analyzeLogPuzzle(parseLogs(text).logs));

test('numbers that may not be terms get a hint, even if the logs can occur', (t) => {
  for (const [text, hint] of Object.entries({
    '1 2 3 4\n1 1 2\n1 1': /first row/,
    '1 2 3\n1 1 1\n1 1\n1': /first row/,
    '1\t1\t1\n2\t1\t1\n3\t1': /first column/,
    '11, 11, 1': /write "1 1"/,
    'S1: 12\nS2: 1\nS3: -': /write "1 2"/,
  }))
    t.match(doubtAbout(text), hint, text);
  t.end();
});

test('a reader who follows a hint gets the logs that they meant, and no more hints', (t) => {
  const meant = [[1, 1], [1, 1], [1]];
  for (const [text, follow] of Object.entries({
    '1 2 3\n1 1\n1 1\n1': (typed) => `index ${typed}`,
    '1\t1\t1\n2\t1\t1\n3\t1': (typed) => typed.replace(/^\d/gm, '$&:'),
    '11, 11, 1': (typed) => typed.replaceAll('11', /write "(.*)"/.exec(doubtAbout(typed))[1]),
  })) {
    t.ok(doubtAbout(text), text);
    t.deepEqual(parseLogs(follow(text)).logs, meant);
    t.equal(doubtAbout(follow(text)), '');
  }
  t.end();
});

test('ordinary logs get no hint, and neither do rows with names or below indexes', (t) => {
  for (const text of [
    '1 2 3\n1 2\n1',
    '1 2 3, 1 2, 1, 1',
    '1 11, 1, 1',
    '1 2 3\n1 1 1 1\n1\n1',
    '10, 10, -',
    'A: 1 2 3 4\nB: 1 1 2\nC: 1 1',
    'index 1 2 3 4\n1 2 3 4\n1 1 2\n1 1',
    'index 1\n11\n11\n1',
  ])
    t.equal(doubtAbout(text), '', text);
  t.end();
});
