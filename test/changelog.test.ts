// The changelog is in the package, `notebook` opens it, and it has a section for each release.

import test from 'tape';
import { resolveNotebookPage } from '../apps/cli/notebook.ts';
import { readPackageFile } from '../lib/files/root.ts';

const { version, files } = JSON.parse(readPackageFile('package.json'));

test('the changelog is among the files of the package', (t) => {
  t.ok(files.includes('CHANGELOG.md'));
  t.end();
});

test("`notebook` finds the changelog by its name or its file's name", (t) => {
  t.equal(resolveNotebookPage('changelog'), 'CHANGELOG.html');
  t.equal(resolveNotebookPage('CHANGELOG.md#0140'), 'CHANGELOG.html#0140');
  t.end();
});

test("the changelog lists the releases newest first, beginning with the package's", (t) => {
  // "## 0.14.0", but not "## 0.15.0 (unreleased)"
  const headings = readPackageFile('CHANGELOG.md').matchAll(/^## ([\d.]+)$/gm);
  const releases = [...headings].map(([, release]) => release);

  const newestFirst = releases.toSorted((a, b) => b.localeCompare(a, 'en', { numeric: true }));

  t.equal(releases[0], version);
  t.deepEqual(releases, newestFirst);
  t.end();
});
