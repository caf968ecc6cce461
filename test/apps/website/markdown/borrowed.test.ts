// The figures that a lesson borrows from another chapter.

import test from 'tape';
import { chapters } from '../../../../chapters/chapters.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { parseChapterNumber, lessonFile } from '../../../../lib/chapter/files.ts';

test('a borrowed figure says whose rules it runs, and its run never says "this chapter"', (t) => {
  const marker = /<!-- picture: ([\w-]+)\/([\w-]+).*?<!-- \/picture -->/gs;
  const borrowed = chapters.flatMap(({ name }) =>
    [...readPackageFile(lessonFile(name)).matchAll(marker)].filter(([, owner]) => owner !== name),
  );
  t.ok(borrowed.length > 0);
  const ownChapter = /this chapter/i;
  t.ok(
    ownChapter.test(readPackageFile('traces/02-terms/late-heartbeat.trace.jsonl')),
    'other runs may',
  );
  for (const [region, owner, run] of borrowed) {
    t.ok(region.includes(`the rules of chapter ${parseChapterNumber(owner)}.`), run);
    t.notOk(ownChapter.test(readPackageFile(`traces/${owner}/${run}.trace.jsonl`)), run);
  }
  t.end();
});
