// A student's work as files: where `grade` looks for each exercise, and which exercise a file is.

import { gradedChapters as chapters } from '../../../../chapters/chapters.ts';
import {
  maxSourceBytes,
  maxSourceCharacters,
  decodeSavedText,
  sourceLimitText,
  stripMarkdownFence,
} from '../../../../lib/saved-text.ts';
import { parseChapterNumber, exerciseFile } from '../../../../lib/chapter/files.ts';

/** Texts by the name of a chapter, or `capstone`. */
export type WorkshopTexts = ReadonlyMap<string, string>;

const capstone = 'capstone';

export const exerciseNames: readonly string[] = [...chapters.map(({ name }) => name), capstone];

export const exerciseStorageKey = (exercise: string): string => `exercise:${exercise}`;

export const formatExerciseTitle = (exercise: string): string =>
  exercise === capstone ? 'the capstone' : `chapter ${parseChapterNumber(exercise)}`;

export const downloadFolderName = 'raft-work';

/** As in a student's own project. */
export const exercisePathInZip = (name: string): string =>
  `${downloadFolderName}/${name === capstone ? 'capstone/raft.ts' : exerciseFile({ name })}`;

/** A file cannot be loaded. The message is for the student. */
export class UnloadableFileError extends Error {}

export const lowercasePathSegments = (path: string): string[] => path.toLowerCase().split(/[\\/]/);

/** The exercise that a path names. A copy, such as `exercise (1).ts`, counts, and so does an extra `.txt`. */
export function findExerciseForPath(path: string): string | undefined {
  const parts = lowercasePathSegments(path);
  const [, stem] = /^([^.]+)(\.ts)+(\.txt)?$/.exec(parts.at(-1) ?? '') ?? [];
  if (stem === undefined) return undefined;
  if (/^raft\b(?!-[a-z])/.test(stem)) return capstone;
  const name = parts
    .map((part) => chapters.find((each) => part.includes(each.name))?.name)
    .findLast((each) => each !== undefined);
  return name !== undefined && (/exercise/.test(stem) || stem.includes(name)) ? name : undefined;
}

/** Throws Unloadable. It is read only if it is small enough. */
export async function readExerciseCode(
  name: string,
  bytes: number,
  read: () => Promise<ArrayBuffer>,
) {
  const tooLong = new UnloadableFileError(`${name} is too long: ${sourceLimitText}.`);
  if (bytes > maxSourceBytes) throw tooLong;
  const text = decodeSavedText(new Uint8Array(await read()));
  if (text.length > maxSourceCharacters) throw tooLong;
  if (/^(\{\\rtf|%PDF)|\0/.test(text)) {
    throw new UnloadableFileError(
      `${name} is not plain text. Save the code as plain text, and try again.`,
    );
  }
  const code = stripMarkdownFence(text);
  if (code === undefined) {
    throw new UnloadableFileError(
      `${name} has several blocks of Markdown. Save only the code, and try again.`,
    );
  }
  // A student's own project imports from the package, which is two folders up from here.
  return code.replace(/(?<=\bfrom ['"])raft-notebook\//g, '../../');
}
