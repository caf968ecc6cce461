// Tells whether a suite loads its submission by itself, with an import or with `gradeFile`, instead of through `underTest`.

import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, relative, resolve, sep } from 'node:path';
import { gradedPaths } from '../../api/grade.ts';
import { listImportedFiles } from '../../../lib/grader/sandbox/trusted.ts';
import { packageRoot, resolveRuntimeFile } from '../../../lib/root.ts';

const canonical = (path: string) => (existsSync(path) ? realpathSync.native(path) : resolve(path));

/** `paths` are the names of one submission. Call the result after the tests have run. */
export async function watchUseByPath(
  suite: string,
  paths: readonly string[],
): Promise<() => boolean> {
  const imported = await listImportedFiles(suite);
  const wanted = paths.map(canonical);
  // A suite gets one of our own files in its compiled form.
  wanted.push(...wanted.map((path) => resolveRuntimeFile(relative(packageRoot, path))));
  // A suite may test only a helper in the submission's own folder. Beside an `ada.ts`, or with the suite, it may be anybody's.
  const folders = wanted
    .map((path) => (/^(exercise|raft)\./.test(basename(path)) ? dirname(path) : path) + sep)
    .filter((folder) => !canonical(suite).startsWith(folder));
  const isWanted = (path: string) =>
    wanted.includes(path) || folders.some((folder) => path.startsWith(folder));
  return () => [...imported, ...gradedPaths].map(canonical).some(isWanted);
}
