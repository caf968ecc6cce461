// A student can download their exercises as files, and load such files again. This module maps
// between exercises and paths, which follow the layout that the `grade` command expects, and reads
// the code from a file. An exercise is named after its chapter (`03-voting`), or is `capstone`.

import { decodeSavedText, UndecodableFile } from '../../../../lib/files/decode.ts';
import { gradedChapters as chapters } from '../../../../chapters/chapters.ts';
import {
  maxSourceBytes,
  maxSourceCharacters,
  sourceLimitText,
  stripMarkdownFence,
} from '../../../../lib/files/saved-text.ts';
import { parseChapterNumber, exerciseFile } from '../../../../lib/chapter/files.ts';

/** Texts by the name of a chapter, or `capstone`. */
export type WorkshopTexts = ReadonlyMap<string, string>;

const capstone = 'capstone';

export const exerciseNames: readonly string[] = [...chapters.map(({ name }) => name), capstone];

export const formatExerciseTitle = (exercise: string): string =>
  exercise === capstone ? 'the capstone' : `chapter ${parseChapterNumber(exercise)}`;

export const downloadFolderName = 'raft-work';

/** The path is the same as in a student's project. */
export const exercisePathInZip = (name: string): string =>
  `${downloadFolderName}/${name === capstone ? 'capstone/raft.ts' : exerciseFile({ name })}`;

/** A file cannot be loaded. The message is for the student. */
export class UnloadableFileError extends Error {}

export const lowercasePathSegments = (path: string): string[] => path.toLowerCase().split(/[\\/]/);

/**
 * Returns the exercise that a path names, such as `03-voting` for `03-voting/exercise.ts` or
 * `03-voting.ts`. A copy, such as `exercise (1).ts`, counts, and so does an extra `.ts` or `.txt`.
 */
export function findExerciseForPath(path: string): string | undefined {
  const segments = lowercasePathSegments(path);
  const fileName = segments.at(-1) ?? '';
  const stem = /^([^.]+)(\.ts)+(\.txt)?$/.exec(fileName)?.[1];
  if (stem === undefined) return undefined;

  // This matches `raft` and `raft (1)`, but not `raft-node`.
  if (/^raft\b(?!-[a-z])/.test(stem)) return capstone;

  const innermostChapter = segments
    .map((segment) => chapters.find(({ name }) => segment.includes(name))?.name)
    .findLast((name) => name !== undefined);
  if (innermostChapter === undefined) return undefined;

  const isExercise = stem.includes('exercise') || stem.includes(innermostChapter);
  return isExercise ? innermostChapter : undefined;
}

/** Returns a file's code, or throws `UnloadableFileError`. A file that is too big is not read. */
export async function readExerciseCode(
  name: string,
  bytes: number,
  read: () => Promise<ArrayBuffer>,
) {
  const tooLong = new UnloadableFileError(`The file ${name} is too long: ${sourceLimitText}.`);
  if (bytes > maxSourceBytes) throw tooLong;

  const text = decodeExercise(new Uint8Array(await read()), name);
  if (text.length > maxSourceCharacters) throw tooLong;

  // RTF and PDF have a signature at the start, and a NUL character means a binary file.
  if (/^(\{\\rtf|%PDF)|\0/.test(text)) {
    throw new UnloadableFileError(
      `The file ${name} is not plain text. Save the code as plain text, and try again.`,
    );
  }

  const code = stripMarkdownFence(text);
  if (code === undefined) {
    throw new UnloadableFileError(
      `The file ${name} contains several Markdown code blocks. Save just the code, without the Markdown, and try again.`,
    );
  }

  // A student's project imports from the package, whose root is two folders above an exercise.
  return code.replace(/(?<=\bfrom ['"])raft-notebook\//g, '../../');
}

function decodeExercise(bytes: Uint8Array, name: string): string {
  try {
    return decodeSavedText(bytes, name);
  } catch (error) {
    throw error instanceof UndecodableFile ? new UnloadableFileError(error.message) : error;
  }
}
