// Links that reach our pages from outside must lead to an existing page and anchor: those that the
// commands print, and those that people have to the walkthroughs (a page for each recorded run)
// of an earlier release.

import test from 'tape';
import { resolveNotebookPage } from '../apps/cli/notebook.ts';
import { createMarkdownParser } from '../apps/website/html/markdown.ts';
import { listProjectFilesIn } from '../apps/generate/walkthroughs/files.ts';
import { readPackageFile } from '../lib/files/root.ts';
import { filesOf } from './released/files.ts';
import { longTest } from './tiers.ts';

/** Lists the anchors that the page lacks once this Markdown is rendered. */
function listMissingAnchors(markdown, anchors) {
  const html = createMarkdownParser().render(markdown);
  return anchors.filter((anchor) => !html.includes(` id="${anchor}"`));
}

/** Lists the pages that the messages in our source name, each perhaps with an anchor. */
function listPagesInMessages() {
  // Such as: npx raft-notebook notebook 'stress-reference#other-names'
  // The word "in" after the command is not the name of a page.
  const pageInMessage = /(?:npx raft-notebook notebook '?|pageCommand\(')(?!in )([a-z][\w/#-]+)/g;
  return ['apps', 'lib']
    .flatMap(listProjectFilesIn)
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => [...readPackageFile(file).matchAll(pageInMessage)])
    .map(([, name]) => name);
}

test('each page and heading that a message names exists', (t) => {
  const names = listPagesInMessages();

  t.ok(names.length > 5, 'the search still finds the messages');
  for (const name of new Set(names)) {
    const [page, ...anchors] = resolveNotebookPage(name)?.split('#') ?? [];
    const sourceFile = page?.replace('index.html', 'README.md').replace(/html$/, 'md');

    // This is undefined if the page itself is unknown.
    const missing = sourceFile && listMissingAnchors(readPackageFile(sourceFile), anchors);
    t.deepEqual(missing, [], name);
  }
  t.end();
});

longTest('each anchor that a walkthrough had in commit 957ba086 still exists', (t) => {
  const anchorsByPage = filesOf('957ba086').storedJson('walkthrough-anchors.json.gz');
  const pages = Object.entries(anchorsByPage);

  const lostLinks = pages.flatMap(([file, anchors]) => {
    // Render only the headings and the explicit anchors, because whole pages would take seconds.
    const linesWithAnchors = readPackageFile(file).match(/^(#|<a id=).*/gm);
    const missing = listMissingAnchors(linesWithAnchors.join('\n'), anchors);
    return missing.map((anchor) => `${file}#${anchor}`);
  });

  t.ok(pages.length > 150, 'the stored list has its pages');
  t.deepEqual(lostLinks, []);
  t.end();
});
