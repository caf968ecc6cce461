// This folder finds a student's work among whatever was handed in. Read its files in this order:
//
// 1. items.ts shows files on disk and in archives (zip.ts, tar.ts) as one tree of "items".
// 2. class-download.ts splits a class into students, with platforms.ts, canvas.ts, and origin.ts.
// 3. contents.ts lists the files of one student, and sources.ts reads them.
// 4. choose-exercise.ts and choose-program.ts find the candidates, and choose-file.ts chooses.
//    declared-chapter.ts tells which chapter a file is for, if its path does not.
// 5. imports.ts and go-companion-files.ts add the files that it needs.
// 6. project.ts and classmates.ts notice a project given as a class, and the reverse.
//
// This file defines the items. A folder is listed, and a file is read, only on request.

import { lstatSync, readdirSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';

export interface IntakeFile {
  readonly kind: 'file';
  readonly name: string;
  readonly bytes: number;
  /**
   * The ID that Canvas, a course platform, gave the upload that this file is, or is in. A later
   * upload has a higher ID. It is 0 or absent if unknown.
   */
  readonly attachment?: number;
  read(): Promise<Buffer>;
}

export interface IntakeFolder {
  readonly kind: 'folder';
  readonly name: string;
  /** Where it is, if it is on disk. */
  readonly path?: string;
  items(): readonly IntakeItem[];
  /** In an archive, the subfolders without any file. They aren't among the `items`. */
  emptyFolders?(): readonly IntakeFolder[];
}

/**
 * Anything but a plain file or folder. A link could lead to somebody else's work, and a pipe
 * could block the grader, so neither is opened.
 */
interface Link {
  readonly kind: 'link';
  readonly name: string;
}

export type IntakeItem = IntakeFile | IntakeFolder | Link;

/** What was handed in can't be graded, through the student's mistake and not the teacher's. */
export class SubmissionRefusedError extends UsageError {}

/** Everything could be read, and none of it is what was asked for. */
export class NoWorkError extends SubmissionRefusedError {}

/**
 * The program was not run, though it may be correct. So it gets no result at all, since any format
 * would show a result as 0 points.
 */
export class NotRunError extends SubmissionRefusedError {}

/**
 * The work may be correct, but its student has to repair the submission. In a class, it gets no
 * grade. A platform shows a student nothing but a result, so it gets one that is "not final".
 */
export class NeedsRepairError extends NotRunError {
  /** What is wrong and what to do, without the claim that there is no grade. */
  readonly advice: string;

  constructor(message: string, advice = message) {
    super(message);
    this.advice = advice;
  }
}

/** It is unclear which file is the work, so any grade might be wrong. */
export class DoubtfulChoiceError extends NeedsRepairError {
  /** What the files earn. A student must not see it. */
  readonly forTeacher: string | undefined;

  constructor(message: string, forTeacher?: string, advice?: string) {
    super(message, advice);
    this.forTeacher = forTeacher;
  }
}

/** The `reason` must be able to follow the word "because". */
export const createDoubt = (reason: string, forTeacher?: string): DoubtfulChoiceError =>
  new DoubtfulChoiceError(`There is no grade, because ${reason}`, forTeacher, reason);

export const createVirtualFolder = (name: string, items: readonly IntakeItem[]): IntakeFolder => ({
  kind: 'folder',
  name,
  items: () => items,
});

/** Opens a path that the user gave. The path may be a link, but links inside it aren't followed. */
export function openIntakeItem(path: string, stat: typeof statSync = statSync): IntakeItem {
  const name = basename(resolve(path));
  const stats = stat(path);
  if (stats.isFile()) return { kind: 'file', name, bytes: stats.size, read: () => readFile(path) };
  if (!stats.isDirectory()) return { kind: 'link', name };

  const items = () =>
    readdirSync(path, { withFileTypes: true })
      .sort(byItemName)
      // A file may vanish while an editor saves.
      .filter(({ name }) => lstatSync(join(path, name), { throwIfNoEntry: false }))
      .map(({ name }) => openIntakeItem(join(path, name), lstatSync));
  return { kind: 'folder', name, path, items };
}

export function byItemName(one: { name: string }, other: { name: string }): number {
  if (one.name === other.name) return 0;
  return one.name < other.name ? -1 : 1;
}

/** Sorts the last upload to Canvas first. */
export const byLatestUpload = (one: IntakeFile, other: IntakeFile): number =>
  (other.attachment ?? 0) - (one.attachment ?? 0);

/** What operating systems and tools leave behind. */
export const isJunkFile = ({ name }: Pick<IntakeItem, 'name'>): boolean =>
  /^(__MACOSX|\._.*|\.DS_Store|\.git|node_modules|Thumbs\.db|desktop\.ini)$/i.test(name);

/** Canvas and browsers mark a copy before the last dot: `a.tar-1.gz`, `a.tar (1).gz`. */
const tarExtensionPattern = /\.(tar|tgz|tar(\.\d+|[^.a-z][^.]*)?\.gz)$/i;

export const isTar = ({ name }: Pick<IntakeItem, 'name'>): boolean =>
  tarExtensionPattern.test(name);

/** Whether an item is a zip or tar file, which we can open. */
export const isSupportedArchive = (item: IntakeItem): boolean =>
  item.kind === 'file' && (/\.zip$/i.test(item.name) || isTar(item));

export const withoutArchiveExtension = (name: string): string =>
  name.replace(/\.zip$/i, '').replace(tarExtensionPattern, '');

/** A file in an archive, or without an `item`, the innermost of its `folders`. */
export interface ArchiveEntry {
  /** The names of the folders around it, the outermost first. */
  readonly folders: readonly string[];
  readonly item?: IntakeItem;
}

/** Splits a path in an archive. It drops `..`, so that no path leads out of its folder. */
export const safePathSegments = (path: string): string[] =>
  path.split('/').filter((part) => !['', '.', '..'].includes(part));

/** Turns an archive's flat list into a tree. All `files` share their first `depth` folders. */
export function buildArchiveFolder(
  name: string,
  files: readonly ArchiveEntry[],
  depth = 0,
): IntakeFolder {
  const split = () => {
    const directItems: IntakeItem[] = [];
    const filesBySubfolder = new Map<string, ArchiveEntry[]>();
    for (const file of files) {
      const subfolder = file.folders[depth];
      if (subfolder === undefined) {
        if (file.item) directItems.push(file.item);
        continue;
      }
      filesBySubfolder.getOrInsert(subfolder, []).push(file);
    }

    const empty: IntakeFolder[] = [];
    for (const [subfolder, entries] of filesBySubfolder) {
      const list = entries.some(({ item }) => item) ? directItems : empty;
      list.push(buildArchiveFolder(subfolder, entries, depth + 1));
    }
    return { items: directItems.sort(byItemName), empty };
  };
  return { kind: 'folder', name, items: () => split().items, emptyFolders: () => split().empty };
}
