// Chooses the file with a chapter's exercise among everything that a student has handed in. We ask
// for `chapters/03-voting/exercise.ts`, but get renamed files, backups, compiled copies, and whole
// clones of our repository. A "rival" is a different file that could also have been meant.

import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { runImportSpecifier } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { countTodos } from '../../../lib/exercise/gaps.ts';
import { listImportedPaths, looksLikeNode } from '../../../lib/exercise/module-outline.ts';
import { createSideFolderMatcher } from '../../../lib/student-code/side-folders.ts';
import { list } from '../../../lib/trace/format-values.ts';
import type { LocatedFile } from './contents.ts';
import { byLatestUpload } from './items.ts';
import {
  isNameOfCopy,
  isScriptFileName,
  originalStemOf,
  readSubmittedFile,
  stemOf,
} from './sources.ts';

/** We read at most this many files when we look for a student's work. */
export const maxCandidateFiles = 100;

export interface ChosenFile {
  readonly found: LocatedFile;
  /** A message for people that names the chosen file and its rivals, if it has any. */
  readonly note?: string;
  readonly rivals?: readonly LocatedFile[];
  /** The rivals that no documented rule ranks behind the chosen file. */
  readonly tied?: readonly LocatedFile[];
  /** Whether the paths of all rivals show them to be backups or copies. */
  readonly hasOnlyBackups?: boolean;
}

export interface CandidateFile {
  readonly found: LocatedFile;
  readonly text: string;
}

export const filesOfCandidates = (candidates: readonly CandidateFile[]): LocatedFile[] =>
  candidates.map(({ found }) => found);

/**
 * Chooses by the files' names, or failing that, by their contents. A file's path must name the
 * chapter, unless this is the only chapter that is graded.
 */
export async function chooseExerciseFile(
  chapter: Chapter,
  files: readonly LocatedFile[],
  isOnlyChapter: boolean,
): Promise<ChosenFile | undefined> {
  // These scripts may be chosen even if their paths name no chapter.
  const scripts = isOnlyChapter
    ? withoutOurSources(files).filter((found) => mayBelongTo(chapter, found))
    : [];
  const likely = listLikelyExercises(chapter, files, scripts);
  if (likely.length > 0) return chooseBest(chapter, await readCandidates(likely), files);

  // A student who has called some file `exercise` hasn't hidden this one under another name.
  if (files.some((each) => isScriptFileName(each.file.name) && isCalledExercise(each))) {
    return undefined;
  }

  // No name helps, so we go by the contents. A project's run.ts only opens the stepper.
  const guesses = (await readCandidates(scripts)).filter(
    ({ text }) => !listImportedPaths(text).includes(runImportSpecifier),
  );
  // A lone script is taken as it is. Among several, only those that define a Raft node count.
  const eligible = guesses.length > 1 ? guesses.filter(({ text }) => looksLikeNode(text)) : guesses;
  return chooseBest(chapter, guesses, files, eligible);
}

/** Whether the student has handed in a clone of our repository, which has a chapters.ts. */
const isClone = (files: readonly LocatedFile[]) =>
  files.some(({ file }) => file.name === 'chapters.ts');

/** A clone has files such as lib/stepper/exercise.ts, which must not replace a missing exercise. */
function withoutOurSources(files: readonly LocatedFile[]): readonly LocatedFile[] {
  if (!isClone(files)) return files;

  const isInOurFolder = createSideFolderMatcher(
    files.map(({ path }) => path),
    /^(apps|compat|dist|lib|teaching|test)$/,
  );
  return files.filter(({ path }) => !isInOurFolder(path));
}

/** Whether a file is a script whose path names this chapter, or no chapter. */
function mayBelongTo(chapter: Chapter, { file, path }: LocatedFile): boolean {
  if (!isScriptFileName(file.name)) return false;
  const named = findChapterInPath(path);
  return named === undefined || named.name === chapter.name;
}

/** Lists the files whose paths name the exercise, and any of `scripts` called `exercise`. */
function listLikelyExercises(
  chapter: Chapter,
  files: readonly LocatedFile[],
  scripts: readonly LocatedFile[],
): LocatedFile[] {
  // In a clone of our repository, these folders hold tests and compiled files.
  const isInSideFolder = createSideFolderMatcher(
    files.map(({ path }) => path),
    /^(dist|suites|test)$/,
  );
  const withChapter = files.filter(
    (found) =>
      isScriptFileName(found.file.name) &&
      findChapterInPath(found.path)?.name === chapter.name &&
      (isCalledExercise(found) || originalStemOf(found.file.name) === chapter.name) &&
      !isInSideFolder(found.path),
  );

  // To compete with a path that names the chapter, a plain `exercise.ts` must be nearer to the top.
  const withoutChapter = scripts
    .filter((found) => isCalledExercise(found) && !findChapterInPath(found.path))
    .filter(({ path }) => withChapter.every((each) => path.length < each.path.length));
  return [...withChapter, ...withoutChapter];
}

