// The HTML files of the built website: every link leads somewhere, all Markdown has become HTML,
// and a reader is told where to do the exercises and how to get the code.

import { readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import test from 'tape';
import {
  listFilesRecursively,
  listMarkdownPages,
} from '../../../../apps/generate/walkthroughs/files.ts';
import { offersAfter } from '../../../../chapters/teaching/exercises/after-solving.ts';
import { chapterNamed } from '../../../support.ts';
import { builtSite, repository } from '../built.ts';

async function readSite() {
  const folder = await builtSite();
  const files = new Set(listFilesRecursively(folder));
  const htmlByFile = new Map(
    [...files]
      .filter((file) => file.endsWith('.html'))
      .map((file) => [file, readFileSync(join(folder, file), 'utf8')]),
  );
  // For example, chapters/03-voting/index.html
  const lessons = [...htmlByFile].filter(([file]) => /^chapters\/[^/]+\/index/.test(file));
  return { folder, files, htmlByFile, lessons };
}

let cachedSite;
const getSite = () => (cachedSite ??= readSite());

/** A browser shows or uses these files, and offers to save all others. */
const shownByBrowser = /\.(html|svg|png|css|js)$/;

const idsIn = (html) => new Set([...html.matchAll(/\bid="([^"]+)"/g)].map(([, id]) => id));

/** The values of all `href` and `src` attributes, except those with a scheme such as `https:`. */
const localAddressesIn = (html) =>
  [...html.matchAll(/\b(?:href|src)="([^"]+)"/g)]
    .map(([, address]) => address)
    .filter((address) => !/^[a-z]+:/.test(address));

/** The lines of prose that still have `**bold**`, `~~deleted~~`, a `[link](…)`, or a `| table`. */
function listLeftoverMarkdown(html) {
  const withoutCode = html.replace(/<(code|pre|svg|script)\b.*?<\/\1>/gs, '');
  const lines = withoutCode.replace(/<[^>]+>/g, '\n').split('\n');
  return lines.filter((line) => /\*\*|~~|\]\(|^\|/.test(line));
}

test('the site has at least as many HTML pages as there are Markdown pages', async (t) => {
  const { htmlByFile } = await getSite();

  t.ok(htmlByFile.size >= listMarkdownPages().length);
});

test("the front page's main button leads to the tour", async (t) => {
  const { htmlByFile } = await getSite();

  t.match(htmlByFile.get('index.html'), /action main" href="tour.html/);
});

test('the sidebar and the page on upgrading link to the changelog', async (t) => {
  const { htmlByFile } = await getSite();

  t.match(htmlByFile.get('CHANGELOG.html'), /<h1[^>]*>Changelog/);
  t.ok(htmlByFile.get('about.html').includes('<li><a href="CHANGELOG.html">Changelog</a></li>'));
  t.ok(htmlByFile.get('docs/upgrade.html').includes('href="../CHANGELOG.html">the changelog'));
});

test('no page has a broken link, a missing anchor, or leftover Markdown', async (t) => {
  const { files, htmlByFile } = await getSite();
  const idsByFile = new Map([...htmlByFile].map(([file, html]) => [file, idsIn(html)]));
  const isBroken = (address, fromFile) => {
    const withoutQuery = address.replace(/\?[^#]*/, '');
    const [path, anchor] = withoutQuery.split('#');
    const target = path === '' ? fromFile : posix.join(posix.dirname(fromFile), path);
    if (!files.has(target) || !shownByBrowser.test(target)) return true;
    return anchor !== undefined && !idsByFile.get(target)?.has(anchor);
  };

  for (const [file, html] of htmlByFile) {
    const brokenLinks = localAddressesIn(html).filter((address) => isBroken(address, file));

    t.equal([...brokenLinks, ...listLeftoverMarkdown(html)].join('\n'), '', file);
  }
});

test('each page and anchor that is offered to a student who has solved chapter 8 exists', async (t) => {
  const { htmlByFile } = await getSite();

  for (const { page } of offersAfter(chapterNamed('08-persistence'), false)) {
    const [file, anchor] = page.split('#');

    t.ok(htmlByFile.has(file), file);
    if (anchor) t.ok(idsIn(htmlByFile.get(file)).has(anchor), anchor);
  }
});

test('the script for reading offline lists every other file of the site', async (t) => {
  const { folder, files } = await getSite();
  const script = readFileSync(join(folder, 'offline.js'), 'utf8');
  // The list is made of strings such as "chapters/03-voting/index.html".
  const strings = new Set(script.split('"'));

  const unlisted = [...files.difference(strings)];

  const isFile = (path) => statSync(join(folder, path)).isFile();
  t.deepEqual(unlisted.filter(isFile), ['offline.js']);
});

test('no lesson sends its reader to a terminal for the exercise', async (t) => {
  const { lessons } = await getSite();
  const exerciseCommand = /raft-notebook (watch|hint) \d/;

  const withCommand = lessons.filter(([, html]) => exerciseCommand.test(html));

  t.deepEqual(withCommand, []);
});

test('exactly the lessons with an exercise link to it right below their title', async (t) => {
  const { files, lessons } = await getSite();
  // </h1>\n<p …><a class="to-exercise" …
  const linkBelowTitle = /<\/h1>\n<p[^>]*><a class="to-exercise"/;

  const withLink = lessons.filter(([, html]) => linkBelowTitle.test(html)).map(([file]) => file);
  const withExercise = lessons
    .map(([file]) => file)
    .filter((file) => files.has(file.replace('index', 'exercise.ts')));

  t.deepEqual(withLink, withExercise);
});

test('every page with an npm or npx command says how to get the code', async (t) => {
  const { htmlByFile } = await getSite();

  const unexplained = [...htmlByFile]
    .filter(([, html]) => />np[mx] /.test(html) && !html.includes(`git clone ${repository}`))
    .map(([file]) => file);

  t.deepEqual(unexplained, []);
});

test('a marker comment that a page quotes as code is shown, and not acted on', async (t) => {
  const { htmlByFile } = await getSite();

  const withoutTags = htmlByFile.get('CONTRIBUTING.html').replace(/<[^>]+>/g, '');

  t.ok(withoutTags.includes('&lt;!-- terminal --&gt;'));
});
