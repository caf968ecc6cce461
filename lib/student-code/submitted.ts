// Defines a submission as the bundler and the type check see it, and resolves its imports. Neither
// of them reads a student's disk, so one submission cannot read another, and it is the same program
// wherever it is graded.
//
// A file is identified by its module path: where it belongs in the notebook (this package), without
// its extension, such as `chapters/03-voting/exercise`.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { StudentSource } from '../exercise/earlier-exercises.ts';
import { linkStudentSource } from '../exercise/earlier-exercises.ts';
import type { EarlierExerciseSource, NamedSourceFile } from '../exercise/imports.ts';
import { findEarlierExerciseFile, toNamesakePath, resolveImportPath } from '../exercise/imports.ts';
import { resolvePackageSource, readPackageFile } from '../files/root.ts';
import { ProgramError } from './errors.ts';

/** A file of a submission. */
export interface SubmissionFile extends NamedSourceFile {
  /** Why the file cannot be used, if so. Then it has no text. */
  readonly problem?: string;
}

export interface SubmittedEarlierExercise extends EarlierExerciseSource {
  readonly files: ReadonlyMap<string, SubmissionFile>;
}

/** A node in TypeScript or JavaScript, which is bundled from its files. */
export interface SubmittedProgram {
  readonly kind: 'script';
  /** The student's files, by module path. */
  readonly files: ReadonlyMap<string, SubmissionFile>;
  /** The module path of the exercise, the file that exports the node. */
  readonly place: string;
  /**
   * The notebook's files that the student may import, from its root. A folder ends with a slash.
   */
  readonly allowed: readonly string[];
  /** The root of the notebook. */
  readonly root: string;
  /** The student's earlier exercises, if this exercise builds on those instead of our solutions. */
  readonly carried?: readonly SubmittedEarlierExercise[];
}

export const isJavaScript = ({ name }: SubmissionFile): boolean =>
  /\.[cm]?jsx?(\.txt)?$/i.test(name);

/** Finds a file that the student wrote, in this submission or in an earlier exercise. */
export function findSubmittedFile(
  { files, carried = [] }: SubmittedProgram,
  modulePath: string,
): SubmissionFile | undefined {
  const earlierExercise = carried.find(
    ({ chapter }) => modulePath === `chapters/${chapter}/exercise`,
  );
  if (earlierExercise) return earlierExercise;

  const fileOfSubmission = files.get(modulePath);
  if (fileOfSubmission) return fileOfSubmission;

  // An earlier exercise brings along the student's other files that it needs.
  return carried.find((each) => each.files.has(modulePath))?.files.get(modulePath);
}

/**
 * Looks for a student's file, then for a generated module that puts an earlier exercise in place of
 * our solution, and last for a file of our chapters on disk.
 */
function findStudentOrChapterFile(
  submitted: SubmittedProgram,
  modulePath: string,
): SubmissionFile | undefined {
  const file =
    findSubmittedFile(submitted, modulePath) ??
    findEarlierExerciseFile(modulePath, submitted.carried ?? []);
  if (file || !modulePath.startsWith('chapters/')) return file;

  const name = resolvePackageSource(`${modulePath}.ts`);
  return existsSync(join(submitted.root, name))
    ? { name, text: readPackageFile(name), isPackageFile: true }
    : undefined;
}

/** Finds a student's file or a file of our chapters. Throws ProgramError if it cannot be used. */
export function requireSubmissionFile(
  submitted: SubmittedProgram,
  modulePath: string,
): SubmissionFile {
  const file = findStudentOrChapterFile(submitted, modulePath);
  if (!file || file.problem !== undefined) throw new ProgramError(file?.problem ?? 'it is missing');
  return file;
}

/** Collects the source of the exercise, and of what it imports. */
export function linkSubmittedSource(submitted: SubmittedProgram): StudentSource {
  const { place, carried = [] } = submitted;
  const find = (modulePath: string) =>
    findStudentOrChapterFile(submitted, modulePath) ??
    findSubmittedFile(submitted, `${modulePath}/index`);
  const resolve = (path: string, importer: string) =>
    findNamesake(submitted, path, importer) ?? resolveImportPath(path, importer, carried);

  const source = linkStudentSource(place, carried, find, resolve);
  if (!source) throw new ProgramError('it is missing');
  return source;
}

