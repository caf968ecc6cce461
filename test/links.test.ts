// A link that a command prints must lead to an existing page and anchor.

import test from 'tape';
import { resolveNotebookPage } from '../apps/cli/notebook.ts';
import { createMarkdownParser } from '../apps/website/html/markdown.ts';
import { listProjectFilesIn } from '../apps/generate/walkthroughs/files.ts';
import { readPackageFile } from '../lib/files/root.ts';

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
