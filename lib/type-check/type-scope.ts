// Decides what the TypeScript compiler sees when it checks a submission: its options, the files on
// disk that it may read, and the files that a student's imports resolve to.

import { join } from 'node:path';
import { ProgramError } from '../student-code/errors.ts';
import type { SubmittedProgram } from '../student-code/submitted.ts';
import { resolveSubmissionImport } from '../student-code/submitted.ts';

/**
 * Written as in a tsconfig.json. Students get the standard `strict`, and not our stricter rules.
 */
export const submissionCompilerOptions = {
  target: 'es2023',
  lib: ['es2023'],
  module: 'preserve',
  moduleResolution: 'bundler',
  moduleDetection: 'force',
  allowImportingTsExtensions: true,
  noEmit: true,
  strict: true,
  skipLibCheck: true,
  types: [],
};

/** The compiler writes every path with forward slashes, also on Windows. */
export const toForwardSlashes = (path: string): string => path.replaceAll('\\', '/');

export const submissionGlobalsPath = (root: string): string =>
  toForwardSlashes(join(root, 'lib/grader/sandbox/submission-globals.d.ts'));

/**
 * A type error may quote a file's contents. So a submission must not make the compiler read
 * anything but our source and the compiler's own library. Even there, it may not read a file named
 * `course.ts`, which holds a course's tests, including the hidden ones.
 */
export function mayCompilerRead(path: string, root: string, libraryFolder: string): boolean {
  if (!path.endsWith('.ts') || path.endsWith('/course.ts')) return false;

  const sourceFolders = ['apps/api', 'lib', 'chapters'].map((name) => join(root, name));
  return [...sourceFolders, libraryFolder].some((folder) =>
    path.startsWith(`${toForwardSlashes(folder)}/`),
  );
}

/**
 * Resolves a student's import to a path for the compiler, or to undefined if the file is missing or
 * not allowed. `toCompilerPath` converts the module path of a student's file (see submitted.ts).
 */
export function resolveAllowedImport(
  submitted: SubmittedProgram,
  path: string,
  importer: string,
  toCompilerPath: (modulePath: string) => string,
): string | undefined {
  try {
    // `carried` lists the student's earlier exercises. They have their types checked in their own
    // chapters, so we leave them out, and an import of our solution isn't redirected to them.
    const resolved = resolveSubmissionImport({ ...submitted, carried: [] }, path, importer);
    // `own` is the module path of a student's file, and `ours` the absolute path of one of ours.
    return 'own' in resolved ? toCompilerPath(resolved.own) : toForwardSlashes(resolved.ours);
  } catch (error) {
    if (error instanceof ProgramError) return undefined;
    throw error;
  }
}
