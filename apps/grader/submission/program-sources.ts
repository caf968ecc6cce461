// Finds the Python and Go files of a program that runs in its own folder on disk.

import { readdirSync, readFileSync, rmSync } from 'node:fs';
import type { Dirent } from 'node:fs';
import { join, parse, relative } from 'node:path';
import { readSavedTextOrEmpty } from '../../../lib/files/read-text.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { NeedsRepairError } from '../intake/items.ts';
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
 * Python trusts its compiled copy of a module while the source has the same size and was modified
 * in the same second. So it would miss a quick second save that changes `<` to `>`.
 */
export function removePythonCaches(programFolder: string): void {
  for (const folder of listProgramFolders(programFolder)) {
    const cache = join(folder, '__pycache__');
    const compiledModules = readEntries(cache).filter(({ name }) => name.endsWith('.pyc'));
    try {
      for (const { name } of compiledModules) rmSync(join(cache, name), { force: true });
    } catch {
      // The folder may be read-only.
    }
  }
}

/** Whether the bytes begin with the byte order mark of UTF-16. */
export const isUtf16 = ([first, second]: Uint8Array): boolean =>
  (first === 0xff && second === 0xfe) || (first === 0xfe && second === 0xff);

/** Code can import `a/log.py` only if it has the word `log`. Python itself loads `__init__.py`. */
export function mayImportPythonFile(code: string, path: string): boolean {
  const { name } = parse(path);
  return name.startsWith('__') || code.split(/[^\p{L}\p{N}_]+/u).includes(name);
}

/**
 * Throws NeedsRepairError if the program that `command` starts may need a source file in UTF-16.
 * Python and Go would report a syntax error instead, which costs all points. We can't convert the
 * file, because the program runs in the user's own folder.
 */
export function assertSourcesDecodable(programFolder: string, command: string): void {
  const paths = listProgramFolders(programFolder).flatMap((folder) =>
    readEntries(folder)
      .filter((entry) => entry.isFile() && isSource(entry))
      .map(({ name }) => join(folder, name)),
  );
  const code = paths.map((path) => readSavedTextOrEmpty(path)).join('\n');
  const startsPython = /\.py\b/.test(command);

  for (const path of paths) {
    const isImported = path.endsWith('.py') && mayImportPythonFile(code, path);
    if (startsPython && !isImported && !command.includes(parse(path).base)) continue;

    const name = relative(programFolder, path);
    const bytes = readBytes(path);
    decodeSubmittedText(bytes, name);
    if (isUtf16(bytes)) {
      throw new NeedsRepairError(
        `The file ${sanitizeLine(name)} is in UTF-16, which Python and Go cannot read, so the program was not run. Save the file as UTF-8.`,
      );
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
