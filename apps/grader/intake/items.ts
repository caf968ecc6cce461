// Files and folders that somebody has handed in, whether they are on disk or in a zip file. Nothing is read before it is needed.

import { lstatSync, readdirSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';

export interface IntakeFile {
  readonly kind: 'file';
  readonly name: string;
  readonly bytes: number;
  /** Canvas's ID of the upload that it is, or is in. A later upload has a higher one. */
  readonly attachment?: number;
  read(): Promise<Buffer>;
}

export interface IntakeFolder {
  readonly kind: 'folder';
  readonly name: string;
  /** Where it is, if it is on disk. */
  readonly path?: string;
  items(): readonly IntakeItem[];
}

/** A link could lead to the work of somebody else, and a pipe could block the grader. So neither is ever opened. */
interface Link {
  readonly kind: 'link';
  readonly name: string;
}

export type IntakeItem = IntakeFile | IntakeFolder | Link;

/** What was handed in cannot be graded: a mistake of who handed it in, and not of who grades it. */
export class SubmissionRefusedError extends UsageError {}

/** Everything could be read, and none of it is what was asked for. */
export class NoWorkError extends SubmissionRefusedError {}

export const createVirtualFolder = (name: string, items: readonly IntakeItem[]): IntakeFolder => ({
  kind: 'folder',
  name,
  items: () => items,
});

/** What is at a path that somebody has typed. That may be a link, but links inside it are not followed. */
export function openIntakeItem(path: string, stat: typeof statSync = statSync): IntakeItem {
  const name = basename(resolve(path));
  const about = stat(path);
  if (about.isFile()) return { kind: 'file', name, bytes: about.size, read: () => readFile(path) };
  if (!about.isDirectory()) return { kind: 'link', name };
  const items = () =>
    readdirSync(path, { withFileTypes: true })
      .sort(byItemName)
      // A file may vanish while an editor saves.
      .filter(({ name }) => lstatSync(join(path, name), { throwIfNoEntry: false }))
      .map(({ name }) => openIntakeItem(join(path, name), lstatSync));
  return { kind: 'folder', name, path, items };
}

export const byItemName = (one: { name: string }, other: { name: string }): number =>
  one.name < other.name ? -1 : Number(one.name > other.name);

/** Sorts the last upload to Canvas first. */
export const byLatestUpload = (one: IntakeFile, other: IntakeFile): number =>
  (other.attachment ?? 0) - (one.attachment ?? 0);

/** What operating systems and tools leave behind. */
export const isJunkFile = ({ name }: Pick<IntakeItem, 'name'>): boolean =>
  /^(__MACOSX|\._.*|\.DS_Store|\.git|node_modules|Thumbs\.db|desktop\.ini)$/i.test(name);

/** Canvas and browsers mark a copy before the last dot: `a.tar-1.gz`, `a.tar (1).gz`. */
const tarEnding = /\.(tar|tgz|tar(\.\d+|[^.a-z][^.]*)?\.gz)$/i;

export const isTar = ({ name }: Pick<IntakeItem, 'name'>): boolean => tarEnding.test(name);

/** A zip file, or another archive that can be opened. */
export const isSupportedArchive = (item: IntakeItem): boolean =>
  item.kind === 'file' && (/\.zip$/i.test(item.name) || isTar(item));

export const withoutArchiveExtension = (name: string): string =>
  name.replace(/\.zip$/i, '').replace(tarEnding, '');

/** A file in an archive. */
export interface ArchiveEntry {
  readonly folders: readonly string[];
  readonly item: IntakeItem;
}

/** Without `..`, no path leads out of its folder. */
export const safePathSegments = (path: string): string[] =>
  path.split('/').filter((part) => !['', '.', '..'].includes(part));

export function buildArchiveFolder(
  name: string,
  files: readonly ArchiveEntry[],
  depth = 0,
): IntakeFolder {
  const items = () => {
    const here: IntakeItem[] = [];
    const below = new Map<string, ArchiveEntry[]>();
    for (const file of files) {
      const folder = file.folders[depth];
      if (folder === undefined) here.push(file.item);
      else if (!below.get(folder)?.push(file)) below.set(folder, [file]);
    }
    const folders = [...below].map(([each, those]) => buildArchiveFolder(each, those, depth + 1));
    return [...here, ...folders].sort(byItemName);
  };
  return { kind: 'folder', name, items };
}
