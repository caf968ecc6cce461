// If excerpts of a student's code need more rows than the screen has, lines are left out: first
// filler, on which nothing runs, then lines that the exercise supplied, and last the student's own.
// A ⋮ marks a line that follows omitted ones.

import test from 'tape';
import { layOutExcerpts } from '../../../../lib/grader/render/excerpts.ts';
import { stripStyles } from '../../../../lib/terminal/text.ts';

/** Lines 1 to 3 of the file. Only the last is the student's. */
const rule = {
  file: 'a.ts',
  line: 1,
  label: 'in vote',
  lines: ["says: 'Vote.',", 'given();', 'mine();'],
  fillerLines: [1],
  suppliedLines: [1, 2],
};

/** Lines 7 to 10 of the file, all of which the student wrote. */
const helper = {
  file: 'a.ts',
  line: 7,
  label: 'in mine',
  lines: ['function mine() {', '  one();', '  two();', '}'],
  fillerLines: [7, 10],
};

// `neededRows` is enough for everything but the three lines of filler.
const { show, neededRows } = layOutExcerpts([rule, helper], 80);
const showInRows = (rows: number) => show(rows).map(stripStyles);

test('filler is left out first', (t) => {
  t.deepEqual(showInRows(neededRows), [
    'a.ts:1 in vote',
    '   2 │ given();',
    '   3 │ mine();',
    'a.ts:7 in mine',
    '   8 │   one();',
    '   9 │   two();',
  ]);
  t.end();
});

test('filler is shown only if all three of its lines fit', (t) => {
  t.deepEqual(showInRows(neededRows + 2), showInRows(neededRows));
  t.equal(showInRows(Infinity).length, neededRows + 3);
  t.end();
});

test("in four rows, the supplied line and the second heading make way for the student's lines", (t) => {
  t.deepEqual(showInRows(4), [
    'a.ts:1 in vote, in mine',
    '⋮  3 │ mine();',
    '⋮  8 │   one();',
    '   9 │   two();',
  ]);
  t.end();
});

test('in three rows, the helper is left out, and its two lines are counted as missing', (t) => {
  t.deepEqual(showInRows(3), ['a.ts:1 in vote', '⋮  3 │ mine();', '   … │ 2 more lines']);
  t.end();
});
