// Detects that a folder holds the work of several students. A test suite tests one program, so in
// a class's folder, it would report on one student and hide the rest. To find out, we split a
// folder into uploads as if it were a class, and ask how many of them look like separate work.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import {
  hasOnlyTests,
  listImportedPaths,
  looksLikeNode,
} from '../../../lib/exercise/module-outline.ts';
import { isCalledExercise, isChapterName, findChapterInPath } from './choose-exercise.ts';
import { maxCandidateFiles } from './choose-file.ts';
import type { StudentUpload } from './class-download.ts';
import { listStudentUploads } from './class-download.ts';
import type { LocatedFile } from './contents.ts';
import { unsupportedArchivePattern } from './contents.ts';
import type { IntakeFolder, IntakeItem } from './items.ts';
import { isSupportedArchive } from './items.ts';
import { isCalledRaft, languageOf, looksLikeProgram } from './choose-program.ts';
import {
  isNameOfCopy,
  isScriptFileName,
  originalStemOf,
  stemOf,
  peekAtSubmittedFile,
} from './sources.ts';

/**
 * Looks for a class in each folder around the `chosen` file, from the outside in. Returns the path
 * of each student's work in the first class that it finds, or else an empty list.
 */
export async function findClassmatePaths(
  chosen: LocatedFile,
  files: readonly LocatedFile[],
  chapters: readonly Chapter[],
): Promise<string[][]> {
  // `enclosingFolders` may begin outside the submission. Inside, each path segment has one folder.
  const folders = chosen.enclosingFolders.slice(-chosen.path.length);
  for (const [depth, folder] of folders.entries()) {
    const folderPath = chosen.path.slice(0, depth);
    const isInFolder = ({ path }: LocatedFile) =>
      folderPath.every((name, level) => path[level] === name);
    const relativeToFolder = (found: LocatedFile) => ({ ...found, path: found.path.slice(depth) });
    const filesInFolder = files.filter(isInFolder).map(relativeToFolder);

    const students = await listStudents(folder, relativeToFolder(chosen), filesInFolder, chapters);
    if (students.length > 1) {
      return students.map((each) => [...folderPath, pathSegmentOfUpload(each)]);
    }
  }
  return [];
}

/** In a path, an upload of several files goes by the upload's name, as if it were a folder. */
export const pathSegmentOfUpload = ({ name, originals }: StudentUpload): string =>
  originals.length > 1 ? name : (originals[0] ?? name);

/**
 * Lists the students' uploads if the folder is a class, and otherwise nothing. The first of these
 * rules that applies decides:
 * 1. Several students' uploads named by a course platform, such as Canvas, make it a class.
 * 2. The layout of our own project makes it one student's work.
 * 3. Otherwise, it is a class if at least two students have work in it.
 *
 * The files' paths are relative to the folder. An upload's `originals` are the names of its files
 * and subfolders there. Its `owner` is the student's ID, or else such a name without its extension.
 */
async function listStudents(
  folder: IntakeFolder,
  chosen: LocatedFile,
  files: readonly LocatedFile[],
  chapters: readonly Chapter[],
): Promise<StudentUpload[]> {
  const uploads = await listStudentUploads(folder);
  const chosenItemName = chosen.path[0] ?? '';
  const holdsChosen = ({ originals }: StudentUpload) => originals.includes(chosenItemName);

  const platformUploads = selectPlatformUploads(uploads, holdsChosen);
  // Rule 1 does not apply to one student's repeated uploads to Canvas. A file has an `attachment`
  // ID if the names from Canvas in a folder around it are all from one student.
  const isOneCanvasStudent = Boolean(chosen.file.attachment);
  if (platformUploads.length > 1 && !isOneCanvasStudent) return uploads;

  // Rule 2 needs a generic name on the chosen item, because any other name may be a student's.
  const names = uploads.flatMap(({ originals }) => originals);
  const hasOurLayout = names.some((name) => /^(chapters(\.ts)?|capstone|bug\.ts)$/.test(name));
  if (hasOurLayout && isGenericName(chosenItemName)) return [];

  const importedStems = await readImportedStems(chosen);
  const isImportedOrCopy = (name: string) =>
    importedStems.includes(stemOf(name)) || isCopyOfAny(name, names);

  // Rule 3 counts the owners of the uploads that look like separate work.
  const owners = new Set<string>();
  for (const upload of uploads) {
    const { originals } = upload;

    // Beside `alice.ts`, a generic name such as `raft.ts` or `src` is taken for more of her work.
    // But a platform puts the student's name on all that they hand in. So beside an upload from a
    // platform, an item without such a name came from elsewhere, and may be a second student's.
    if (platformUploads.length === 0 && originals.every(isGenericName)) continue;

    // What the chosen file imports, or a copy such as `alice (1).ts`, adds no student.
    if (originals.every(isImportedOrCopy)) continue;

    if (holdsChosen(upload) || (await mayHoldWork(upload, files, chapters))) {
      owners.add(upload.owner);
    }
  }
  if (owners.size < 2) return [];

  // The folder is a class. So even a source file that was skipped above, such as a plain
  // `exercise.ts`, is listed as somebody's.
  const hasSourceFile = ({ originals }: StudentUpload) =>
    originals.some((name) => languageOf(name) !== undefined);
  return uploads.filter(
    (each) => owners.has(each.owner) || holdsChosen(each) || hasSourceFile(each),
  );
}

