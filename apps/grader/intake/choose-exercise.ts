// Finds the files that could be a chapter's exercise among everything that a student has handed in.
// We ask for `chapters/03-voting/exercise.ts`, but get renamed files, backups, compiled copies, and
// whole clones of our repository. choose-file.ts decides which of these "candidates" counts.

import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { chapterRulesFile, runImportSpecifier } from '../../../lib/chapter/files.ts';
import { isOwnChapterName, readChapterFile, readBlank } from '../../../lib/chapter/own-chapter.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { findTodoLines, listGaps } from '../../../lib/exercise/gaps.ts';
import { sourceExtensionPattern } from '../../../lib/exercise/imports.ts';
import {
  listImportedPaths,
  looksLikeNode,
  parseModuleOutline,
} from '../../../lib/exercise/module-outline.ts';
import { packageRoot, readPackageFile } from '../../../lib/files/root.ts';
import { createSideFolderMatcher } from '../../../lib/student-code/side-folders.ts';
import type { AssignedFile, CandidateFile, ChosenFile } from './choose-file.ts';
import {
  chooseAmong,
  hasStem,
  maxCandidateFiles,
  normalizeCode,
  readCandidates,
} from './choose-file.ts';
import type { LocatedFile } from './contents.ts';
import { createOurFolderMatcher, isClone } from './contents.ts';
import { isExerciseFor } from './declared-chapter.ts';
import type { IntakeItem } from './items.ts';
import { isScriptFileName, originalStemOf, stemOf } from './sources.ts';
import { findLoadedOwnChapter } from '../../own-chapter/load.ts';

/** A file's path or code must show the chapter, unless this is the only one that is graded. */
export async function chooseExerciseFile(
  chapter: Chapter,
  files: readonly LocatedFile[],
  isOnlyChapter: boolean,
): Promise<ChosenFile | undefined> {
  const blank = readBlank(chapter);
  const assigned: AssignedFile = {
    folder: `chapters/${chapter.name}`,
    stems: ['exercise', chapter.name],
    isUntouched: (text) => isUntouchedExercise(chapter, text, blank),
  };
  const isNamed = (found: LocatedFile) => isCalledExercise(found) || hasStem(found, assigned.stems);

  // A student who has an exercise only for other chapters hasn't hidden this one under a new name.
  const paths = listPossibleScripts(chapter, files, isOnlyChapter);
  const hasAnyExercise = files.some(
    (found) => isScriptFileName(found.file.name) && isCalledExercise(found),
  );
  const hasNamedFile = paths.some(isNamed);
  if (!hasNamedFile && !isOnlyChapter) return chooseByCode(chapter, files, assigned);
  if (!hasNamedFile && hasAnyExercise) return undefined;

  // A project's run.ts only opens the stepper.
  const scripts = (await readCandidates(paths, assigned)).filter(
    ({ found, text }) => isNamed(found) || !listImportedPaths(text).includes(runImportSpecifier),
  );
  // By its name alone, `exercise.txt` could just as well hold notes.
  const nodes = scripts.filter(
    ({ found, text }) =>
      (isNamed(found) && sourceExtensionPattern.test(found.file.name)) || looksLikeExercise(text),
  );
  const isOurs = (each: CandidateFile) =>
    hasNamedFile && !hasStem(each.found, assigned.stems) && isOurChapterFile(chapter, each);
  const studentNodes = nodes.filter((each) => !isOurs(each));
  const candidates = studentNodes.filter(
    ({ found }) => hasStem(found, assigned.stems) || !isImported(found, studentNodes),
  );

  // A lone script is taken as it is, so that its student learns why it is no node.
  return chooseAmong(scripts.length === 1 ? scripts : candidates, assigned);
}

/** Chooses among files such as `exercise.ts` or `week2.ts`, whose paths name no chapter. */
async function chooseByCode(
  chapter: Chapter,
  files: readonly LocatedFile[],
  assigned: AssignedFile,
): Promise<ChosenFile | undefined> {
  const isOnlyChapter = true;
  const unplaced = listPossibleScripts(chapter, files, isOnlyChapter)
    .filter(({ path }) => !findChapterInPath(path, [...chapters, chapter]))
    .slice(0, maxCandidateFiles);

  const candidates = (await readCandidates(unplaced, assigned)).filter(
    (each) => isExerciseFor(chapter, each.text) && !isOurChapterFile(chapter, each),
  );
  return chooseAmong(candidates, assigned);
}

