// Splits the download of a whole class, a folder or a zip file, into one upload for each student.
// Each file or folder at the top is a student's, and a course platform may give one student
// several. platforms.ts reads from their names which of them belong together.

import { existsSync } from 'node:fs';
import { parse, resolve } from 'node:path';
import { sourceExtensionPattern } from '../../../lib/exercise/imports.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { isChapterName } from './choose-exercise.ts';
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
  /** A name for the upload that is safe as a file name, and unique in the class. */
  readonly name: string;
  /** The names of its files and folders in the download. */
  readonly originals: readonly string[];
  readonly student: Student | undefined;
  /**
   * Identifies the student across downloads: by ID, or else by the original name without its
   * extension.
   */
  readonly owner: string;
  /** Its files and nobody else's, with the names that the student gave them. */
  readonly folder: IntakeFolder;
  /**
   * A graded program may write into its folder. This turns the hash of the folder's files into the
   * hash from before those writes.
   */
  readonly originalHash?: (hash: string) => string;
}

export interface ClassDownload {
  readonly handedIn: readonly StudentUpload[];
  /** The items that are not submissions, each as `name: reason`. */
  readonly leftOut: readonly string[];
  /** If the download looks like one student's project instead, the item with the work. */
  readonly projectWork: IntakeItem | undefined;
  /** Lists the uploads that there would be if the download had only the items with these names. */
  selectUploads(originals: readonly string[]): Promise<StudentUpload[]>;
  close(): void;
}

/**
 * `resultsFolder` may be among the submissions, and is then left out. `classmates` are the names
 * of the items in the class's earlier downloads. The caller must `close` the result.
 */
export async function openClassDownload(
  path: string,
  resultsFolder: string,
  classmates: readonly string[] = [],
): Promise<ClassDownload> {
  const { folder, close, maxWrappers } = await openFolderOrZip(path);
  const items = await listUnwrappedItems(folder, maxWrappers);
  const { handedIn, leftOut } = await splitIntoUploads(items, resultsFolder, classmates);
  if (handedIn.length === 0) {
    close();
    throw new UsageError(`No submissions were found in ${path}.`);
  }

  const allNames = [...new Set([...items.map(({ name }) => name), ...classmates])];
  const selectUploads = async (originals: readonly string[]) => {
    const wanted = new Set([...originals, gradescopeMetadataFile]);
    const selected = items.filter(({ name }) => wanted.has(name));
    return (await splitIntoUploads(selected, resultsFolder, allNames)).handedIn;
  };
  return { handedIn, leftOut, projectWork: await findProjectWork(items), selectUploads, close };
}

/** Lists the uploads that a folder would have if it were the download of a class. */
export async function listStudentUploads(folder: IntakeFolder): Promise<StudentUpload[]> {
  return (await splitIntoUploads(listWithoutJunk(folder), undefined, [])).handedIn;
}

const listWithoutJunk = (folder: IntakeFolder) =>
  folder.items().filter((item) => !isJunkFile(item));

async function openFolderOrZip(path: string) {
  const item = existsSync(path) ? openIntakeItem(path) : undefined;
  if (item?.kind === 'folder') return { folder: item, close: () => {}, maxWrappers: 0 };

  if (!item || !isSupportedArchive(item)) {
    throw new UsageError(
      `\`--all\` expects a folder or a zip file of submissions, but ${path} is neither.`,
    );
  }
  if (isTar(item)) {
    throw new UsageError(
      `\`--all\` expects a folder or a zip file, but ${path} is a tar archive. Extract it, and pass the extracted folder instead.`,
    );
  }

  const { unzip } = await import('./zip.ts');
  const { folder, close } = await unzip(path, path, maxFilesInClass);
  return { folder, close, maxWrappers: 3 };
}

/**
 * Lists the students' items, even if they are inside "wrappers": folders that are alone in their
 * parent. People zip the folder of submissions as often as its contents, and Gradescope always
 * does. A wrapper around names from a platform is opened even beyond `maxWrappers`.
 */
async function listUnwrappedItems(
  folder: IntakeFolder,
  maxWrappers: number,
): Promise<IntakeItem[]> {
  const items = listWithoutJunk(folder);
  const [wrapper] = items;
  if (items.length > 1 || wrapper?.kind !== 'folder') return items;
  // A folder that a platform has named belongs to the only student in the class.
  if (isFromPlatform(wrapper.name)) return items;

  const innerItems = listWithoutJunk(wrapper);
  const hasPlatformNames = innerItems.some(({ name }) => isFromPlatform(name));
  if (hasPlatformNames) return listUnwrappedItems(wrapper, maxWrappers - 1);

  if (maxWrappers <= 0 || (await looksLikeOneStudent(innerItems))) return items;
  return listUnwrappedItems(wrapper, maxWrappers - 1);
}

