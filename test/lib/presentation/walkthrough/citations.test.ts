// A page that cites "§5.2" or "Fig. 2 Followers 2" links to an explanation of that notation.

import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import test from 'tape';
import { listMarkdownPages } from '../../../../apps/generate/walkthroughs/files.ts';
import { createMarkdownParser } from '../../../../apps/website/html/markdown.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import {
  citationsFile,
  extractCitationsSection,
} from '../../../../lib/presentation/walkthrough/citations.ts';
import { writeWalkthroughPage } from '../../../../lib/presentation/walkthrough/write.ts';
import { createEmptyFolder } from '../../../apps/database/folders.ts';
import { runNamed } from '../../../support.ts';

test('every generated walkthrough and page of rules links to the explanation', (t) => {
  const pages = listMarkdownPages().filter((file) => file.startsWith('traces/'));
  const citing = pages.filter(
    (file) => /(protocol|what-breaks)\.md$/.test(file) || isWalkthrough(file),
  );

  const withoutLink = citing.filter((file) => {
    const url = posix.relative(posix.dirname(file), citationsFile);
    return !readPackageFile(file).includes(`](${url}#citations)`);
  });

  t.ok(citing.includes('traces/etcd/uncapped-heartbeat.md'), 'the walkthroughs are found');
  t.deepEqual(withoutLink, []);
  t.end();
});

const isWalkthrough = (file) => readPackageFile(file).includes('\n## The messages\n');

test('a walkthrough in any folder warns first, and has the explanation, with no link to a file', (t) => {
  const { chapter, trace } = runNamed('02-terms', 'late-heartbeat');
  const file = join(createEmptyFolder(t), 'run.md');

  writeWalkthroughPage(trace, chapter.node, file);

  const html = createMarkdownParser().render(readFileSync(file, 'utf8'));
  const [opening] = html.split('<h2');
  t.match(opening, /may give away an exercise\. <a href="#citations">/);
  t.match(html, /<h2 id="citations">[^]*Fig\. 2 Followers 2[^]*thesis §9\.6/);
  // Every link is like href="#term" or href="https://raft.github.io/raft.pdf".
  t.equal(html.match(/href="(?!#|https:)[^"]*"/g), null);
  t.end();
});

test('the explanation ends at the next section, whatever the line endings', (t) => {
  const text = ['# Page', '## Citations', '', '### Part', 'Text.', '', '## Next', 'More.'];

  for (const lineEnding of ['\n', '\r\n']) {
    const section = extractCitationsSection(text.join(lineEnding));

    t.deepEqual(section, ['## Citations', '', '### Part', 'Text.']);
  }
  t.end();
});
