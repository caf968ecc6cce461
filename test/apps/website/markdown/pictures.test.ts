// The stills in the Markdown of the lessons.

import test from 'tape';
import { listMarkdownPages } from '../../../../apps/website/markdown/files.ts';
import { renderMainPicture } from '../../../../apps/website/markdown/pictures.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { runNamed } from '../../../support.ts';

test('each still of a lesson has its caption', (t) => {
  const stills = listMarkdownPages()
    .filter((file) => file.startsWith('chapters/'))
    .flatMap((file) => readPackageFile(file).match(/^<!-- picture:.*?^<!-- \/picture/gms) ?? []);
  const captioned = /!\[(.+?)\]\(.*\n\n\1\n\n/s;
  t.ok(stills.length > 50);
  t.deepEqual(
    stills.filter((still) => !captioned.test(still.replaceAll('**', ''))),
    [],
  );
  t.end();
});

test('a caption is folded only if the paragraph above asks a question or sets a task', (t) => {
  const { trace } = runNamed('04-replication', 'one-entry');
  const isFolded = (above) =>
    renderMainPicture('README.md', trace, `${above}\n\n<!-- picture: one-entry -->`).includes(
      '<details>',
    );
  t.ok(isFolded('Who wins?'), 'a question');
  t.ok(isFolded('Try to elect B.'), 'a task');
  t.notOk(isFolded('Who wins?\n\nA does:'), 'a question that is answered already');
  t.notOk(isFolded('See [this](page.html?run=1):'), 'an address');
  t.end();
});