/** Reads the files in the order of `rankPath`, which later breaks ties. */
function readCandidates(files: readonly LocatedFile[]): Promise<CandidateFile[]> {
  const sorted = files.toSorted((one, other) => rankPath(one) - rankPath(other));
  return Promise.all(
    sorted.slice(0, maxCandidateFiles).map(async (found) => {
      const { text } = await readSubmittedFile(found.file, found.path.join('/'));
      return { found, text: text.trim() };
    }),
  );
}

/**
 * A lower rank is better. The weights put an original name before the name of a copy, then the
 * path nearest to the top, and then TypeScript before what was compiled from it.
 */
function rankPath({ file: { name }, path }: LocatedFile): number {
  const copyPenalty = isNameOfCopy(name) ? 100 : 0;
  const extensionPenalty = /\.ts$/i.test(name) ? 0 : 1;
  return copyPenalty + 2 * path.length + extensionPenalty;
}

/** Chooses among the `eligible` candidates. The others only help to spot backups and builds. */
function chooseBest(
  chapter: Chapter,
  candidates: readonly CandidateFile[],
  allFiles: readonly LocatedFile[],
  eligible = candidates,
): ChosenFile | undefined {
  const candidateFiles = filesOfCandidates(candidates);
  const isCompiled = ({ found: { file } }: CandidateFile) =>
    /\.[cm]?js$/i.test(file.name) &&
    candidateFiles.some((each) => each.file.name.toLowerCase() === `${stemOf(file.name)}.ts`);
  const isBackup = ({ found }: CandidateFile) =>
    isBackupOf(`chapters/${chapter.name}/exercise.ts`, found, candidateFiles);
  const isCopy = ({ found }: CandidateFile) => isNameOfCopy(found.file.name);
  const byPreference = (one: CandidateFile, other: CandidateFile) =>
    countMissingWork(one) - countMissingWork(other) ||
    Number(isCompiled(one)) - Number(isCompiled(other)) ||
    byLatestUpload(one.found.file, other.found.file) ||
    Number(isBackup(one)) - Number(isBackup(other)) ||
    Number(isCopy(one)) - Number(isCopy(other));

  const [best, ...others] = eligible.toSorted(byPreference);
  if (!best) return undefined;

  const rivals = others.filter(({ found, text }) => {
    if (text === best.text) return false;
    if (!isClone(allFiles)) return true;
    // Our repository has source files with `exercise` in their names that are not exercises.
    return findChapterInPath(found.path) !== undefined || looksLikeNode(text);
  });
  if (rivals.length === 0) return { found: best.found };

  const rivalFiles = filesOfCandidates(rivals);
  return {
    found: best.found,
    note: `More than one file could be the exercise. The grader chose ${formatFileList([best.found])} over ${formatFileList(rivalFiles, 2)}.`,
    rivals: rivalFiles,
    tied: filesOfCandidates(rivals.filter((rival) => byPreference(best, rival) === 0)),
    hasOnlyBackups: rivals.every((rival) => isBackup(rival) || isCopy(rival)),
  };
}

/** Counts the todos. A file that defines no Raft node counts as more than any exercise has. */
const countMissingWork = ({ text }: CandidateFile) =>
  looksLikeNode(text) ? countTodos(text) : 1000;

/** Whether one of the `candidates` fits the path that we asked for better than `found` does. */
export function isBackupOf(
  assignedPath: string,
  found: LocatedFile,
  candidates: readonly LocatedFile[],
): boolean {
  const hasAssignedPath = ({ path }: LocatedFile) =>
    `/${path.join('/')}`.endsWith(`/${assignedPath}`);
  const hasAssignedName = ({ file }: LocatedFile) => assignedPath.endsWith(`/${file.name}`);
  const isInSameFolder = ({ enclosingFolders }: LocatedFile) =>
    enclosingFolders.at(-1) === found.enclosingFolders.at(-1);

  // `exercise-old.ts` loses to the assigned path, and to an `exercise.ts` beside it.
  if (!hasAssignedName(found)) {
    return candidates.some(
      (each) => hasAssignedPath(each) || (hasAssignedName(each) && isInSameFolder(each)),
    );
  }
  if (hasAssignedPath(found)) return false;

  // The file has the right name in the wrong folder. It loses to the assigned path, as
  // `old/exercise.ts` does, unless its folder contains all candidates, as the top folder does.
  const folders = found.path.slice(0, -1);
  const isAboveAllOthers = candidates.every(({ path }) =>
    folders.every((name, depth) => path[depth] === name),
  );
  return !isAboveAllOthers && candidates.some(hasAssignedPath);
}

/** Finds the chapter whose name is in a folder's or the file's name. The innermost name wins. */
export const findChapterInPath = (path: readonly string[]): Chapter | undefined =>
  path
    .map((segment) => chapters.find(({ name }) => segment.toLowerCase().includes(name)))
    .findLast((chapter) => chapter !== undefined);

export const isCalledExercise = ({ file }: LocatedFile): boolean =>
  /exercise(?!s)/i.test(file.name);

/** Returns text such as `a.ts, b.ts, and 3 more`. */
export function formatFileList(files: readonly LocatedFile[], maxNames = 3): string {
  const names = files.slice(0, maxNames).map(({ path }) => sanitizeLine(path.join('/'), 80));
  return list(files.length > maxNames ? [...names, `${files.length - maxNames} more`] : names);
}
