// Links from outside our pages land: those that our messages print, and those to the walkthroughs of a release.

import test from 'tape';
import { resolveNotebookPage } from '../apps/cli/notebook.ts';
import { createMarkdownParser } from '../apps/website/html/markdown.ts';
import { listProjectFilesIn } from '../apps/website/markdown/files.ts';
import { readPackageFile } from '../lib/root.ts';
import { filesOf } from './released/files.ts';
import { longTest } from './tiers.ts';

function missingIn(file, anchors, text = readPackageFile(file)) {
  const html = createMarkdownParser().render(text);
  return anchors.filter((anchor) => !html.includes(` id="${anchor}"`));
}

test('each page and heading that a message names exists', (t) => {
  const printed = /(?:npx raft-notebook notebook '?|pageCommand\(')(?!in )([a-z][\w/#-]+)/g;
  const names = ['apps', 'lib']
    .flatMap(listProjectFilesIn)
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => [...readPackageFile(file).matchAll(printed)].map(([, name]) => name));
  t.ok(names.length > 5);
  for (const name of new Set(names)) {
    const [page, ...anchors] = resolveNotebookPage(name)?.split('#') ?? [];
    const file = page?.replace('index.html', 'README.md').replace(/html$/, 'md');
    t.deepEqual(file && missingIn(file, anchors), [], name);
  }
  t.end();
});

longTest('a link to any scene of a released walkthrough still lands', (t) => {
  const pages = Object.entries(filesOf('957ba086').storedJson('walkthrough-anchors.json.gz'));
  t.ok(pages.length > 150);
  // Parsing the steps in the folds would take seconds.
  const lost = pages.flatMap(([file, anchors]) =>
    missingIn(
      file,
      anchors,
      readPackageFile(file)
        .match(/^(#|<a id=).*/gm)
        .join('\n'),
    ).map((each) => `${file}#${each}`),
  );
  t.deepEqual(lost, []);
  t.end();
});
