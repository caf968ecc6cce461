// A tape suite normally gets the submission from our helper `underTest`. But a suite can also load
// the submission by its path, with an import or with `gradeFile`. This detects such a use, so that
// `raft-notebook test` can tell whether a suite has used the submission at all.

import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, relative, resolve, sep } from 'node:path';
import { gradedPaths } from '../../api/grade.ts';
import { listImportedFiles } from '../../../lib/grader/in-process/trusted.ts';
import { packageRoot, resolveRuntimeFile } from '../../../lib/files/root.ts';

/**
 * `submissionPaths` all name the same submission, such as a folder and the file chosen in it. Call
 * the returned function after the tests have run, because `gradeFile` adds to `gradedPaths`.
 */
export async function watchUseByPath(
  suite: string,
  submissionPaths: readonly string[],
): Promise<() => boolean> {
  const importedPaths = await listImportedFiles(suite);

  // If the submission is a file of this package, a suite imports its compiled form.
  const sourcePaths = submissionPaths.map(canonicalize);
  const compiledPaths = sourcePaths.map((path) => resolveRuntimeFile(relative(packageRoot, path)));
  const paths = [...sourcePaths, ...compiledPaths];

  // A suite may import just one of the student's helper files, so the submission's whole folder
  // counts. A folder that also holds the suite is left out, as its helpers may be the teacher's.
  const folders = paths
    .map(folderPrefixOf)
    .filter((folder) => !canonicalize(suite).startsWith(folder));

  const isInSubmission = (path: string) =>
    paths.includes(path) || folders.some((folder) => path.startsWith(folder));
  return () => [...importedPaths, ...gradedPaths].map(canonicalize).some(isInSubmission);
}

/**
 * Returns the prefix of the paths that belong to a submission: `ada/` for `ada`, `ada/exercise.ts`,
 * or `ada/raft.py`. A file with another name, such as `ada.ts`, may lie among other students'
 * files. Its prefix is `ada.ts/`, which deliberately matches nothing.
 */
function folderPrefixOf(path: string): string {
  const hasStandardName = /^(exercise|raft)\./.test(basename(path));
  return (hasStandardName ? dirname(path) : path) + sep;
}

function canonicalize(path: string): string {
  return existsSync(path) ? realpathSync.native(path) : resolve(path);
}