/** Lists the scripts that could be the exercise, going by their paths alone. */
function listPossibleScripts(
  chapter: Chapter,
  files: readonly LocatedFile[],
  isOnlyChapter: boolean,
): LocatedFile[] {
  const paths = files.map(({ path }) => path);
  const isInSideFolder = createSideFolderMatcher(
    paths,
    /^(capstone|dist|suites|teaching|tests?|traces)$/,
  );
  const isInOurFolder = createOurFolderMatcher(files);
  const isInClone = isClone(files);

  return files.filter((found) => {
    const { file, path } = found;
    if (!isScriptFileName(file.name) || /[._](test|spec)\./.test(file.name)) return false;
    if (isInSideFolder(path) || isInOurFolder(path)) return false;
    // A clone has many nodes that the student didn't write.
    if (isInClone && !isCalledExercise(found) && !hasStem(found, [chapter.name])) return false;

    const named = findChapterInPath(path, [...chapters, chapter]);
    if (named) return named.name === chapter.name;
    // A project may have the handout of an instructor's own chapter that is not graded now.
    if (path.at(-3) === 'chapters' && isOwnChapterName(path.at(-2) ?? '')) return false;
    // Our own `chapters/teaching/exercises/exercise-plans.ts` is no exercise.
    return isOnlyChapter && !(isInClone && path.includes('chapters'));
  });
}

/**
 * Chapter 13's exercise only edits an earlier node, with the functions of lib/rules/node.ts. A
 * helper may import the types from there. The exercise of an own chapter imports those functions
 * from the package.
 */
const looksLikeExercise = (text: string) =>
  looksLikeNode(text) ||
  [...parseModuleOutline(text).imports.values()].some(({ from = '' }) =>
    stemOf(from).endsWith('/rules/node'),
  ) ||
  ['replacing', 'inserting'].some((name) => parseModuleOutline(text).imports.has(name));

function isUntouchedExercise(chapter: Chapter, text: string, blank: string): boolean {
  const code = normalizeCode(text);
  if (code === '') return true;
  if (code !== normalizeCode(blank)) return false;

  // If the grader runs in the student's own clone, our file is the one that they have edited.
  return findTodoLines(text).size >= listGaps(chapter).length;
}

/**
 * Whether a file came with the chapter, such as its `bug.ts` or our solution. The name alone
 * doesn't tell, because a student may well call their work on chapter 3 `voting.ts`.
 */
function isOurChapterFile(chapter: Chapter, { found, text }: CandidateFile): boolean {
  const ourFile = `chapters/${chapter.name}/${found.file.name}`;
  const solutionFile = chapterRulesFile(chapter.name);
  const folder = found.enclosingFolders.at(-1);
  const isInChapterFolder = folder?.name === chapter.name;

  if (chapter.folder) {
    if (!isInChapterFolder) return false;
    if (found.file.name === 'chapter.ts') return true;
    // In a handout, the file with the solution's name is a second blank.
    return ourFile === solutionFile && differOnlyInLayout(text, readChapterFile(chapter, ourFile));
  }

  if (isCalledExercise(found) || !existsSync(join(packageRoot, ourFile))) return false;
  if (differOnlyInLayout(text, readPackageFile(ourFile))) return true;

  // One chapter's folder from a clone may have our files as another release had them.
  const isFromClone = isInChapterFolder && folder.items().some(isCloneOnlyFolder);
  if (isFromClone) return true;

  // Students edit `bug.ts`, but it builds on our solution, which an exercise can't import.
  const importsSolution = listImportedPaths(text).some(
    (path) => stemOf(basename(path)) === stemOf(basename(solutionFile)),
  );
  return found.file.name === 'bug.ts' && importsSolution;
}

const differOnlyInLayout = (one: string, other: string) =>
  one.replace(/\s/g, '') === other.replace(/\s/g, '');

/** A chapter's folder has these subfolders in a clone, but not in a project. */
const isCloneOnlyFolder = ({ kind, name }: IntakeItem) =>
  kind === 'folder' && ['scenarios', 'teaching'].includes(name);

/** A file that another candidate imports is a helper of that candidate. */
export function isImported(found: LocatedFile, importers: readonly CandidateFile[]): boolean {
  const { name } = found.file;
  const leadsToFile = (path: string) =>
    /^\.\.?\//.test(path) &&
    // `../02-terms/terms.ts` and `../../lib/rules/node.ts` lead to files of ours.
    !/\/(lib\/[^/]+|\d\d-[^/]+)\/[^/]+$/.test(path) &&
    [stemOf(name), originalStemOf(name)].some((stem) => stemOf(path).endsWith(`/${stem}`));
  return importers.some(
    (importer) => importer.found !== found && listImportedPaths(importer.text).some(leadsToFile),
  );
}

/** Finds the chapter whose name is in a folder's or the file's name. The innermost name wins. */
export const findChapterInPath = (
  path: readonly string[],
  among: readonly Chapter[] = chapters,
): Chapter | undefined =>
  path
    .map((segment) => among.find(({ name }) => segment.toLowerCase().includes(name)))
    .findLast((chapter) => chapter !== undefined);

/** Whether this names one of our chapters, or an own chapter that the user has asked for. */
export const isChapterName = (name: string): boolean =>
  chapters.some((each) => each.name === name) || findLoadedOwnChapter(name)?.name === name;

export const isCalledExercise = ({ file }: LocatedFile): boolean =>
  /exercise(?!s)/i.test(file.name);
