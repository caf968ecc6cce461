// Tells the folder of a class from the project of one student, where nobody has said which it is.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { listImportedPaths, looksLikeNode } from '../../../lib/exercise/module-outline.ts';
import { isCalledExercise, maxCandidateFiles, findChapterInPath } from './choose-exercise.ts';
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
  readSubmittedFile,
  stemOf,
} from './sources.ts';

/** Whether any project could have a file or folder with this name, so that it names no student. */
function isUsualName(name: string): boolean {
  const stem = originalStemOf(name.replace(/\.(py|go)(\.txt)?$/i, ''));
  return (
    /^(exercise|raft|main|chapters|capstone|src|lib|dist|build|tests?|suites|vendor|graded)$/.test(
      stem,
    ) || findChapterInPath([stem])?.name === stem
  );
}

/** The path of each student's work, if a folder around the `chosen` file has that of several. Otherwise empty. */
export async function findClassmatePaths(
  chosen: LocatedFile,
  files: readonly LocatedFile[],
  chapters: readonly Chapter[],
): Promise<string[][]> {
  for (const [depth, folder] of chosen.enclosingFolders.slice(-chosen.path.length).entries()) {
    const above = chosen.path.slice(0, depth);
    const inside = files
      .filter(({ path }) => above.every((name, at) => path[at] === name))
      .map((found) => ({ ...found, path: found.path.slice(depth) }));
    const students = await studentsIn(
      folder,
      { ...chosen, path: chosen.path.slice(depth) },
      inside,
      chapters,
    );
    if (students.length > 1) return students.map((each) => [...above, pathSegmentOfUpload(each)]);
  }
  return [];
}

/** Several files of one student go by the name of their submission. */
export const pathSegmentOfUpload = ({ name, originals }: StudentUpload): string =>
  originals.length > 1 ? name : (originals[0] ?? name);

const mayHoldCode = (item: IntakeItem): boolean =>
  item.kind === 'folder' ||
  languageOf(item.name) !== undefined ||
  unsupportedArchivePattern.test(item.name) ||
  isSupportedArchive(item);

/** The paths of `chosen` and `files` begin in this folder. */
async function studentsIn(
  folder: IntakeFolder,
  chosen: LocatedFile,
  files: readonly LocatedFile[],
  chapters: readonly Chapter[],
) {
  const all = await listStudentUploads(folder);
  const [top = ''] = chosen.path;
  const isDownload = all.some(({ student, originals }) => student && originals.includes(top));
  // In a project, `lecture_3_2_slides.pdf` only looks like a name from Canvas.
  const known = all.filter(
    (each) => each.student && (isDownload || each.folder.items().some(mayHoldCode)),
  );
  // Canvas's IDs put one student's hand-ins in order.
  if (known.length > 1 && !chosen.file.attachment) return all;
  const names = all.flatMap(({ originals }) => originals);
  const isOurLayout = names.some((name) => /^(chapters(\.ts)?|capstone|bug\.ts)$/.test(name));
  if (isOurLayout && isUsualName(top)) return [];
  const { text } = await readSubmittedFile(chosen.file, '');
  const imported = listImportedPaths(text)
    .filter((path) => path.startsWith('.'))
    .flatMap((path) => path.split('/').map(stemOf));
  const isPartOfOther = (name: string) =>
    imported.includes(stemOf(name)) ||
    (isScriptFileName(name) &&
      isNameOfCopy(name) &&
      names.some((each) => stemOf(each) === originalStemOf(name)));
  const students = new Map<string, StudentUpload>();
  for (const each of all) {
    const { originals, owner } = each;
    if (known.length === 0 && originals.every(isUsualName)) continue;
    const own = files.filter(({ path: [name = ''] }) => originals.includes(name));
    const isUnreadable = own.length === 0 && each.folder.items().some(isSupportedArchive);
    if (originals.every(isPartOfOther)) continue;
    if (originals.includes(top) || isUnreadable || (await hasWork(own, chapters))) {
      students.set(owner, each);
    }
  }
  if (students.size < 2) return [];
  // In a class, even a plain `exercise.ts` is somebody's.
  return all.filter(
    ({ owner, originals }) =>
      students.has(owner) || originals.some((name) => name === top || languageOf(name)),
  );
}

async function hasWork(
  files: readonly LocatedFile[],
  chapters: readonly Chapter[],
): Promise<boolean> {
  if (files.some(({ file }) => unsupportedArchivePattern.test(file.name))) return true;
  const sources = files.filter(
    ({ file, path }) =>
      languageOf(file.name) &&
      !/[._](test|spec)\./.test(file.name) &&
      // One student may have `my-02-terms.ts` beside `my-03-voting.ts`.
      chapters.some(({ name }) => (findChapterInPath(path.slice(0, 1))?.name ?? name) === name),
  );
  for (const found of sources.slice(0, maxCandidateFiles)) {
    if (isCalledExercise(found) || isCalledRaft(found)) return true;
    const { text } = await readSubmittedFile(found.file, '');
    const language = languageOf(found.file.name) ?? 'TypeScript';
    if ((language === 'TypeScript' ? looksLikeNode : looksLikeProgram[language])(text)) return true;
  }
  return false;
}
