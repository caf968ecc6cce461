// A problem fits any screen, and keeps the code that matters.

import test from 'tape';
import { layOutProblem } from '../../../../lib/grader/render/screen.ts';
import { stripStyles, displayWidthOf } from '../../../../lib/terminal/text.ts';

const lines = Array.from({ length: 60 }, (_, at) => `call(${at + 10});`);
const problem = {
  says: 'A commits too early.',
  facts: ['commitIndex is 2; with ours, 1'],
  code: [
    { file: 'a.ts', line: 10, lines, markedLine: 50 },
    { file: 'a.ts', line: 1, lines: ['function half(n) {', '\treturn n / 2;', '}'] },
  ],
  printed: ['\x1b[2J\x1b[31mhello\r', '漢'.repeat(200)],
  background: ['A committed entry can be lost.'],
};

test('a problem fits its room, and cannot control the terminal', (t) => {
  for (const [columns, rows] of [
    [80, 19],
    [30, 8],
    [10, 1],
    [80, 0],
    [200, Infinity],
  ]) {
    const shown = layOutProblem('✗', problem, { columns, rows });
    t.ok(shown.length <= rows && shown.every((line) => displayWidthOf(line) <= columns));
    t.doesNotMatch(shown.join(''), /\p{Cc}(?!\[[\d;]+m)|\[31mhello/u, 'only our own styles');
  }
  t.end();
});

test('long code is folded around its marked line, and leaves room for helpers, prints, and the stake', (t) => {
  const shown = layOutProblem('✗', problem, { columns: 80, rows: 19 }).map(stripStyles).join('\n');
  t.match(
    shown,
    /with ours, 1\na\.ts:50\n.*> 50 │ call\(50\).*more lines.*n \/ 2.*hello.*can be lost/s,
  );
  t.end();
});

test('a line that follows folded ones is marked', (t) => {
  const code = [
    {
      file: 'a.ts',
      line: 1,
      lines: ['one();', '// Why.', '// And how.', 'two();'],
      fillerLines: [2, 3],
    },
  ];
  const shown = layOutProblem('✗', { says: 'No.', facts: [], code }, { columns: 80, rows: 4 });
  t.deepEqual(shown.slice(2).map(stripStyles), ['   1 │ one();', '⋮  4 │ two();']);
  t.end();
});

test('lines that are hidden above are not counted below, and a heading needs code', (t) => {
  const code = [
    { file: 'a.ts', line: 10, lines, markedLine: 69 },
    { file: 'a.ts', line: 1, lines: ['one();'] },
  ];
  const shown = layOutProblem('✗', { says: 'No.', facts: [], code }, { columns: 80, rows: 4 });
  t.match(shown.map(stripStyles).join('\n'), /a\.ts:69\n> 69 │ call\(69\);\n +… │ 1 more line$/);
  t.end();
});
