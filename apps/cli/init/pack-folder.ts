// Makes an npm tarball of a folder that has exactly the package's files, such as an installed copy.
// `npm pack` is slower, because it matches each file against each entry of `files`.

import { readdirSync, readFileSync, renameSync, statSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import { createSync, WriteEntry } from 'tar';

export function packFolder(folder: string, tarball: string): void {
  // Similar files compress better next to each other, and some teaching platforms limit the size of
  // a course's folder.
  const sortKey = (path: string) => `${extname(path)} ${basename(path)}`;
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => !path.startsWith('node_modules'))
    .filter((path) => statSync(join(folder, path)).isFile())
    .sort((a, b) => sortKey(a).localeCompare(sortKey(b), 'en'));

  // pnpm makes identical files hard links to each other, and npm skips the links in a tarball. So
  // tar gets the content of each file, and not its path.
  const entries = files.map((path) => {
    const file = join(folder, path);
    return new WriteEntry({ path, mode: statSync(file).mode }, readFileSync(file));
  });

  // With a fixed date, the tarball doesn't depend on when the package was installed.
  const mtime = new Date(1e12);
  const format = { prefix: 'package', gzip: { level: 9 }, portable: true, mtime };
  const partialFile = `${tarball}.part`;
  createSync({ ...format, file: partialFile }, entries);
  renameSync(partialFile, tarball);
}
