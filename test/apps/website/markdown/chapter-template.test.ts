// The cutter makes each chapter's program from one source with markers.

import test from 'tape';
import { extractChapterProgram } from '../../../../apps/website/markdown/chapter-template.ts';

const texts = (...lines: string[]) =>
  [1, 2, 3].map((n) => extractChapterProgram(lines.join('\n'), n).text);

test('a line exists in the chapters that its marker and all blocks around it name', (t) => {
  t.deepEqual(texts('a{chapter}', 'b //@ 2', '//> 2+', 'c', '  //> 1-2', 'd', '  //<', '//<'), [
    'a1\n',
    'a2\nb\nc\nd\n',
    'a3\nc\n',
  ]);
  t.end();
});

test('what is left out leaves no stray blank line', (t) => {
  t.equal(texts('{', 'a', '', 'b //@ 2', '', 'c', '', 'd //@ 2', '}')[0], '{\na\n\nc\n}\n');
  t.end();
});

test("a rule's marker gives its line in the cut, and is not part of the text", (t) => {
  const source = 'a //@ 2\n//= vote\nb\n//= count //@ 2\nc';
  t.deepEqual(extractChapterProgram(source, 1), {
    text: 'b\nc\n',
    ruleLines: new Map([['vote', 1]]),
  });
  t.deepEqual(Object.fromEntries(extractChapterProgram(source, 2).ruleLines), {
    vote: 2,
    count: 3,
  });
  t.end();
});

test('a marker that makes no sense is refused with its line', (t) => {
  t.throws(() => texts('a', '//> 2+'), /line 2 .*never closed/);
  t.throws(() => texts('//<'), /line 1 .*has no open block to close/);
  t.throws(() => texts('//> 9', 'a //@ two', '//<'), /line 2 .*but got "two"/);
  t.throws(() => texts('//@ 2'), /line 1 .*end of a line/);
  t.throws(() => texts('//= vote', 'a', '//= vote'), /line 3 .*vote starts twice/);
  t.end();
});
