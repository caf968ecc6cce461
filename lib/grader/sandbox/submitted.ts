// A submission as the bundler and the type check see it, and what its imports mean. Neither of them reads a student's disk, so
// one submission cannot read another, and it is the same program wherever it is graded.

import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { sourceMeant } from '../../root.ts';
import { ProgramError } from './errors.ts';

/** A file of a submission. */
export interface OwnFile {
  /** For messages: the path that its author knows. */
  readonly name: string;
  readonly text: string;
  /** Why it cannot be used. Then it has no text. */
  readonly problem?: string;
}

export interface Submitted {
  /** Each file by where it belongs in the notebook, without its ending: `chapters/03-voting/exercise`. */
  readonly files: ReadonlyMap<string, OwnFile>;
  /** Which of them exports the node. */
  readonly place: string;
  /** The files of the notebook that it may import, from the root. A folder ends with a slash. */
  readonly allowed: readonly string[];
  /** The root of the notebook. */
  readonly root: string;
}

/** Editors and mail programs add `.txt`, or an ending that is already there. */
export const sourceEnding = /(\.[cm]?[jt]sx?)+(\.txt)?$/i;

export const isJavaScript = ({ name }: OwnFile): boolean => /\.[cm]?jsx?(\.txt)?$/i.test(name);

/** The file at a place. Throws ProgramError if it cannot be used. */
export function fileAt({ files }: Submitted, place: string): OwnFile {
  const file = files.get(place);
  if (!file || file.problem !== undefined) throw new ProgramError(file?.problem ?? 'it is missing');
  return file;
}

/** The path from the root that an import of the package means; undefined for any other import. */
export function inPackage(path: string): string | undefined {
  if (path === 'raft-notebook') return 'apps/api/node.ts';
  return path.startsWith('raft-notebook/')
    ? posix.normalize(path.slice('raft-notebook/'.length))
    : undefined;
}

/** The place that an import means, in lowercase, because most students' disks don't tell the difference. */
export function placeMeant(path: string, importer: string): string | undefined {
  const meant = path.startsWith('.') ? posix.join(importer, '..', path) : inPackage(path);
  return meant?.replace(sourceEnding, '').replace(/\/$/, '').toLowerCase();
}

/** What stands in for the modules of Node.js that people debug with. */
const builtins = /^(?:node:)?(assert|util)(?:\/strict)?$/;

/** What an import in a file of the submission means: one of its own places, or a file of ours. Throws ProgramError if neither. */
export function resolveImport(
  { files, allowed, root }: Submitted,
  path: string,
  importer: string,
): { readonly own: string } | { readonly ours: string } {
  const [, builtin] = builtins.exec(path) ?? [];
  if (builtin) return { ours: join(root, `lib/grader/sandbox/builtins/${builtin}.ts`) };
  const place = placeMeant(path, importer);
  if (place === undefined) {
    throw new ProgramError(`'${path}' cannot be imported: a node needs nothing from outside`);
  }
  const own = [place, `${place}/index`].find((each) => files.has(each));
  if (own !== undefined) return { own };
  const file = sourceMeant(`${place}.ts`);
  if (place.startsWith('..') || !existsSync(join(root, file)))
    throw new ProgramError(`there is no file '${path}' in this submission`);
  if (allowed.some((each) => (each.endsWith('/') ? file.startsWith(each) : file === each)))
    return { ours: join(root, file) };
  throw new ProgramError(
    `${file} cannot be imported: an exercise may use lib/node/, lib/rules/ and earlier chapters`,
  );
}

/** The same submission, with another text in its exercise. */
export const withText = (submitted: Submitted, text: string): Submitted => ({
  ...submitted,
  files: new Map(submitted.files).set(submitted.place, {
    ...fileAt(submitted, submitted.place),
    text,
  }),
});