/** Whether `SubmittedProgram.allowed` covers a file of ours, given by its path from the root. */
export const isImportAllowed = (allowed: readonly string[], file: string): boolean =>
  allowed.some((each) => (each.endsWith('/') ? file.startsWith(each) : file === each));

/**
 * A namesake is a student's file that has the same name as a file of ours, and so is stored under a
 * different module path. Returns that path if the import refers to a namesake.
 */
function findNamesake(
  submitted: SubmittedProgram,
  path: string,
  importer: string,
): string | undefined {
  // Our own files, and paths that begin with `raft-notebook/`, always mean ours.
  if (!path.startsWith('.') || !findSubmittedFile(submitted, importer)) return undefined;

  const modulePath = resolveImportPath(path, importer) ?? '';
  const namesake = [modulePath, `${modulePath}/index`]
    .map(toNamesakePath)
    .find((each) => findSubmittedFile(submitted, each));
  if (namesake === undefined) return undefined;

  // From another chapter, an import of a file that we offer means our file. For example, the
  // student's chapter 4 may have its own `storing.ts`, but `../04-replication/storing.ts` in
  // chapter 5 still means ours. The chapter is the second part of a module path.
  const isWithinChapter = modulePath.split('/')[1] === importer.split('/')[1];
  const meansPackageFile =
    !isWithinChapter &&
    isImportAllowed(submitted.allowed, resolvePackageSource(`${modulePath}.ts`));
  return meansPackageFile ? undefined : namesake;
}

/** The Node.js modules that people debug with. lib/grader/sandbox/builtins/ has stand-ins. */
const builtinModules = /^(?:node:)?(assert|util)(?:\/strict)?$/;

/**
 * Resolves an import. The result is either `own`, a module path to load with
 * `requireSubmissionFile`, or `ours`, the absolute path of a package file that is used as it is.
 * Throws ProgramError if the file is missing or not allowed.
 */
export function resolveSubmissionImport(
  submitted: SubmittedProgram,
  path: string,
  importer: string,
): { readonly own: string } | { readonly ours: string } {
  const { allowed, root, carried = [] } = submitted;
  const [, builtin] = builtinModules.exec(path) ?? [];
  if (builtin) return { ours: join(root, `lib/grader/sandbox/builtins/${builtin}.ts`) };

  const modulePath = resolveImportPath(path, importer);
  if (modulePath === undefined) {
    throw new ProgramError(
      `'${path}' cannot be imported: a node must not use outside packages or modules`,
    );
  }

  const own =
    [modulePath, `${modulePath}/index`].find((each) => findSubmittedFile(submitted, each)) ??
    findNamesake(submitted, path, importer);
  if (own !== undefined) return { own };

  const file = resolvePackageSource(`${modulePath}.ts`);
  if (modulePath.startsWith('..') || !existsSync(join(root, file))) {
    throw new ProgramError(`there is no file '${path}' in this submission`);
  }

  const hasEarlierExercises = carried.length > 0;
  // With earlier exercises, the imports of our own chapters are resolved here too (see below). The
  // list of allowed files applies only to the student's imports.
  const isImportedByPackage = hasEarlierExercises && !findSubmittedFile(submitted, importer);
  if (!isImportAllowed(allowed, file) && !isImportedByPackage) {
    throw new ProgramError(
      `${file} cannot be imported: an exercise can import only from lib/node/, lib/rules/, and earlier chapters`,
    );
  }

  // Our chapters must build on the student's earlier exercises too. So a chapter's file is returned
  // as `own`, which sends its imports through this function. Given `carried`, `resolveImportPath`
  // redirects an import of our solution to the student's version.
  if (hasEarlierExercises && file.startsWith('chapters/')) {
    return { own: resolveImportPath(`raft-notebook/${file}`, importer, carried) ?? modulePath };
  }
  return { ours: join(root, file) };
}
