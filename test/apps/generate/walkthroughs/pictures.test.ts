// In a lesson's Markdown, a still picture with a caption stands for each interactive figure. It is
// generated between the markers <!-- picture: … --> and <!-- /picture -->.

import test from 'tape';
import { listMarkdownPages } from '../../../../apps/generate/walkthroughs/files.ts';
import { renderMainPicture } from '../../../../apps/generate/walkthroughs/pictures.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { runNamed } from '../../../support.ts';

test("each still picture is followed by a caption that repeats the picture's alt text", (t) => {
  const stills = listMarkdownPages()
    .filter((file) => file.startsWith('chapters/'))
    .flatMap((file) => readPackageFile(file).match(/^<!-- picture:.*?^<!-- \/picture/gms) ?? []);
  // [![Each side of a partition has a leader. A was …](…
  //
  // **Each side of a partition has a leader.** A was …
  const altTextThenCaption = /!\[(.+?)\]\(.*\n\n\1\n\n/s;
  const withoutBold = (markdown) => markdown.replaceAll('**', '');

  const uncaptioned = stills.filter((still) => !altTextThenCaption.test(withoutBold(still)));

  t.ok(stills.length > 50, 'the pictures were found');
  t.deepEqual(uncaptioned, []);
  t.end();
});

test('a caption is folded only if the paragraph above asks a question or sets a task', (t) => {
  const { trace } = runNamed('04-replication', 'one-entry');
  const isFoldedAfter = (textAbove) => {
    const lesson = `${textAbove}\n\n<!-- picture: one-entry -->`;
    return renderMainPicture('README.md', trace, lesson).includes('<details>');
  };

  t.ok(isFoldedAfter('Who wins?'), 'a question');
  t.ok(isFoldedAfter('Try to elect B.'), 'a task');
  t.notOk(isFoldedAfter('Who wins?\n\nA does:'), 'a question that is answered already');
  t.notOk(isFoldedAfter('See [this](page.html?run=1):'), 'a question mark in an address');
  t.end();
});