/** Selects the uploads that a course platform, such as Canvas, has named after a student. */
function selectPlatformUploads(
  uploads: readonly StudentUpload[],
  holdsChosen: (upload: StudentUpload) => boolean,
): StudentUpload[] {
  const withStudent = uploads.filter(({ student }) => student !== undefined);
  if (withStudent.some(holdsChosen)) return withStudent;
  // In a project, `lecture_3_2_slides.pdf` only looks like a name from Canvas.
  return withStudent.filter(({ folder }) => folder.items().some(mayHoldCode));
}

const mayHoldCode = (item: IntakeItem): boolean =>
  item.kind === 'folder' ||
  languageOf(item.name) !== undefined ||
  unsupportedArchivePattern.test(item.name) ||
  isSupportedArchive(item);

/** Whether any project could have a file or folder with this name, so that it names no student. */
function isGenericName(name: string): boolean {
  const stem = originalStemOf(name.replace(/\.(py|go)(\.txt)?$/i, ''));
  const genericStems =
    /^(exercise|raft|main|chapters|capstone|src|lib|dist|build|tests?|suites|vendor|graded)$/;
  return genericStems.test(stem) || isChapterName(stem);
}

/** For an import of `./lib/util.ts`, the list includes `lib` and `util`. */
async function readImportedStems({ file }: LocatedFile): Promise<string[]> {
  const { text } = await peekAtSubmittedFile(file);
  return listImportedPaths(text)
    .filter((path) => path.startsWith('.'))
    .flatMap((path) => path.split('/').map(stemOf));
}

function isCopyOfAny(name: string, names: readonly string[]): boolean {
  if (!isScriptFileName(name) || !isNameOfCopy(name)) return false;
  return names.some((each) => stemOf(each) === originalStemOf(name));
}

/** Whether an upload has an exercise or a Raft, or a file that we can't look into. */
async function mayHoldWork(
  upload: StudentUpload,
  filesInFolder: readonly LocatedFile[],
  chapters: readonly Chapter[],
): Promise<boolean> {
  const files = filesInFolder.filter(({ path }) => upload.originals.includes(path[0] ?? ''));
  const isUnreadableArchive = files.length === 0 && upload.folder.items().some(isSupportedArchive);
  if (isUnreadableArchive) return true;
  if (files.some(({ file }) => unsupportedArchivePattern.test(file.name))) return true;

  const sources = files.filter(({ file, path }) => {
    if (!languageOf(file.name) || /[._](test|spec)\./.test(file.name)) return false;
    // Other chapters don't count: one student may have `my-02-terms.ts` beside `my-03-voting.ts`.
    const named = findChapterInPath(path.slice(0, 1));
    return chapters.some(({ name }) => named === undefined || named.name === name);
  });
  for (const found of sources.slice(0, maxCandidateFiles)) {
    const { text } = await peekAtSubmittedFile(found.file);
    const language = languageOf(found.file.name) ?? 'TypeScript';
    if (language === 'TypeScript' && hasOnlyTests(text)) continue;
    if (isCalledExercise(found) || isCalledRaft(found)) return true;

    const looksLikeWork = language === 'TypeScript' ? looksLikeNode : looksLikeProgram[language];
    if (looksLikeWork(text)) return true;
  }
  return false;
}
