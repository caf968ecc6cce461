// Writes and deletes the files in a folder of results. It lists a hash of each one that it writes, and destroys no other.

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
  /** False for the folder of an earlier release, and for a copy without the hidden files. */
  readonly hadList: boolean;
  readonly #folder;
  readonly #listFile;
  /** Says which files were moved aside. It outlasts an interruption, so that the teacher is still told. */
  readonly #keptFile;
  readonly #hashes;

  /** Writes nothing. */
  constructor(folder: string) {
    this.#folder = folder;
    this.#listFile = join(folder, '.written');
    this.#keptFile = join(folder, '.kept');
    this.hadList = existsSync(this.#listFile);
    this.#hashes = new Set(this.hadList ? readFileSync(this.#listFile, 'utf8').split(/\s+/) : []);
  }

  /** Puts a file with this content on the list. */
  claim(file: string, content: string | Buffer): void {
    const hash = this.#hashOf(file, content);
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
    if (existsSync(file) && !this.#isOurs(file)) {
      appendFileSync(this.#keptFile, `  ${file} is now ${moveAside(file)}\n`);
    }
  }

  /** A line for each file that was kept since the last call. */
  takeKeptLines(): string {
    const lines = existsSync(this.#keptFile) ? readFileSync(this.#keptFile, 'utf8') : '';
    rmSync(this.#keptFile, { force: true });
    return lines;
  }

  /** Deletes our files at or below this path, and each folder that this empties. */
  remove(path: string): void {
    if (this.#isOurs(path)) return rmSync(path);
    const inside = listFolderEntries(path);
    for (const each of inside) this.remove(each);
    if (inside.length > 0 && listFolderEntries(path).length === 0) rmdirSync(path);
  }

  #isOurs(file: string): boolean {
    return isFile(file) && this.#hashes.has(this.#hashOf(file, readFileSync(file)));
  }

  /** It covers the name, because a copy of our file is the teacher's. Some disks ignore the case of a name. */
  #hashOf(file: string, content: string | Buffer): string {
    const name = relative(this.#folder, file).replaceAll(sep, '/').toLowerCase();
    return createHash('sha256').update(`${name}\0`).update(content).digest('hex');
  }
}

/** Renames `summary.csv` to the next `summary-previous-N.csv`, and returns that path. One slip after another must not overwrite the last good file. */
export function moveAside(file: string): string {
  const { dir, name, ext } = parse(file);
  const start = `${name}-previous-`;
  const numbers = readdirSync(dir || '.')
    .filter((each) => each.toLowerCase().startsWith(start.toLowerCase()))
    .map((each) => Number(/^(\d{1,9})\./.exec(each.slice(start.length))?.[1] ?? 0));
  const kept = join(dir, `${start}${Math.max(0, ...numbers) + 1}${ext}`);
  renameSync(file, kept);
  return kept;
}

const isFile = (path: string) => existsSync(path) && lstatSync(path).isFile();

/** Empty for anything but a folder, so no link is followed. */
export const listFolderEntries = (path: string): string[] =>
  existsSync(path) && lstatSync(path).isDirectory()
    ? readdirSync(path).map((name) => join(path, name))
    : [];

export const listRegularFilesBelow = (path: string): string[] =>
  listFolderEntries(path).flatMap((each) => (isFile(each) ? each : listRegularFilesBelow(each)));
