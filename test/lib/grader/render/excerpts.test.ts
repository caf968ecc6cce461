// Which lines of code get the rows of a screen.

import test from 'tape';
import { layOutExcerpts } from '../../../../lib/grader/render/excerpts.ts';
import { stripStyles } from '../../../../lib/terminal/text.ts';

const rule = {
  file: 'a.ts',
  line: 1,
  label: 'in vote',
  lines: ["says: 'Vote.',", 'given();', 'mine();'],
  fillerLines: [1],
  suppliedLines: [1, 2],
};
const helper = {
  file: 'a.ts',
  line: 7,
  label: 'in mine',
  lines: ['function mine() {', '  one();', '  two();', '}'],
  fillerLines: [7, 10],
};
const { show, neededRows } = layOutExcerpts([rule, helper], 80);
const shownIn = (rows: number) => show(rows).map(stripStyles);

test('lines on which nothing runs are folded first', (t) => {
  t.deepEqual(shownIn(neededRows), [
    'a.ts:1 in vote',
    '   2 │ given();',
    '   3 │ mine();',
    'a.ts:7 in mine',
    '   8 │   one();',
    '   9 │   two();',
  ]);
  t.end();
});

test('lines on which nothing runs return all at once', (t) => {
  t.deepEqual(shownIn(neededRows + 2), shownIn(neededRows));
  t.equal(shownIn(Infinity).length, neededRows + 3);
  t.end();
});

test("a student's helper outlasts supplied lines and its own heading", (t) => {
  t.deepEqual(shownIn(4), [
    'a.ts:1 in vote, in mine',
    '⋮  3 │ mine();',
    '⋮  8 │   one();',
    '   9 │   two();',
  ]);
  t.end();
});

test("the count of missing lines includes those of a student's helper", (t) => {
  t.deepEqual(shownIn(3), ['a.ts:1 in vote', '⋮  3 │ mine();', '   … │ 2 more lines']);
  t.end();
});
