// Each early chapter's program is extracted from one template, which has these markers:
//   code //@ 2      this line exists only in chapter 2 (or in a range, such as 2+ or 1-2)
//   //> 2+ … //<    so does a block of lines
//   //= vote        the rule `vote` starts on the next line

import test from 'tape';
import { extractChapterProgram } from '../../../../apps/generate/walkthroughs/chapter-template.ts';

/** Returns the programs of chapters 1, 2, and 3 for a template with these lines. */
const extractPrograms = (lines: string[]) =>
  [1, 2, 3].map((chapter) => extractChapterProgram(lines.join('\n'), chapter).text);

test('a line exists in the chapters that its marker and all blocks around it name', (t) => {
  const template = [
    'a{chapter}', // Every chapter gets this line, with its own number.
    'b //@ 2',
    '//> 2+',
    'c',
    '  //> 1-2',
    'd', // Only chapter 2 is in both ranges.
    '  //<',
    '//<',
  ];

  t.deepEqual(extractPrograms(template), ['a1\n', 'a2\nb\nc\nd\n', 'a3\nc\n']);
  t.end();
});

test('omitted lines leave no double blank line, and none before a closing brace', (t) => {
  const template = ['{', 'a', '', 'b //@ 2', '', 'c', '', 'd //@ 2', '}'];

  const [chapter1] = extractPrograms(template);

  t.equal(chapter1, '{\na\n\nc\n}\n');
  t.end();
});

test("a rule's marker gives its line in the chapter's program, and is not part of the text", (t) => {
  const template = ['a //@ 2', '//= vote', 'b', '//= count //@ 2', 'c'].join('\n');

  const chapter1 = extractChapterProgram(template, 1);
  const chapter2 = extractChapterProgram(template, 2);

  t.deepEqual(chapter1, { text: 'b\nc\n', ruleLines: new Map([['vote', 1]]) });
  // Chapter 2 has the lines a, b, and c.
  t.deepEqual(Object.fromEntries(chapter2.ruleLines), { vote: 2, count: 3 });
  t.end();
});

test('an invalid marker is refused with its line number', (t) => {
  // An error reads like "line 2 of the template: this block is never closed".
  const cases = [
    { template: ['a', '//> 2+'], error: /line 2 .*never closed/ },
    { template: ['//<'], error: /line 1 .*has no open block to close/ },
    // A range is checked even inside a block that is left out.
    { template: ['//> 9', 'a //@ two', '//<'], error: /line 2 .*but got "two"/ },
    { template: ['//@ 2'], error: /line 1 .*end of a line/ },
    { template: ['//= vote', 'a', '//= vote'], error: /line 3 .*vote starts twice/ },
  ];

  for (const { template, error } of cases) t.throws(() => extractPrograms(template), error);
  t.end();
});
