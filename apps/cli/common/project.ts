// Finds the project, so that commands work from any of its subfolders. The project is the folder
// with a student's exercises: a checkout of this repository, or a folder that `init` has made.

import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import { resolveChapterFile } from '../../../lib/chapter/own-chapter.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { findTodoLines } from '../../../lib/exercise/gaps.ts';
import { readSavedTextOrEmpty } from '../../../lib/files/read-text.ts';
import { packageRoot } from '../../../lib/files/root.ts';
import { formatChapterPath } from '../../../lib/terminal/chapter-path.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import {
  isRunByNpmScript,
  formatCommand,
  quoteForShell,
} from '../../../lib/terminal/format-command.ts';

/**
 * Resolves a default path in the project, or in the current folder if there is no project. The
 * result is relative to the current folder.
 */
export const resolveInProject = (path: string): string =>
  relative('', join(findProjectFolder() ?? '', path));

/** Like `resolveInProject`, but throws UsageError if there is no project. */
export function requireProjectPath(path: string): string {
  // The relative path of the current folder itself is empty, so it is spelled as a dot.
  if (findProjectFolder() !== undefined) return resolveInProject(path) || '.';

  throw new UsageError(
    `There are no exercises in this folder. Change to the folder with your exercises, or pass their path if the command takes one. If you have no exercises yet, create them with:\n  ${formatCommand('init')} my-raft`,
  );
}

/** Where the student works on a chapter's exercise. The file may not exist. */
export const resolveExercisePath = (chapter: Chapter): string =>
  chapter.folder === undefined
    ? resolveInProject(exerciseFile(chapter))
    : relative('', resolveChapterFile(chapter, exerciseFile(chapter)));

/** Like `resolveExercisePath`, but throws UsageError if there is no project or handout. */
export function requireExercisePath(chapter: Chapter): string {
  if (chapter.folder === undefined) return requireProjectPath(exerciseFile(chapter));
  if (chapter.recorded) return resolveExercisePath(chapter);

  const folder = quoteForShell(formatChapterPath(chapter.folder));
  throw new UsageError(
    [
      `The folder ${folder} has the chapter's solution, but no exercise. To check the chapter:`,
      `  ${formatCommand('grade')} --solution --chapter ${folder}`,
      'To work on it as a student would, make the handout, and work there:',
      `  ${formatCommand('init')} handout --chapter ${folder}`,
    ].join('\n'),
  );
}

/**
 * Whether a student's project has a todo left in the exercise of one of these chapters. A checkout
 * doesn't count, because it has the blank exercises even if its owner only reads.
 */
export function hasTodosInProject(chapterNames: readonly string[]): boolean {
  const folder = findProjectFolder();
  if (folder === undefined || relative(folder, packageRoot) === '') return false;

  return chapterNames.some((name) => {
    const text = readSavedTextOrEmpty(join(folder, exerciseFile({ name })));
    return findTodoLines(text).size > 0;
  });
}

/** Searches upward from the current folder for a folder with exercises. */
export function findProjectFolder(): string | undefined {
  // This package's npm scripts run in a checkout, which is then the project.
  if (isRunByNpmScript()) return packageRoot;

  for (let folder = process.cwd(); ; folder = dirname(folder)) {
    // The installed package has exercises, too, but they are not the student's work.
    const isInstalledPackage = folder.endsWith(join('node_modules', 'raft-notebook'));
    if (hasExercises(folder) && !isInstalledPackage) return folder;

    const isRoot = folder === dirname(folder);
    if (isRoot) return undefined;
  }
}

function hasExercises(folder: string): boolean {
  const chapters = join(folder, 'chapters');
  try {
    return readdirSync(chapters).some((name) => existsSync(join(chapters, name, 'exercise.ts')));
  } catch {
    return false;
  }
}
