// Chooses the file with the exercise of a chapter, among all that a student has handed in.

import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { runImportSpecifier } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { countTodos } from '../../../lib/exercise/gaps.ts';
import { listImportedPaths, looksLikeNode } from '../../../lib/exercise/module-outline.ts';
import { createSideFolderMatcher } from '../../../lib/side-folders.ts';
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

/** More files that could be the exercise are not read. */
export const maxCandidateFiles = 100;

/** The chapter that a path names, by a folder or by the name of the file; the innermost one. */
export const findChapterInPath = (path: readonly string[]): Chapter | undefined =>
  path
    .map((part) => chapters.find(({ name }) => part.toLowerCase().includes(name)))
    .findLast((chapter) => chapter !== undefined);

export const isCalledExercise = ({ file }: LocatedFile): boolean =>
  /exercise(?!s)/i.test(file.name);

/** The files whose paths say that they are the exercise of this chapter. */
function exercisesOf(chapter: Chapter, files: readonly LocatedFile[]): LocatedFile[] {
  // In a copy of our repository, these are tests and compiled files.
  const isAside = createSideFolderMatcher(
    files.map(({ path }) => path),
    /^(dist|suites|test)$/,
  );
  return files.filter(
    (found) =>
      isScriptFileName(found.file.name) &&
      findChapterInPath(found.path)?.name === chapter.name &&
      (isCalledExercise(found) || originalStemOf(found.file.name) === chapter.name) &&
      !isAside(found.path),
  );
}

export interface ChosenFile {
  readonly found: LocatedFile;
  /** Which other files could have been meant. */
  readonly note?: string;
  readonly rivals?: readonly LocatedFile[];
  /** Those of them that no documented rule puts behind it. */
  readonly tied?: readonly LocatedFile[];
  /** Whether their names show all of them to be backups or copies. */
  readonly hasOnlyBackups?: boolean;
}

export interface CandidateFile {
  readonly found: LocatedFile;
  readonly text: string;
}

export const filesOfCandidates = (candidates: readonly CandidateFile[]): LocatedFile[] =>
  candidates.map(({ found }) => found);

/** If the chapter is the only one that counts, no path has to name it. */
export async function chooseExerciseFile(
  chapter: Chapter,
  all: readonly LocatedFile[],
  isOnly: boolean,
): Promise<ChosenFile | undefined> {
  const unnamed = isOnly
    ? all.filter(
        ({ file, path }) =>
          isScriptFileName(file.name) && (findChapterInPath(path) ?? chapter).name === chapter.name,
      )
    : [];
  const named = exercisesOf(chapter, all);
  // Beside a file that names the chapter, only one nearer to the top can be meant.
  const isRival = ({ path }: LocatedFile) =>
    !findChapterInPath(path) && named.every((each) => path.length < each.path.length);
  const likely = new Set([...named, ...unnamed.filter(isCalledExercise).filter(isRival)]);
  // Somebody who knows what an exercise is called has not hidden this one under another name.
  const isGuess =
    likely.size === 0 &&
    !all.some((each) => isScriptFileName(each.file.name) && isCalledExercise(each));
  const candidates = isGuess ? unnamed : [...likely];
  const sources = await Promise.all(
    candidates
      .toSorted(byPlainness)
      .slice(0, maxCandidateFiles)
      .map(async (found) => {
        const { text } = await readSubmittedFile(found.file, '');
        return { found, text: text.trim() };
      }),
  );
  // A project's run.ts only opens the stepper.
  const read = sources.filter(
    ({ text }) => !isGuess || !listImportedPaths(text).includes(runImportSpecifier),
  );
  const nodes = read.filter(({ text }) => looksLikeNode(text));
  const gapsIn = (text: string) => (looksLikeNode(text) ? countTodos(text) : 1000);
  const isCompiled = ({ file }: LocatedFile) =>
    /\.[cm]?js$/i.test(file.name) &&
    read.some(({ found }) => found.file.name.toLowerCase() === `${stemOf(file.name)}.ts`);
  const isBackup = ({ found }: CandidateFile) =>
    isBackupOf(`chapters/${chapter.name}/exercise.ts`, found, filesOfCandidates(read));
  const byPreference = (one: CandidateFile, other: CandidateFile) =>
    gapsIn(one.text) - gapsIn(other.text) ||
    Number(isCompiled(one.found)) - Number(isCompiled(other.found)) ||
    byLatestUpload(one.found.file, other.found.file) ||
    Number(isBackup(one)) - Number(isBackup(other)) ||
    Number(isNameOfCopy(one.found.file.name)) - Number(isNameOfCopy(other.found.file.name));
  const [best, ...others] = (isGuess && read.length > 1 ? nodes : read).toSorted(byPreference);
  if (!best) return undefined;
  // A copy of our repository has sources that are named after exercises, but are none.
  const isCheckout = all.some(({ file }) => file.name === 'chapters.ts');
  const rivals = others
    .filter(({ text }) => text !== best.text)
    .filter(
      ({ found, text }) => !isCheckout || findChapterInPath(found.path) || looksLikeNode(text),
    );
  if (rivals.length === 0) return { found: best.found };
  const note = `It is unclear which file is meant. ${formatFileList([best.found])} was graded, and not ${formatFileList(filesOfCandidates(rivals), 2)}.`;
  return {
    found: best.found,
    note,
    rivals: filesOfCandidates(rivals),
    tied: filesOfCandidates(rivals.filter((each) => byPreference(best, each) === 0)),
    hasOnlyBackups: rivals.every((each) => isBackup(each) || isNameOfCopy(each.found.file.name)),
  };
}

/** Whether one of `all` has a better claim to the path that we assigned. A file of that name above all others may be meant, too. */
export function isBackupOf(
  assigned: string,
  found: LocatedFile,
  all: readonly LocatedFile[],
): boolean {
  const isAssigned = ({ path }: LocatedFile) => `/${path.join('/')}`.endsWith(`/${assigned}`);
  const hasName = ({ file }: LocatedFile) => assigned.endsWith(`/${file.name}`);
  const isBeside = ({ enclosingFolders: around }: LocatedFile) =>
    around.at(-1) === found.enclosingFolders.at(-1);
  if (!hasName(found)) {
    return all.some((each) => isAssigned(each) || (hasName(each) && isBeside(each)));
  }
  const folders = found.path.slice(0, -1);
  const isOnTop = all.every(({ path }) => folders.every((name, depth) => path[depth] === name));
  return !isAssigned(found) && !isOnTop && all.some(isAssigned);
}

/** `a.ts, b.ts, and 3 more`. */
export function formatFileList(files: readonly LocatedFile[], most = 3): string {
  const names = files.slice(0, most).map(({ path }) => sanitizeLine(path.join('/'), 80));
  return list(files.length > most ? [...names, `${files.length - most} more`] : names);
}

/** An unchanged name before that of a copy, then the one nearest to the top, and TypeScript before what was compiled from it. */
function byPlainness(...both: [LocatedFile, LocatedFile]): number {
  const [one = 0, other = 0] = both.map(
    ({ file: { name }, path }) =>
      (isNameOfCopy(name) ? 100 : 0) + 2 * path.length + (/\.ts$/i.test(name) ? 0 : 1),
  );
  return one - other;
}
