// Splits the folder or the zip file of a whole class into submissions.

import { existsSync } from 'node:fs';
import { parse, resolve } from 'node:path';
import { sourceExtensionPattern } from '../../../lib/exercise/imports.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { findChapterInPath } from './choose-exercise.ts';
import type { IntakeFolder, IntakeItem } from './items.ts';
import {
  createVirtualFolder,
  isJunkFile,
  isTar,
  isSupportedArchive,
  openIntakeItem,
  withoutArchiveExtension,
} from './items.ts';
import type { UploadOrigin, Student } from './origin.ts';
import { gradescopeMetadataFile, isFromPlatform, createOriginLookup } from './platforms.ts';
import { findProjectWork } from './project.ts';

const maxFilesInClass = 500_000;

/** What one student has handed in. */
export interface StudentUpload {
  /** Safe as the name of a file, and unique in the class. */
  readonly name: string;
  /** The names of its files and folders in the download. */
  readonly originals: readonly string[];
  readonly student: Student | undefined;
  /** The same in every download: the student's ID, or else the original name without its ending. */
  readonly owner: string;
  /** Its files and nobody else's, with the names that the student gave them. */
  readonly folder: IntakeFolder;
  /** Turns the hash of its files into the one from before its program wrote among them. */
  readonly originalHash?: (hash: string) => string;
}

export interface ClassDownload {
  readonly handedIn: readonly StudentUpload[];
  /** What is no submission, each with the reason. */
  readonly leftOut: readonly string[];
  /** If it looks like the inside of one project, the file or folder with the work. */
  readonly projectWork: IntakeItem | undefined;
  /** The submissions that there would be if the download had only these of its `originals`. */
  selectUploads(originals: readonly string[]): Promise<StudentUpload[]>;
  close(): void;
}

/** `out` is the folder for the results, which may be among the submissions. `classmates` are the names in the class's earlier downloads. */
export async function openClassDownload(
  path: string,
  out: string,
  classmates: readonly string[] = [],
): Promise<ClassDownload> {
  const item = existsSync(path) ? openIntakeItem(path) : undefined;
  if (!item || (item.kind !== 'folder' && !isSupportedArchive(item))) {
    throw new UsageError(
      `--all expects a folder or a zip file of submissions; ${path} is neither.`,
    );
  }
  if (item.kind === 'file' && isTar(item)) {
    throw new UsageError(
      `--all expects a folder or a zip file. Unpack ${path}, and name the folder.`,
    );
  }
  const { folder, close } =
    item.kind === 'folder'
      ? { folder: item, close: () => {} }
      : await (await import('./zip.ts')).unzip(path, path, maxFilesInClass);
  const items = await topOf(folder, item.kind === 'folder' ? 0 : 3);
  const { handedIn, leftOut } = await split(items, out, classmates);
  if (handedIn.length === 0) {
    close();
    throw new UsageError(`${path} holds no submissions.`);
  }
  const everybody = [...new Set([...items.map(({ name }) => name), ...classmates])];
  const only = async (originals: readonly string[]) => {
    const wanted = new Set([...originals, gradescopeMetadataFile]);
    const some = items.filter(({ name }) => wanted.has(name));
    return (await split(some, out, everybody)).handedIn;
  };
  return {
    handedIn,
    leftOut,
    projectWork: await findProjectWork(items),
    selectUploads: only,
    close,
  };
}

/** The submissions in a folder, if it were that of a class. */
export async function listStudentUploads(folder: IntakeFolder): Promise<StudentUpload[]> {
  const items = folder.items().filter((item) => !isJunkFile(item));
  return (await split(items, undefined, [])).handedIn;
}

async function split(
  items: readonly IntakeItem[],
  out: string | undefined,
  classmates: readonly string[],
) {
  const originOf = await createOriginLookup(items, classmates);
  const groups = new Map<string, [IntakeItem, UploadOrigin][]>();
  const leftOut: string[] = [];
  for (const each of items) {
    const origin = originOf(each.name);
    const reason = origin.student ? undefined : whyLeftOut(each, out);
    if (reason !== undefined) leftOut.push(`${each.name}: ${reason}`);
    else groups.set(origin.key, [...(groups.get(origin.key) ?? []), [each, origin]]);
  }
  const taken = new Set<string>();
  return { handedIn: [...groups.values()].map((group) => handedInOf(group, taken)), leftOut };
}

/** People zip the folder with the submissions as often as its content, and Gradescope always does. */
async function topOf(folder: IntakeFolder, levels: number): Promise<IntakeItem[]> {
  const itemsOf = (each: IntakeFolder) => each.items().filter((item) => !isJunkFile(item));
  const items = itemsOf(folder);
  const [only] = items;
  if (items.length > 1 || only?.kind !== 'folder' || isFromPlatform(only.name)) return items;
  const inner = itemsOf(only).map(({ name }) => name);
  const isOneStudent = inner.some(
    (name) =>
      /^(exercise\b|chapters$|package\.json$)/i.test(name) ||
      findChapterInPath([name])?.name === name,
  );
  return inner.some(isFromPlatform) ||
    (levels > 0 && !isOneStudent && !(await findProjectWork(itemsOf(only))))
    ? topOf(only, levels - 1)
    : items;
}

function whyLeftOut(item: IntakeItem, out: string | undefined): string | undefined {
  if (item.name === gradescopeMetadataFile) return 'it only says who the students are';
  if (
    item.kind === 'folder' &&
    item.path !== undefined &&
    out !== undefined &&
    resolve(item.path) === resolve(out)
  ) {
    return 'it is the folder for the results';
  }
  if (item.name.startsWith('.')) return 'its name begins with a dot';
  return item.kind === 'file' && /\.(md|csv|xlsx?|json|ya?ml)$/i.test(item.name)
    ? 'it is no source file, and its name names no student'
    : undefined;
}

function handedInOf(
  group: readonly [IntakeItem, UploadOrigin][],
  taken: Set<string>,
): StudentUpload {
  const items = group.map(([item, { studentFileName: ownName = item.name, student }]) => ({
    ...item,
    name: ownName,
    attachment: Number(student?.attachment ?? 0),
  }));
  const [[first, { key, student }] = [createVirtualFolder('', []), { key: '' }]] = group;
  const stem = withoutArchiveExtension(first.name.replace(sourceExtensionPattern, ''));
  // A long name from a platform would be cut before the part that tells students apart.
  const names =
    student && (group.length > 1 || stem.length > maxNameLength) ? [key] : [stem, first.name];
  const name =
    names.map(toSafeFileName).find((each) => !taken.has(each.toLowerCase())) ??
    `${toSafeFileName(stem)}-${taken.size}`;
  taken.add(name.toLowerCase());
  const [only] = items;
  const folder =
    items.length === 1 && only?.kind === 'folder' ? only : createVirtualFolder(first.name, items);
  const bareName = stem === first.name ? parse(stem).name : stem;
  // No name has a slash.
  const owner = student?.id
    ? `${student.platform ?? ''}/${student.id}`
    : first.kind === 'folder'
      ? first.name
      : bareName;
  return { name, originals: group.map(([item]) => item.name), student, owner, folder };
}

const maxNameLength = 60;

/** Only letters with their marks, digits, emoji, spaces and `.-_`, and not too long. */
export const toSafeFileName = (name: string): string =>
  name
    // Cut first, so that half an emoji at the end is replaced, too.
    .slice(0, maxNameLength)
    .replace(/[^\p{L}\p{M}\p{N}\p{Extended_Pictographic} ._-]/gu, '_')
    .replace(/^[-. ]+|^$/, '_');
