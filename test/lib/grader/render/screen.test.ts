// `layOutProblem` fits a problem into a terminal: its headline (`says`), facts, excerpts of the
// student's code, what that code printed, and background. The problem must fit any screen, and keep
// the code that matters most, such as the marked line, which is the one at fault.

import test from 'tape';
import { layOutProblem } from '../../../../lib/grader/render/screen.ts';
import { stripStyles, displayWidthOf } from '../../../../lib/terminal/text.ts';

/** Lines 10 to 69 of a file. Each names its own number: `call(10);`, `call(11);`, and so on. */
const longExcerpt = {
  file: 'a.ts',
  line: 10,
  lines: Array.from({ length: 60 }, (_, index) => `call(${index + 10});`),
};

const largeProblem = {
  says: 'A commits too early.',
  facts: ['commitIndex is 2; with ours, 1'],
  code: [
    { ...longExcerpt, markedLine: 50 },
    { file: 'a.ts', line: 1, lines: ['function half(n) {', '\treturn n / 2;', '}'] },
  ],
  // The first line would clear the screen and turn it red. Each 漢 is two columns wide.
  printed: ['\x1b[2J\x1b[31mhello\r', '漢'.repeat(200)],
  background: ['A committed entry can be lost.'],
};

const layOutPlainly = (problem, size) => layOutProblem('✗', problem, size).map(stripStyles);

test('a problem fits a screen of any size, and what was printed cannot control the terminal', (t) => {
  const sizes = [
    { columns: 80, rows: 19 },
    { columns: 30, rows: 8 },
    { columns: 10, rows: 1 },
    { columns: 80, rows: 0 },
    { columns: 200, rows: Infinity },
  ];
  // A control character that does not begin a style such as ESC[1m, or the student's own color.
  const foreignControl = /\p{Cc}(?!\[[\d;]+m)|\[31mhello/u;

  for (const { columns, rows } of sizes) {
    const lines = layOutProblem('✗', largeProblem, { columns, rows });

    const fitsWidth = lines.every((line) => displayWidthOf(line) <= columns);
    t.ok(lines.length <= rows && fitsWidth, `it fits ${columns} columns and ${rows} rows`);
    t.doesNotMatch(lines.join(''), foreignControl, 'only our own styles');
  }
  t.end();
});

test('long code is cut around its marked line, to leave room for everything after it', (t) => {
  const screen = layOutPlainly(largeProblem, { columns: 80, rows: 19 }).join('\n');

  // Among other rows, the screen has:
  //     commitIndex is 2; with ours, 1
  //   a.ts:50
  //   > 50 │ call(50);
  //      … │ 15 more lines
  //      2 │   return n / 2;
  //     │ �[2Jhello� …
  //     A committed entry can be lost.
  t.match(
    screen,
    /with ours, 1\na\.ts:50\n.*> 50 │ call\(50\).*more lines.*n \/ 2.*hello.*can be lost/s,
  );
  t.end();
});

test('a line of code that follows omitted comments is marked with ⋮', (t) => {
  const lines = ['one();', '// Why.', '// And how.', 'two();'];
  const code = [{ file: 'a.ts', line: 1, lines, fillerLines: [2, 3] }];

  const screen = layOutPlainly({ says: 'No.', facts: [], code }, { columns: 80, rows: 4 });

  const [_headline, _heading, ...codeRows] = screen;
  t.deepEqual(codeRows, ['   1 │ one();', '⋮  4 │ two();']);
  t.end();
});

test('"more lines" counts only what follows, and an excerpt that is left out has no heading', (t) => {
  const code = [
    { ...longExcerpt, markedLine: 69 },
    { file: 'a.ts', line: 1, lines: ['one();'] },
  ];

  const screen = layOutPlainly({ says: 'No.', facts: [], code }, { columns: 80, rows: 4 });

  // The one line is `one();`. The 59 lines before the marked one are not counted.
  //   a.ts:69
  //   > 69 │ call(69);
  //      … │ 1 more line
  t.match(screen.join('\n'), /a\.ts:69\n> 69 │ call\(69\);\n +… │ 1 more line$/);
  t.end();
});
