// A submission as the bundler and the type check see it, and what its imports mean. Neither of them reads a student's disk, so
// one submission cannot read another, and it is the same program wherever it is graded.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { StudentSource } from '../../exercise/earlier-exercises.ts';
import { linkStudentSource } from '../../exercise/earlier-exercises.ts';
import type { EarlierExerciseSource, NamedSourceFile } from '../../exercise/imports.ts';
import {
  findEarlierExerciseFile,
  toNamesakePath,
  resolveImportPath,
} from '../../exercise/imports.ts';
import { resolvePackageSource, readPackageFile } from '../../root.ts';
import { ProgramError } from './errors.ts';

/** A file of a submission. */
export interface SubmissionFile extends NamedSourceFile {
  /** Why it cannot be used. Then it has no text. */
  readonly problem?: string;
}

export interface SubmittedEarlierExercise extends EarlierExerciseSource {
  readonly files: ReadonlyMap<string, SubmissionFile>;
}

export interface SubmittedProgram {
  /** Each file by where it belongs in the notebook, without its ending: `chapters/03-voting/exercise`. */
  readonly files: ReadonlyMap<string, SubmissionFile>;
  /** Which of them exports the node. */
  readonly place: string;
  /** The files of the notebook that it may import, from the root. A folder ends with a slash. */
  readonly allowed: readonly string[];
  /** The root of the notebook. */
  readonly root: string;
  /** The student's earlier exercises, if it builds on those. */
  readonly carried?: readonly SubmittedEarlierExercise[];
}

export const isJavaScript = ({ name }: SubmissionFile): boolean =>
  /\.[cm]?jsx?(\.txt)?$/i.test(name);

/** The file at a place, if the student wrote it. */
export const findSubmittedFile = (
  { files, carried = [] }: SubmittedProgram,
  place: string,
): SubmissionFile | undefined =>
  carried.find(({ chapter }) => place === `chapters/${chapter}/exercise`) ??
  files.get(place) ??
  carried.find((each) => each.files.has(place))?.files.get(place);

function anyFileAt(submitted: SubmittedProgram, place: string): SubmissionFile | undefined {
  const file =
    findSubmittedFile(submitted, place) ?? findEarlierExerciseFile(place, submitted.carried ?? []);
  if (file || !place.startsWith('chapters/')) return file;
  const name = resolvePackageSource(`${place}.ts`);
  return existsSync(join(submitted.root, name))
    ? { name, text: readPackageFile(name), isPackageFile: true }
    : undefined;
}

/** The file at a place. Throws ProgramError if it cannot be used. */
export function requireSubmissionFile(submitted: SubmittedProgram, place: string): SubmissionFile {
  const file = anyFileAt(submitted, place);
  if (!file || file.problem !== undefined) throw new ProgramError(file?.problem ?? 'it is missing');
  return file;
}

/** The source of the exercise, and of what it imports. */
export function linkSubmittedSource(submitted: SubmittedProgram): StudentSource {
  const { place, carried = [] } = submitted;
  const find = (at: string) =>
    anyFileAt(submitted, at) ?? findSubmittedFile(submitted, `${at}/index`);
  const resolve = (path: string, importer: string) =>
    findNamesake(submitted, path, importer) ?? resolveImportPath(path, importer, carried);

  const source = linkStudentSource(place, carried, find, resolve);
  if (!source) throw new ProgramError('it is missing');
  return source;
}

/** Whether the list of `Submitted.allowed` covers a file of ours, given by its path from the root. */
export const isImportAllowed = (allowed: readonly string[], file: string): boolean =>
  allowed.some((each) => (each.endsWith('/') ? file.startsWith(each) : file === each));

/** Returns the place of the student's file that an import means, if ours has the same name. */
function findNamesake(
  submitted: SubmittedProgram,
  path: string,
  importer: string,
): string | undefined {
  // Our own files, and paths that begin with `raft-notebook/`, always mean ours.
  if (!path.startsWith('.') || !findSubmittedFile(submitted, importer)) return undefined;

  const place = resolveImportPath(path, importer) ?? '';
  const namesake = [place, `${place}/index`]
    .map(toNamesakePath)
    .find((each) => findSubmittedFile(submitted, each));
  if (namesake === undefined) return undefined;

  // If chapter 5 builds on the student's chapter 4, that brings its `storing.ts` along. Chapter 5
  // itself may import our `../04-replication/storing.ts`, and still gets that.
  const isWithinChapter = place.split('/')[1] === importer.split('/')[1];
  const meansOurs =
    !isWithinChapter && isImportAllowed(submitted.allowed, resolvePackageSource(`${place}.ts`));
  return meansOurs ? undefined : namesake;
}

/** What stands in for the modules of Node.js that people debug with. */
const builtins = /^(?:node:)?(assert|util)(?:\/strict)?$/;

/** What an import in a file of the submission means: a place for `requireSubmissionFile`, or a file of ours that is used as it is. Throws ProgramError if neither. */
export function resolveSubmissionImport(
  submitted: SubmittedProgram,
  path: string,
  importer: string,
): { readonly own: string } | { readonly ours: string } {
  const { allowed, root, carried = [] } = submitted;
  const [, builtin] = builtins.exec(path) ?? [];
  if (builtin) return { ours: join(root, `lib/grader/sandbox/builtins/${builtin}.ts`) };
  const place = resolveImportPath(path, importer);
  if (place === undefined) {
    throw new ProgramError(`'${path}' cannot be imported: a node needs nothing from outside`);
  }
  const own =
    [place, `${place}/index`].find((each) => findSubmittedFile(submitted, each)) ??
    findNamesake(submitted, path, importer);
  if (own !== undefined) return { own };
  const file = resolvePackageSource(`${place}.ts`);
  if (place.startsWith('..') || !existsSync(join(root, file))) {
    throw new ProgramError(`there is no file '${path}' in this submission`);
  }
  const isByUs = carried.length > 0 && !findSubmittedFile(submitted, importer);
  if (!isImportAllowed(allowed, file) && !isByUs) {
    throw new ProgramError(
      `${file} cannot be imported: an exercise may use lib/node/, lib/rules/ and earlier chapters`,
    );
  }
  // Our chapters build on the student's exercises too, so their imports must come through here.
  return carried.length > 0 && file.startsWith('chapters/')
    ? { own: resolveImportPath(`raft-notebook/${file}`, importer, carried) ?? place }
    : { ours: join(root, file) };
}

/** The same submission, with another text in its exercise. */
export const withExerciseText = (submitted: SubmittedProgram, text: string): SubmittedProgram => ({
  ...submitted,
  files: new Map(submitted.files).set(submitted.place, {
    ...requireSubmissionFile(submitted, submitted.place),
    text,
  }),
});
