// The page of an own chapter goes into the handout with its pictures, and with no other file.

import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'tape';
import { readAssignmentPage } from '../../../../apps/cli/init/assignment-page.ts';
import { UsageError } from '../../../../lib/terminal/flags.ts';
import { createEmptyFolder } from '../../database/folders.ts';
import { needsSymlinks } from '../../../capabilities.ts';

/** Bytes that are not UTF-8. */
const png = Buffer.from([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0xff]);

/** Returns a chapter's folder, with this text as README.md, among pictures and private files. */
function createChapter(t, text) {
  const folder = join(createEmptyFolder(t), '21-x');
  const pictures = ['a.png', 'b.SVG', 'img/two copies.png', 'img/100%.png', 'é&.png', '../out.png'];
  const files = {
    ...Object.fromEntries(pictures.map((path) => [path, png])),
    'README.md': text,
    'text/task.md': '![](../a.png)',
    'x.ts': 'SECRET',
    'course.ts': 'SECRET',
    'notes.md': 'SECRET ![](a.png)',
    '../outside.md': 'SECRET',
  };
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  mkdirSync(join(folder, 'folder.png'));
  return folder;
}

function findRefusal(folder, page) {
  try {
    readAssignmentPage(folder, page);
    return 'accepted';
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
}

test('a picture comes along, however the page links to it', (t) => {
  const cases = [
    ['![x](./a.png "title")', 'a.png'],
    ['[the picture](b.SVG#top)', 'b.SVG'],
    ['[![x](a.png?raw=1)](https://example.org)', 'a.png'],
    ['![x](<img/two copies.png>)', 'img/two copies.png'],
    ['![x](img/two%20copies.png)', 'img/two copies.png'],
    ['![x](img/100%.png)', 'img/100%.png'],
    ['![x](é&.png)', 'é&.png'],
    ['| a |\n|---|\n| ![x](a.png) |', 'a.png'],
    ['\uFEFF[fig]: a.png\r\n\r\n![x][fig]\r\n', 'a.png'],
    ['See <IMG alt="a > b, src=x.ts" data-src="b.SVG" SRC=a.png>.', 'a.png'],
    ["<p>\n<img\n  src='é&amp;.png'/>\n</p>", 'é&.png'],
    ['<picture><source srcset="a.png 1x, a.png 2x"></picture>', 'a.png'],
  ];

  for (const [text, picture] of cases) {
    const { files } = readAssignmentPage(createChapter(t, text), 'README.md');

    t.deepEqual([...files.keys()], ['README.md', picture], text);
    t.deepEqual(files.get(picture), png);
  }
  t.end();
});

test("a link starts at the page's own folder", (t) => {
  const { files } = readAssignmentPage(createChapter(t, ''), './text/task.md');

  t.deepEqual([...files.keys()], ['text/task.md', 'a.png']);
  t.end();
});

test('a link to any other file leaves it private, and code, comments, and URLs link to none', (t) => {
  const text = [
    '[1](x.ts) [2](course.ts) [3](notes.md) <a href="../out.png">4</a> [5](#task) [6](README.md#a)',
    '![](https://example.org/a.png) ![](//example.org/a.png) `![](a.png)`',
    '```\n<img src="a.png">\n```',
    '<!-- ![](a.png) <img src="a.png"> -->',
  ].join('\n\n');

  const { files, otherLinks } = readAssignmentPage(createChapter(t, text), 'README.md');

  t.deepEqual([...files], [['README.md', text]]);
  t.deepEqual(otherLinks, ['x.ts', 'course.ts', 'notes.md', '../out.png']);
  t.end();
});

test('a picture that is missing, private, or elsewhere is refused with the reason', (t) => {
  const cases = [
    ['gone.png', 'does not exist'],
    ['a.png/b.png', 'does not exist'],
    ['a%00.png', 'does not exist'],
    ['x.ts', 'is not a picture'],
    ['x.ts#.png', 'is not a picture'],
    ['folder.png', 'is not a file'],
    ['../out.png', "is outside the chapter's folder"],
    ['img/%2E%2E/%2E%2E%2Fout.png', "is outside the chapter's folder"],
    ['/a.png', "is outside the chapter's folder"],
  ];

  for (const [url, reason] of cases) {
    const message = findRefusal(createChapter(t, `![](${url})`), 'README.md');

    t.ok(message.includes(`, which ${reason}, so no handout was made.`), message);
  }
  t.end();
});

test('the page itself must be a Markdown file that really is in the folder', (t) => {
  const folder = createChapter(t, '');

  t.match(findRefusal(folder, 'gone.md'), /gone\.md does not exist/);
  t.match(findRefusal(folder, 'x.ts'), /x\.ts is not a `\.md` file/);
  t.match(findRefusal(folder, '../outside.md'), /outside\.md is outside the chapter's folder/);
  t.end();
});

test('a page or a picture behind a symbolic link is refused', needsSymlinks, (t) => {
  const folder = createChapter(t, '![](link.png)');
  writeFileSync(join(folder, 'other.md'), '![](up/out.png)');
  symlinkSync('x.ts', join(folder, 'link.png'));
  symlinkSync('notes.md', join(folder, 'link.md'));
  symlinkSync('..', join(folder, 'up'));

  t.match(findRefusal(folder, 'README.md'), /link\.png, which is reached through a symbolic link/);
  t.match(findRefusal(folder, 'other.md'), /out\.png, which is reached through a symbolic link/);
  t.match(findRefusal(folder, 'link.md'), /link\.md is reached through a symbolic link/);
  t.end();
});
