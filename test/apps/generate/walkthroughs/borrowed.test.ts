// A lesson may borrow a figure (a recorded run with its captions) from another chapter. The reader
// must not think that such a figure runs the rules of the chapter that they are reading.

import test from 'tape';
import { chapters } from '../../../../chapters/chapters.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { parseChapterNumber, lessonFile } from '../../../../lib/chapter/files.ts';

// <!-- picture: 01-roles/two-leaders --> … <!-- /picture -->
const figureWithChapter = /<!-- picture: ([\w-]+)\/([\w-]+).*?<!-- \/picture -->/gs;

function listBorrowedFigures(chapter) {
  const lesson = readPackageFile(lessonFile(chapter.name));
  return [...lesson.matchAll(figureWithChapter)]
    .map(([markdown, owner, run]) => ({ markdown, owner, run }))
    .filter(({ owner }) => owner !== chapter.name);
}

const saysThisChapter = (owner, run) =>
  /this chapter/i.test(readPackageFile(`traces/${owner}/${run}.trace.jsonl`));

test('a borrowed figure says whose rules it runs, and its run never says "this chapter"', (t) => {
  const borrowed = chapters.flatMap(listBorrowedFigures);

  t.ok(borrowed.length > 0, 'some figures are borrowed');
  t.ok(saysThisChapter('02-terms', 'late-heartbeat'), 'the words are found in an unborrowed run');
  for (const { markdown, owner, run } of borrowed) {
    t.ok(markdown.includes(`the rules of chapter ${parseChapterNumber(owner)}.`), run);
    t.notOk(saysThisChapter(owner, run), run);
  }
  t.end();
});
