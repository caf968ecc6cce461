// Finds the exercises that a path holds: one file, a folder in the shape of chapters/, or a folder of many submissions.

import { lstatSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, extname, isAbsolute, join, relative, resolve } from 'node:path';
import { chapters } from '../chapters/chapters.ts';
import { oneLine } from '../lib/report/clean.ts';
import type { Program } from '../lib/sandbox/process-node.ts';
import type { Chapter } from '../lib/scenario/scenario.ts';
import { UsageError } from '../lib/terminal/flags.ts';
import { exerciseFile } from '../lib/scenario/files.ts';

/** The work of one student. */
export interface Submission {
  /** For files and tables: `alice`. */
  readonly name: string;
  readonly path: string;
  /** The chapters that count. */
  readonly chapters: readonly Chapter[];
  /** For each of these chapters, the file with the exercise, where there is one. */
  readonly exercises: ReadonlyMap<Chapter, string>;
  /** How to start the node, if it is a program in another language. Its exercises are the folder in which it runs. */
  readonly program?: Omit<Program, 'folder'>;
  /** The chapter in whose folder its imports are resolved, if not the one that is graded. */
  readonly importsAs?: Chapter;
  /** Why there is no exercise at all. */
  readonly problem?: string;
}

/** Nothing that can be graded is at a path: a mistake of who handed it in, and not of who grades it. */
export class NothingHandedIn extends UsageError {}

/** A submission that holds nothing, and why; it counts for what was asked for, or for all chapters. */
export function emptySubmission(
  path: string,
  asked: readonly Chapter[],
  problem: string,
): Submission {
  const counting = asked.length > 0 ? asked : chapters;
  return { name: nameOf(path), path, chapters: counting, exercises: new Map(), problem };
}

/**
 * The submission at a path. A file counts for the chapter that was asked for, or that its path names; a folder for all
 * that were asked for, or for all there are. Throws NothingHandedIn when there is no exercise, and UsageError when it
 * is not clear of which chapter it is.
 */
export function submissionAt(path: string, asked: readonly Chapter[]): Submission {
  const name = nameOf(path);
  if (isFile(path)) return oneExercise(name, path, path, asked);
  if (!isFolder(path)) throw new NothingHandedIn(`There is no file or folder ${shownPath(path)}.`);
  const alone = exerciseIn(path, 'exercise');
  if (alone !== undefined && (asked.length === 1 || (asked.length === 0 && namedBy(path)))) {
    return oneExercise(name, path, alone, asked);
  }
  const wanted = asked.length > 0 ? asked : chapters;
  const exercises = new Map<Chapter, string>();
  for (const chapter of wanted) {
    const found =
      exerciseIn(path, chapter.name, 'exercise') ??
      exerciseIn(path, 'chapters', chapter.name, 'exercise') ??
      exerciseIn(path, chapter.name);
    if (found !== undefined) exercises.set(chapter, found);
  }
  if (exercises.size === 0) throw new NothingHandedIn(noExercise(path, wanted));
  return { name, path, chapters: wanted, exercises };
}

/** What was expected in a folder, and the first few things that it holds instead. */
function noExercise(folder: string, wanted: readonly Chapter[]): string {
  const [{ name } = { name: 'NN-topic' }] = wanted;
  const alone = wanted.length === 1 ? ['exercise.ts'] : [];
  const names = [...alone, `${name}/exercise.ts`, `${name}.ts`];
  const expected = `${names.slice(0, -1).join(', ')} or ${names.at(-1) ?? ''}`;
  const held = readdirSync(folder)
    .filter((entry) => !entry.startsWith('.'))
    .sort();
  // A student chose these names: nothing in them may reach a terminal as it is.
  const first = held.slice(0, 3).map((entry) => oneLine(entry, 60));
  const found = [...first, ...(held.length > 3 ? ['…'] : [])].join(', ');
  const instead = found === '' ? 'it is empty' : `found ${found}`;
  return `${shownPath(folder)} holds no exercise; expected ${expected}, ${instead}.`;
}

/** What a command line says about a program in another language. */
export interface ProgramFlags {
  readonly exec?: string;
  readonly build?: string;
}

/** Finds the submission at a path: exercises, or a program in another language that runs there. */
export function finderFor({ exec, build }: ProgramFlags): typeof submissionAt {
  if (exec === undefined) {
    if (build !== undefined) throw new UsageError('--build can only be used with --exec.');
    return submissionAt;
  }
  if (process.platform === 'win32') {
    throw new UsageError('--exec needs a POSIX shell and named pipes. On Windows, run it in WSL.');
  }
  const program = { command: exec, ...(build !== undefined && { build }) };
  return (path, asked) => {
    if (asked.length === 0)
      throw new UsageError('Say which chapter it is with --chapter N, or use --features.');
    if (!isFolder(path)) throw new NothingHandedIn(`There is no folder ${shownPath(path)}.`);
    const exercises = new Map(asked.map((chapter) => [chapter, path]));
    return { name: nameOf(path), path, chapters: asked, exercises, program };
  };
}