async function looksLikeOneStudent(items: readonly IntakeItem[]): Promise<boolean> {
  const hasProjectName = ({ name }: IntakeItem) =>
    /^(exercise\b|chapters$|package\.json$)/i.test(name) || isChapterName(name);
  return items.some(hasProjectName) || (await findProjectWork(items)) !== undefined;
}

interface ItemWithOrigin {
  readonly item: IntakeItem;
  readonly origin: UploadOrigin;
}

/** The items of one student. */
type ItemGroup = [ItemWithOrigin, ...ItemWithOrigin[]];

async function splitIntoUploads(
  items: readonly IntakeItem[],
  resultsFolder: string | undefined,
  classmates: readonly string[],
) {
  const originOf = await createOriginLookup(items, classmates);
  const groups = new Map<string, ItemGroup>();
  const leftOut: string[] = [];
  for (const item of items) {
    const origin = originOf(item.name);
    const reason = origin.student ? undefined : findReasonToLeaveOut(item, resultsFolder);
    if (reason !== undefined) {
      leftOut.push(`${item.name}: ${reason}`);
      continue;
    }

    const group = groups.get(origin.key);
    if (group) group.push({ item, origin });
    else groups.set(origin.key, [{ item, origin }]);
  }

  const takenNames = new Set<string>();
  const handedIn: StudentUpload[] = [];
  for (const group of groups.values()) {
    const name = chooseUploadName(group, takenNames);
    takenNames.add(name.toLowerCase());
    handedIn.push({
      name,
      originals: group.map(({ item }) => item.name),
      student: group[0].origin.student,
      owner: identifyOwner(group[0]),
      folder: buildStudentFolder(group),
    });
  }
  return { handedIn, leftOut };
}

function findReasonToLeaveOut(
  item: IntakeItem,
  resultsFolder: string | undefined,
): string | undefined {
  if (item.name === gradescopeMetadataFile) return 'it only lists the students';
  if (isFolderAt(item, resultsFolder)) return 'it is the results folder';
  if (item.name.startsWith('.')) return 'its name begins with a dot';
  if (item.kind === 'file' && /\.(md|csv|xlsx?|json|ya?ml)$/i.test(item.name)) {
    return 'it is not a source file, and its name does not identify a student';
  }
  return undefined;
}

function isFolderAt(item: IntakeItem, path: string | undefined): boolean {
  if (item.kind !== 'folder' || item.path === undefined || path === undefined) return false;
  return resolve(item.path) === resolve(path);
}

/** `takenNames` are in lowercase, because many file systems ignore case. */
function chooseUploadName(group: ItemGroup, takenNames: ReadonlySet<string>): string {
  const [{ item, origin }] = group;
  const stem = withoutKnownExtension(item.name);

  // A platform's key, which all of a student's items share, is the better name in two cases: there
  // are several items, or the item's name would be cut before the part that tells students apart.
  const usesKey = origin.student !== undefined && (group.length > 1 || stem.length > maxNameLength);
  const preferredNames = usesKey ? [origin.key] : [stem, item.name];
  const freeName = preferredNames
    .map(toSafeFileName)
    .find((name) => !takenNames.has(name.toLowerCase()));
  return freeName ?? `${toSafeFileName(stem)}-${takenNames.size}`;
}

function identifyOwner({ item, origin: { student } }: ItemWithOrigin): string {
  // No file name has a slash, so an ID can't be confused with one.
  if (student?.id) return `${student.platform ?? ''}/${student.id}`;
  if (item.kind === 'folder') return item.name;

  const stem = withoutKnownExtension(item.name);
  const hasKnownExtension = stem !== item.name;
  return hasKnownExtension ? stem : parse(item.name).name;
}

function buildStudentFolder(group: ItemGroup): IntakeFolder {
  const items = group.map(({ item, origin }) => ({
    ...item,
    name: origin.studentFileName ?? item.name,
    // This is Canvas's ID of the uploaded file, or 0 if there is none.
    attachment: Number(origin.student?.attachment ?? 0),
  }));
  const [first] = items;
  if (items.length === 1 && first?.kind === 'folder') return first;
  return createVirtualFolder(group[0].item.name, items);
}

/** Removes the extension of a script or an archive, which may have two parts, as `.tar.gz` does. */
const withoutKnownExtension = (name: string) =>
  withoutArchiveExtension(name.replace(sourceExtensionPattern, ''));

const maxNameLength = 60;

/**
 * Shortens a name, and keeps only letters with their marks, digits, emoji, spaces, and `.-_`. The
 * result isn't empty, and doesn't begin with a hyphen, a dot, or a space.
 */
export const toSafeFileName = (name: string): string =>
  name
    // Cut first, so that half an emoji at the end is replaced, too.
    .slice(0, maxNameLength)
    .replace(/[^\p{L}\p{M}\p{N}\p{Extended_Pictographic} ._-]/gu, '_')
    .replace(/^[-. ]+|^$/, '_');
