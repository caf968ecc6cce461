// Finds the Python and Go files of a program that runs in its own folder on disk.

import { readdirSync, readFileSync } from 'node:fs';
import type { Dirent } from 'node:fs';
import { join, relative } from 'node:path';
import { readSavedTextOrEmpty } from '../../../lib/files/read-text.ts';
import { decodeSubmittedText } from '../intake/sources.ts';

const isSource = ({ name }: Dirent) => /\.(py|go)$/.test(name);

/**
 * Lists the folders with Python or Go files, from this folder down. It enters a subfolder only if
 * this folder's code, or that of the folders above it (`codeAbove`), mentions the subfolder's name
 * and so may import it. That keeps the search out of a large virtual environment.
 */
export function listProgramFolders(folder: string, codeAbove = ''): string[] {
  const entries = readEntries(folder);
  const sources = entries.filter(isSource);
  const texts = sources.map(({ name }) => readSavedTextOrEmpty(join(folder, name)));
  const code = codeAbove + texts.join('\n');

  // Each check of `watch` writes a debug.py into `graded`, which must not count as a save.
  const subfolders = entries
    .filter((entry) => entry.isDirectory() && entry.name !== 'graded' && code.includes(entry.name))
    .flatMap(({ name }) => listProgramFolders(join(folder, name), code));
  return sources.length > 0 ? [folder, ...subfolders] : subfolders;
}

/**
 * Throws NotRunError if a source file can't be decoded. Python and Go would report a syntax error
 * instead, which costs all points.
 */
export function assertSourcesDecodable(programFolder: string): void {
  for (const folder of listProgramFolders(programFolder)) {
    const sources = readEntries(folder).filter((entry) => entry.isFile() && isSource(entry));
    for (const { name } of sources) {
      const path = join(folder, name);
      decodeSubmittedText(readBytes(path), relative(programFolder, path));
    }
  }
}

/** A folder that can't be read counts as empty. */
function readEntries(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}

/** A file that can't be read counts as empty: an editor may remove it briefly while it saves. */
function readBytes(path: string): Uint8Array {
  try {
    return readFileSync(path);
  } catch {
    return new Uint8Array();
  }
}
