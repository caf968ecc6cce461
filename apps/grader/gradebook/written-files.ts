// Writes and deletes files in a folder of results without destroying a teacher's edits. A hidden
// list in the folder has a hash of each file that the grader wrote. A file whose hash is not on the
// list was edited or added by someone else, so it is never deleted or overwritten. If it is in the
// way, it is "kept": renamed, as in `summary-previous-1.csv`.

import { createHash } from 'node:crypto';
import {
  appendFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
} from 'node:fs';
import { dirname, join, parse, relative, sep } from 'node:path';
import { writeAtomically } from '../../../lib/trace/files.ts';

export class WrittenFiles {
  /**
   * False if the folder had no list: it is new, from an earlier release, or a copy without the
   * hidden files.
   */
  readonly hadList: boolean;
  readonly #folder;
  readonly #listFile;
  /** Logs which files were kept. It outlasts an interruption, so that the teacher is still told. */
  readonly #keptLogFile;
  readonly #hashes;

  /** Writes nothing. */
  constructor(folder: string) {
    this.#folder = folder;
    this.#listFile = join(folder, '.written');
    this.#keptLogFile = join(folder, '.kept');
    this.hadList = existsSync(this.#listFile);
    this.#hashes = new Set(this.hadList ? readFileSync(this.#listFile, 'utf8').split(/\s+/) : []);
  }

  /** Records that the file at this path is the grader's, as long as it has this content. */
  claim(file: string, content: string | Buffer): void {
    const hash = this.#computeHash(file, content);
    if (!this.#hashes.has(hash)) appendFileSync(this.#listFile, `${hash}\n`);
    this.#hashes.add(hash);
  }

  write(file: string, content: string | Buffer): void {
    // The list comes first, so that we still know the file after an interruption.
    this.claim(file, content);
    this.keepIfEdited(file);
    mkdirSync(dirname(file), { recursive: true });
    writeAtomically(file, content);
  }

  keepIfEdited(file: string): void {
    if (existsSync(file) && !this.#isUnedited(file)) {
      const newPath = moveAside(file);
      appendFileSync(this.#keptLogFile, `  ${file} is now ${newPath}\n`);
    }
  }

  /** Returns a line for each file that was kept since the last call, and clears the log. */
  takeKeptLines(): string {
    const lines = existsSync(this.#keptLogFile) ? readFileSync(this.#keptLogFile, 'utf8') : '';
    rmSync(this.#keptLogFile, { force: true });
    return lines;
  }

  /**
   * Deletes the grader's unedited files at or below this path, and each folder that this empties.
   */
  remove(path: string): void {
    if (this.#isUnedited(path)) return rmSync(path);

    const entries = listFolderEntries(path);
    for (const entry of entries) this.remove(entry);

    const wasEmptied = entries.length > 0 && listFolderEntries(path).length === 0;
    if (wasEmptied) rmdirSync(path);
  }

  #isUnedited(file: string): boolean {
    return isFile(file) && this.#hashes.has(this.#computeHash(file, readFileSync(file)));
  }

  /**
   * The hash covers the file's name, because a copy under another name is the teacher's. The name
   * is put in lowercase, because some disks ignore case.
   */
  #computeHash(file: string, content: string | Buffer): string {
    const name = relative(this.#folder, file).replaceAll(sep, '/').toLowerCase();
    return createHash('sha256').update(`${name}\0`).update(content).digest('hex');
  }
}

/**
 * Renames `summary.csv` to the next `summary-previous-N.csv`, and returns that path. The files are
 * numbered so that a teacher's second mistake in a row can't overwrite the last good file.
 */
export function moveAside(file: string): string {
  const { dir, name, ext } = parse(file);
  const prefix = `${name}-previous-`;

  let highestNumber = 0;
  for (const sibling of readdirSync(dir || '.')) {
    if (!sibling.toLowerCase().startsWith(prefix.toLowerCase())) continue;

    // This finds the 12 in `summary-previous-12.csv`.
    const digits = /^(\d{1,9})\./.exec(sibling.slice(prefix.length))?.[1];
    if (digits !== undefined) highestNumber = Math.max(highestNumber, Number(digits));
  }

  const newPath = join(dir, `${prefix}${highestNumber + 1}${ext}`);
  renameSync(file, newPath);
  return newPath;
}

const isFile = (path: string) => existsSync(path) && lstatSync(path).isFile();

/** Lists the paths in a folder. For anything else the list is empty, so no link is followed. */
export const listFolderEntries = (path: string): string[] =>
  existsSync(path) && lstatSync(path).isDirectory()
    ? readdirSync(path).map((name) => join(path, name))
    : [];

export const listRegularFilesBelow = (path: string): string[] =>
  listFolderEntries(path).flatMap((each) => (isFile(each) ? each : listRegularFilesBelow(each)));
