// Chooses the file with the exercise of a chapter, among all that a student has handed in.

import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { cleanLine } from '../../../lib/grader/report/clean.ts';
import { runImport } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { todoCount } from '../../../lib/exercise/gaps.ts';
import { importedPaths, looksLikeNode } from '../../../lib/exercise/outline.ts';
import { inSideFolder } from '../../../lib/side-folders.ts';
import { list } from '../../../lib/trace/words.ts';
import type { Found } from './contents.ts';
import { byLatestUpload } from './items.ts';
import { isCopy, isSource, originalStemOf, readSource, stemOf } from './sources.ts';

/** More files that could be the exercise are not read. */
export const maxCandidates = 100;

/** The chapter that a path names, by a folder or by the name of the file; the innermost one. */
export const namedBy = (path: readonly string[]): Chapter | undefined =>
  path
    .map((part) => chapters.find(({ name }) => part.toLowerCase().includes(name)))
    .findLast((chapter) => chapter !== undefined);

export const isCalledExercise = ({ file }: Found): boolean => /exercise(?!s)/i.test(file.name);

/** The files whose paths say that they are the exercise of this chapter. */
function exercisesOf(chapter: Chapter, files: readonly Found[]): Found[] {
  // In a copy of our repository, these are tests and compiled files.
  const isAside = inSideFolder(
    files.map(({ path }) => path),
    /^(dist|suites|test)$/,
  );
  return files.filter(
    (found) =>
      isSource(found.file.name) &&
      namedBy(found.path)?.name === chapter.name &&
      (isCalledExercise(found) || originalStemOf(found.file.name) === chapter.name) &&
      !isAside(found.path),
  );
}

export interface ChosenFile {
  readonly found: Found;
  /** Which other files could have been meant. */
  readonly note?: string;
  readonly rivals?: readonly Found[];
  /** Those of them that no documented rule puts behind it. */
  readonly tied?: readonly Found[];
  /** Whether their names show all of them to be backups or copies. */
  readonly hasOnlyBackups?: boolean;
}

export interface Candidate {
  readonly found: Found;
  readonly text: string;
}

export const filesOf = (candidates: readonly Candidate[]): Found[] =>
  candidates.map(({ found }) => found);

/** If the chapter is the only one that counts, no path has to name it. */
export async function chooseFile(
  chapter: Chapter,
  all: readonly Found[],
  isOnly: boolean,
): Promise<ChosenFile | undefined> {
  const unnamed = isOnly
    ? all.filter(
        ({ file, path }) => isSource(file.name) && (namedBy(path) ?? chapter).name === chapter.name,
      )
    : [];
  const named = exercisesOf(chapter, all);
  // Beside a file that names the chapter, only one nearer to the top can be meant.
  const isRival = ({ path }: Found) =>
    !namedBy(path) && named.every((each) => path.length < each.path.length);
  const likely = new Set([...named, ...unnamed.filter(isCalledExercise).filter(isRival)]);
  // Somebody who knows what an exercise is called has not hidden this one under another name.
  const isGuess =
    likely.size === 0 && !all.some((each) => isSource(each.file.name) && isCalledExercise(each));
  const candidates = isGuess ? unnamed : [...likely];
  const sources = await Promise.all(
    candidates
      .toSorted(byPlainness)
      .slice(0, maxCandidates)
      .map(async (found) => {
        const { text } = await readSource(found.file, '');
        return { found, text: text.trim() };
      }),
  );
  // A project's run.ts only opens the stepper.
  const read = sources.filter(({ text }) => !isGuess || !importedPaths(text).includes(runImport));
  const nodes = read.filter(({ text }) => looksLikeNode(text));
  const gapsIn = (text: string) => (looksLikeNode(text) ? todoCount(text) : 1000);
  const isCompiled = ({ file }: Found) =>
    /\.[cm]?js$/i.test(file.name) &&
    read.some(({ found }) => found.file.name.toLowerCase() === `${stemOf(file.name)}.ts`);
  const isBackup = ({ found }: Candidate) =>
    isBackupOf(`chapters/${chapter.name}/exercise.ts`, found, filesOf(read));
  const byPreference = (one: Candidate, other: Candidate) =>
    gapsIn(one.text) - gapsIn(other.text) ||
    Number(isCompiled(one.found)) - Number(isCompiled(other.found)) ||
    byLatestUpload(one.found.file, other.found.file) ||
    Number(isBackup(one)) - Number(isBackup(other)) ||
    Number(isCopy(one.found.file.name)) - Number(isCopy(other.found.file.name));
  const [best, ...others] = (isGuess && read.length > 1 ? nodes : read).toSorted(byPreference);
  if (!best) return undefined;
  // A copy of our repository has sources that are named after exercises, but are none.
  const isCheckout = all.some(({ file }) => file.name === 'chapters.ts');
  const rivals = others
    .filter(({ text }) => text !== best.text)
    .filter(({ found, text }) => !isCheckout || namedBy(found.path) || looksLikeNode(text));
  if (rivals.length === 0) return { found: best.found };
  const note = `It is unclear which file is meant. ${sayFiles([best.found])} was graded, and not ${sayFiles(filesOf(rivals), 2)}.`;
  return {
    found: best.found,
    note,
    rivals: filesOf(rivals),
    tied: filesOf(rivals.filter((each) => byPreference(best, each) === 0)),
    hasOnlyBackups: rivals.every((each) => isBackup(each) || isCopy(each.found.file.name)),
  };
}

/** Whether one of `all` has a better claim to the path that we assigned. A file of that name above all others may be meant, too. */
export function isBackupOf(assigned: string, found: Found, all: readonly Found[]): boolean {
  const isAssigned = ({ path }: Found) => `/${path.join('/')}`.endsWith(`/${assigned}`);
  const hasName = ({ file }: Found) => assigned.endsWith(`/${file.name}`);
  const isBeside = ({ around }: Found) => around.at(-1) === found.around.at(-1);
  if (!hasName(found))
    return all.some((each) => isAssigned(each) || (hasName(each) && isBeside(each)));
  const folders = found.path.slice(0, -1);
  const isOnTop = all.every(({ path }) => folders.every((name, depth) => path[depth] === name));
  return !isAssigned(found) && !isOnTop && all.some(isAssigned);
}

/** `a.ts, b.ts, and 3 more`. */
export function sayFiles(files: readonly Found[], most = 3): string {
  const names = files.slice(0, most).map(({ path }) => cleanLine(path.join('/'), 80));
  return list(files.length > most ? [...names, `${files.length - most} more`] : names);
}

/** An unchanged name before that of a copy, then the one nearest to the top, and TypeScript before what was compiled from it. */
function byPlainness(...both: [Found, Found]): number {
  const [one = 0, other = 0] = both.map(
    ({ file: { name }, path }) =>
      (isCopy(name) ? 100 : 0) + 2 * path.length + (/\.ts$/i.test(name) ? 0 : 1),
  );
  return one - other;
}
