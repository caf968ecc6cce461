// Finds what a verdict depends on, so that `watch` notices every save that can change it.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, posix, relative, resolve } from 'node:path';
import { gradedChapters } from '../../../chapters/chapters.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { resolvePackageImport } from '../../../lib/exercise/imports.ts';
import { listImportedPaths } from '../../../lib/exercise/module-outline.ts';
import { LruCache } from '../../../lib/lru-cache.ts';
import { packageRoot } from '../../../lib/root.ts';
import { maxSourceCharacters, decodeSavedText } from '../../../lib/saved-text.ts';
import type { Course } from '../../grader/course/course.ts';
import {
  loadCourse,
  resolveFileIgnoringCase,
  courseSettingsFile,
} from '../../grader/course/course.ts';
import { isPackageModule } from '../../grader/intake/imports.ts';
import { isScriptFileName, originalStemOf, stemOf } from '../../grader/intake/sources.ts';
import { tryOrUndefined, readFileStamp } from './saves.ts';

/** In a checkout, a student can also edit the points, and our code that exercises build on. */
const ourFolders = (): string[] =>
  existsSync(join(packageRoot, 'tools'))
    ? ['lib/node', 'lib/rules', 'chapters', ...gradedChapters.map(({ name }) => `chapters/${name}`)]
    : [];

/**
 * The folders of these scripts and of all that they import, directly or not. A folder is listed even if the imported file is missing,
 * because creating that file changes the verdict, too.
 */
export function listScriptInputFolders(scripts: readonly string[]): string[] {
  const folders = new Set(ourFolders().map((folder) => join(packageRoot, folder)));
  const files = new Set<string>();
  const add = (folder: string, name: string) => {
    folders.add(folder);
    for (const each of tryOrUndefined(() => readdirSync(folder)) ?? []) {
      if (isScriptFileName(each) && [stemOf(each), originalStemOf(each)].includes(stemOf(name))) {
        files.add(join(folder, each));
      }
    }
  };
  for (const script of scripts) add(resolve(script, '..'), basename(script));
  const project = resolve(scripts[0] ?? '', '../../..');
  for (const file of files) {
    for (const path of tryOrUndefined(() => importsIn(file)) ?? []) {
      const inProject = resolvePackageImport(path);
      if (inProject === undefined ? !path.startsWith('.') : isPackageModule(stemOf(inProject))) {
        continue;
      }
      const target = pathIn(inProject === undefined ? dirname(file) : project, inProject ?? path);
      add(dirname(target), basename(target));
      if (!isScriptFileName(basename(target))) add(target, 'index');
    }
  }
  return [...folders];
}

/** The folders with Python or Go, from this one down. It enters only those that the code above them names, so a virtual environment costs nothing. */
export function listProgramFolders(folder: string, codeAbove = ''): string[] {
  const items = tryOrUndefined(() => readdirSync(folder, { withFileTypes: true })) ?? [];
  const sources = items.filter(({ name }) => /\.(py|go)$/.test(name));
  const code =
    codeAbove +
    sources
      .map(({ name }) => tryOrUndefined(() => readFileSync(join(folder, name), 'utf8')))
      .join('\n');
  const below = items
    // Each check writes a debug.py into graded.
    .filter((item) => item.isDirectory() && item.name !== 'graded' && code.includes(item.name))
    .flatMap(({ name }) => listProgramFolders(join(folder, name), code));
  return sources.length > 0 ? [folder, ...below] : below;
}

/** By each file's stamp, so that a save doesn't parse all earlier exercises again. */
const knownImports = new LruCache<string[]>(200);

/** Our own files are not parsed, because that would delay each verdict, and `ourFolders` has what they import. */
function importsIn(file: string): string[] {
  if (isPackageModule(stemOf(relative(packageRoot, file).replaceAll('\\', '/')))) return [];
  const stamp = readFileStamp(file);
  if (stamp === undefined) return [];
  const paths =
    knownImports.get(stamp) ??
    listImportedPaths(decodeSavedText(readFileSync(file)).slice(0, maxSourceCharacters));
  knownImports.set(stamp, paths);
  return paths;
}

/** Like the grader, this ignores the letter case of an import. */
const pathIn = (folder: string, path: string): string =>
  posix
    .normalize(path)
    .split('/')
    .reduce((at, name) => {
      const found = tryOrUndefined(() => resolveFileIgnoringCase(at, name.toLowerCase()));
      return found !== undefined && existsSync(found) ? found : join(at, name);
    }, folder);

/** Returns a function that gives the course as it is saved now. Reading a course runs its tests, so that is only done after a change. */
export async function createCourseReloader(
  counting: readonly Assignment[],
): Promise<() => Promise<Course>> {
  const suites = counting.flatMap(({ name }) => [`${name}/course.ts`, `${name}/course.js`]);
  const files = ['points.json', courseSettingsFile, ...suites];
  const stamps = () =>
    files.map((file) => readFileStamp(pathIn(packageRoot, `chapters/${file}`))).join();
  const read = async () => ({ stamps: stamps(), course: await loadCourse(undefined, counting) });
  let latest = await read();
  return async () => {
    if (stamps() !== latest.stamps) latest = await read();
    return latest.course;
  };
}
