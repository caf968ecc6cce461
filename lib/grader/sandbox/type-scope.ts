// What the compiler sees when it checks a submission: its options, the files of ours that it may read, and what imports mean.

import { join } from 'node:path';
import { ProgramError } from './errors.ts';
import type { SubmittedProgram } from './submitted.ts';
import { resolveSubmissionImport } from './submitted.ts';

/** As in a tsconfig.json. Students get what `strict` means everywhere else, and not our stricter rules. */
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

/** A mistake may quote what a file says, so a submission must not make us read any but ours and the compiler's own library. */
export const mayCompilerRead = (path: string, root: string, library: string): boolean =>
  /(?<!\/course)\.ts$/.test(path) &&
  [...['apps/api', 'lib', 'chapters', 'compat'].map((folder) => join(root, folder)), library].some(
    (folder) => path.startsWith(`${toForwardSlashes(folder)}/`),
  );

/** The file that a submission means by an import, if it may import it. `seenAs` gives the path of one of its own places. */
export function resolveAllowedImport(
  submitted: SubmittedProgram,
  path: string,
  importer: string,
  seenAs: (place: string) => string,
): string | undefined {
  try {
    // An earlier exercise has its types checked in its own chapter.
    const meant = resolveSubmissionImport({ ...submitted, carried: [] }, path, importer);
    return 'own' in meant ? seenAs(meant.own) : toForwardSlashes(meant.ours);
  } catch (error) {
    if (error instanceof ProgramError) return undefined;
    throw error;
  }
}