function oneExercise(
  name: string,
  path: string,
  file: string,
  asked: readonly Chapter[],
): Submission {
  if (!['.ts', '.js'].includes(extname(file))) {
    throw new NothingHandedIn(`${shownPath(file)} is neither a .ts nor a .js file.`);
  }
  const named = namedBy(path);
  const [chapter, ...more] = asked.length > 0 || !named ? asked : [named];
  if (!chapter || more.length > 0) {
    throw new UsageError(
      `${shownPath(path)} is one exercise; say of which chapter it is with --chapter N, or use --features.`,
    );
  }
  return { name, path, chapters: [chapter], exercises: new Map([[chapter, file]]) };
}

/**
 * The submissions in a folder, each a folder or a file of its own. A link is not followed. If `ada/` and `ada.ts` are
 * there, the second one is called `ada.ts` in the results.
 */
export function submissionsIn(
  folder: string,
  asked: readonly Chapter[],
  find = submissionAt,
): Submission[] {
  if (!isFolder(folder)) {
    throw new UsageError(`--all expects a folder of submissions; ${folder} is none.`);
  }
  const entries = readdirSync(folder)
    .filter((entry) => !entry.startsWith('.') && entry !== 'node_modules')
    .filter(
      (entry) =>
        isLink(join(folder, entry)) || isFolder(join(folder, entry)) || /\.[jt]s$/.test(entry),
    )
    .sort();
  if (entries.length === 0) throw new UsageError(`${folder} holds no submissions.`);
  const names = new Set<string>();
  return entries.map((entry) => {
    const path = join(folder, entry);
    const isFree = (each: string) => !names.has(each.toLowerCase());
    const name = [nameOf(path), safeName(entry)].find(isFree) ?? `${nameOf(path)}-${names.size}`;
    names.add(name.toLowerCase());
    const empty = (problem: string) => ({ ...emptySubmission(path, asked, problem), name });
    if (isLink(path)) return empty('It is a link, not a file or folder.');
    try {
      return { ...find(path, asked), name };
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      // One empty folder is no reason to grade nobody.
      return empty(error.message);
    }
  });
}

const isLink = (path: string): boolean => lstatSync(path).isSymbolicLink();

/** A name that is good for files and spreadsheets: only letters with their marks, digits, emoji, spaces and `.-_`, and not too long. */
const safeName = (name: string): string =>
  name
    // Cut first, so that half an emoji at the end is replaced, too.
    .slice(0, 60)
    .replace(/[^\p{L}\p{M}\p{N}\p{Extended_Pictographic} ._-]/gu, '_')
    .replace(/^[-. ]+/, '_');

/** A path as a student should read it: never one from another machine. */
export function shownPath(path: string): string {
  const seen = relative('', path) || path;
  return seen.startsWith('..') || isAbsolute(seen) ? basename(path) : seen;
}

const nameOf = (path: string): string => safeName(basename(resolve(path)).replace(/\.[jt]s$/, ''));

/** The file of that name in a folder, in TypeScript or in JavaScript. A link could lead to the work of somebody else. */
function exerciseIn(folder: string, ...names: readonly string[]): string | undefined {
  const path = join(folder, ...names);
  const file = [`${path}.ts`, `${path}.js`].find(isFile);
  if (file === undefined) return undefined;
  const inside = relative(folder, file);
  if (realpathSync(file) === join(realpathSync(folder), inside)) return file;
  throw new NothingHandedIn(`${inside} is a link, not a file.`);
}

const isFile = (path: string): boolean =>
  statSync(path, { throwIfNoEntry: false })?.isFile() === true;

const isFolder = (path: string): boolean =>
  statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;

/** The chapter that a path names, by a folder or by the name of the file; the innermost one. */
export function namedBy(path: string): Chapter | undefined {
  const parts = resolve(path)
    .split(/[\\/]/)
    .map((part) => part.replace(/\.[jt]s$/, ''));
  const last = parts.findLast((part) => chapters.some(({ name }) => name === part));
  return chapters.find(({ name }) => name === last);
}

/** Where an exercise stands in the notebook, and what it may use there. */
export const placeOf = ({ name }: Chapter) => ({
  place: exerciseFile({ name }),
  allowed: [
    'api/node.ts',
    'lib/node/',
    'lib/rules/',
    'lib/exercise/todo.ts',
    ...chapters.filter((each) => each.name < name).map((each) => `chapters/${each.name}/`),
    // What the nodes of a chapter hold and say is given; its rules are not.
    `chapters/${name}/state.ts`,
  ],
});
