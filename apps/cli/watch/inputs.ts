// Finds the files that a grading depends on, so that `watch` notices every save that can change the
// result: the scripts that an exercise imports, and the "course", which is the points and any tests
// that a teacher has added. A file's "stamp" is a string that changes whenever the file is saved.

import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, posix, relative, resolve } from 'node:path';
import { readSavedTextOrEmpty } from '../../../lib/files/read-text.ts';
import { gradedChapters } from '../../../chapters/chapters.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { resolvePackageImport } from '../../../lib/exercise/imports.ts';
import { listImportedPaths } from '../../../lib/exercise/module-outline.ts';
import { LruCache } from '../../../lib/grader/lru-cache.ts';
import { packageRoot } from '../../../lib/files/root.ts';
import { maxSourceCharacters } from '../../../lib/files/saved-text.ts';
import type { Course } from '../../grader/course/course.ts';
import {
  loadCourse,
  resolveFileIgnoringCase,
  courseSettingsFile,
} from '../../grader/course/course.ts';
import { isPackageModule } from '../../grader/intake/imports.ts';
import { isScriptFileName, originalStemOf, stemOf } from '../../grader/intake/sources.ts';
import { tryOrUndefined, readFileStamp } from './saves.ts';

/**
 * Lists the folders of these scripts and of everything that they import, directly or not. The first
 * script is the exercise. A folder is listed even if the imported file is missing, because creating
 * that file changes the result, too.
 */
export function listScriptInputFolders(scripts: readonly string[]): string[] {
  const folders = new Set(listEditablePackageFolders());
  const files = new Set<string>();
  const addModule = (folder: string, name: string) => {
    folders.add(folder);
    for (const file of listMatchingScripts(folder, name)) files.add(file);
  };
  for (const script of scripts) addModule(resolve(script, '..'), basename(script));

  // The exercise is at <project>/chapters/<chapter>/exercise.ts.
  const project = resolve(scripts[0] ?? '', '../../..');

  // The loop also visits the files that are added to the set while it runs.
  for (const file of files) {
    for (const specifier of tryOrUndefined(() => readImports(file)) ?? []) {
      const target = resolveStudentImport(specifier, file, project);
      if (target === undefined) continue;

      addModule(dirname(target), basename(target));
      // An import without an extension may also name a folder.
      if (!isScriptFileName(basename(target))) addModule(target, 'index');
    }
  }
  return [...folders];
}

/** In a clone of our repository, a student can also edit the points and our own code. */
function listEditablePackageFolders(): string[] {
  const isCheckout = existsSync(join(packageRoot, 'tools'));
  if (!isCheckout) return [];

  const chapterFolders = gradedChapters.map(({ name }) => `chapters/${name}`);
  return ['lib/node', 'lib/rules', 'chapters', ...chapterFolders].map((folder) =>
    join(packageRoot, folder),
  );
}

/** Lists the files that a module's name may mean. For `util.js`: `util.ts`, or `Util (1).ts`. */
function listMatchingScripts(folder: string, moduleName: string): string[] {
  const stem = stemOf(moduleName);
  const names = tryOrUndefined(() => readdirSync(folder)) ?? [];
  return names
    .filter(
      (name) => isScriptFileName(name) && (stemOf(name) === stem || originalStemOf(name) === stem),
    )
    .map((name) => join(folder, name));
}

/** Returns undefined for an import of another package, or of one of our own modules. */
function resolveStudentImport(
  specifier: string,
  importer: string,
  project: string,
): string | undefined {
  // `raft-notebook/mine/half.ts` is a path from the project's root.
  const pathInProject = resolvePackageImport(specifier);
  if (pathInProject !== undefined) {
    return isPackageModule(stemOf(pathInProject))
      ? undefined
      : joinIgnoringCase(project, pathInProject);
  }
  return specifier.startsWith('.') ? joinIgnoringCase(dirname(importer), specifier) : undefined;
}

/** This cache spares each save from parsing all earlier exercises again. */
const importsByStamp = new LruCache<string[]>(200);

function readImports(file: string): string[] {
  // Parsing our own files would delay each result, and there is no need: the folders that they
  // import from are in `listEditablePackageFolders`.
  const pathInPackage = relative(packageRoot, file).replaceAll('\\', '/');
  if (isPackageModule(stemOf(pathInPackage))) return [];

  const stamp = readFileStamp(file);
  if (stamp === undefined) return [];

  const specifiers =
    importsByStamp.get(stamp) ??
    listImportedPaths(readSavedTextOrEmpty(file).slice(0, maxSourceCharacters));
  importsByStamp.set(stamp, specifiers);
  return specifiers;
}

/** Like the grader, this ignores the letter case of a path. Missing parts keep their spelling. */
function joinIgnoringCase(folder: string, path: string): string {
  let joined = folder;
  for (const name of posix.normalize(path).split('/')) {
    const match = tryOrUndefined(() => resolveFileIgnoringCase(joined, name.toLowerCase()));
    joined = match !== undefined && existsSync(match) ? match : join(joined, name);
  }
  return joined;
}

/**
 * Returns a function that gives the course as it is saved at that moment. Loading a course runs its
 * tests, so it is loaded again only after one of its files has changed.
 */
export async function createCourseReloader(
  assignments: readonly Assignment[],
): Promise<() => Promise<Course>> {
  const suites = assignments.flatMap(({ name }) => [`${name}/course.ts`, `${name}/course.js`]);
  const files = ['points.json', courseSettingsFile, ...suites];
  const readStamps = () =>
    files.map((file) => readFileStamp(joinIgnoringCase(packageRoot, `chapters/${file}`))).join();
  const load = async () => ({
    stamps: readStamps(),
    course: await loadCourse(undefined, assignments),
  });

  let latest = await load();
  return async () => {
    if (readStamps() !== latest.stamps) latest = await load();
    return latest.course;
  };
}
