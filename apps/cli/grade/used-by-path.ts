// Tells whether a suite loads its submission by itself, with an import or with `gradeFile`, instead of through `underTest`.

import { existsSync, realpathSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { gradedPaths } from '../../api/grade.ts';
import { sourceExtension } from '../../../lib/exercise/imports.ts';
import { listImportedFiles } from '../../../lib/grader/sandbox/trusted.ts';
import { root, runningFile } from '../../../lib/root.ts';

const canonical = (path: string) => (existsSync(path) ? realpathSync.native(path) : resolve(path));

const isLibrary = (path: string) =>
  path.startsWith(join(root, 'dist', sep)) || path.split(sep).includes('node_modules');

/** `paths` are the names of one submission. Call the result after the tests have run. */
export async function watchUseByPath(
  suite: string,
  paths: readonly string[],
): Promise<() => boolean> {
  const imported = await listImportedFiles(suite);
  const wanted = paths.map(canonical);
  // A suite may test only a helper: a file that the submission imports, or has in its folder.
  for (const file of wanted.filter((path) => sourceExtension.test(path))) {
    const helpers = await listImportedFiles(file).catch(() => []);
    wanted.push(...helpers.map(canonical).filter((path) => !isLibrary(path)));
  }
  // A suite gets one of our own files in its compiled form.
  wanted.push(...wanted.map((path) => runningFile(relative(root, path))));
  // In a folder that also has the suite, a helper may be the suite's own.
  const folders = wanted
    .map((path) => path + sep)
    .filter((folder) => !canonical(suite).startsWith(folder));
  const isWanted = (path: string) =>
    wanted.includes(path) || folders.some((folder) => path.startsWith(folder));
  return () => [...imported, ...gradedPaths].map(canonical).some(isWanted);
}
