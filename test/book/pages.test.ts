// Pages are short enough to be read: a lesson takes 10 to 15 minutes, and a page does not scroll forever.

import test from 'tape';
import { pageFiles } from '../../book/files.ts';
import { textOf } from '../../lib/root.ts';

/** How many words a reader sees who opens nothing that is folded. */
function countWords(page: string): number {
  const folded = /<details>(?:(?!<details>).)*?<\/details>/s;
  let open = page.replace(/<!--.*?-->|!\[.*?\]\(.*?\)/gs, '').replace(/\]\(.*?\)/g, ']');
  while (folded.test(open)) open = open.replace(folded, '');
  return open.match(/[\w§]\S*/g)?.length ?? 0;
}

test('no page has more than 3,000 words, and no lesson more than 1,600 before its questions', (t) => {
  const pages = pageFiles().map((file) => ({ file, text: textOf(file) }));
  const lessons = pages.filter(({ file }) => file.startsWith('chapters/'));
  t.equal(countWords('a [b c](d) <details>e <details>f</details></details> g'), 4);
  t.deepEqual(
    pages.filter(({ text }) => countWords(text) > 3000).map(({ file }) => file),
    [],
  );
  t.deepEqual(
    lessons
      .filter(({ text }) => countWords(text.split('\n## Try it\n')[0] ?? '') > 1600)
      .map(({ file }) => file),
    [],
  );
  t.end();
});
