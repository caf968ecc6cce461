// A checkout's "fingerprint" is a hash that changes whenever a build of its website or its package
// could give another result. The package's list of files isn't enough for that, because the website
// is built from sources that aren't published, and copies any file that a page links to. So the
// fingerprint covers the whole checkout, except for what is known not to matter.

import { hash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { readManifest, vendorFolder } from './manifest.ts';

/** Git's data, the dependencies, and what our commands write. The package gets a new dist/. */
const skippedFolders = [
  '.git',
  'node_modules',
  'dist',
  'data',
  'found',
  'graded',
  'raft-stress',
  'site',
];

/** npm rewrites this list of the installed versions whenever it changes node_modules. */
const installedVersionsFile = 'node_modules/.package-lock.json';

export function computeCheckoutFingerprint(checkout: string): string {
  const lines = [process.version];
  const visitedFolders = new Set([realpathSync.native(checkout)]);

  function visit(path: string): void {
    const fullPath = join(checkout, path);
    // An editor may leave a link that leads nowhere, as Emacs does with `.#log.ts`.
    if (!existsSync(fullPath)) return;

    const stats = statSync(fullPath);
    const realPath = realpathSync.native(fullPath);
    if (stats.isFile()) {
      // The time gives away an edit that was made and undone during a build.
      const contents = hash('sha256', readFileSync(fullPath));
      // The real path tells a file from a link to one, which npm doesn't pack.
      lines.push(JSON.stringify([path, realPath, stats.mode, stats.mtimeMs, contents]));
    }
    if (!stats.isDirectory()) return;

    // Links may lead to one folder twice, or in a circle.
    lines.push(JSON.stringify([path, realPath]));
    if (visitedFolders.has(realPath)) return;

    visitedFolders.add(realPath);
    for (const name of readdirSync(fullPath).sort()) visit(join(path, name));
  }

  const projects = listProjectsIn(checkout);
  for (const name of readdirSync(checkout).sort()) {
    if (!skippedFolders.includes(name) && !projects.includes(name)) visit(name);
  }
  visit(installedVersionsFile);
  return hash('sha256', lines.join('\n'));
}

/**
 * Lists the folders at the top of a checkout that `init` has made, as with `init my-raft`. One of
 * the checkout's own folders never counts, even if somebody has run `init` on it.
 */
function listProjectsIn(checkout: string): string[] {
  const { files = [] } = readManifest(checkout);
  // `apps/api` is in the folder `apps`.
  const ownFolders = ['test', 'tools', ...files.map((path) => path.split('/')[0])];
  return readdirSync(checkout).filter(
    (name) => !ownFolders.includes(name) && existsSync(join(checkout, name, vendorFolder)),
  );
}
