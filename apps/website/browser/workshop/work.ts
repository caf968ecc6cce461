// A student's work as files: where `grade` looks for each exercise, and which exercise a file is.

import { gradedChapters as chapters } from '../../../../chapters/chapters.ts';
import {
  maxSourceBytes,
  maxSourceCharacters,
  savedText,
  sourceLimit,
  unfenced,
} from '../../../../lib/saved-text.ts';
import { chapterNumber, exerciseFile } from '../../../../lib/chapter/files.ts';

/** Texts by the name of a chapter, or `capstone`. */
export type WorkshopTexts = ReadonlyMap<string, string>;

const capstone = 'capstone';

export const exerciseNames: readonly string[] = [...chapters.map(({ name }) => name), capstone];

export const storageKey = (exercise: string): string => `exercise:${exercise}`;

export const titleOf = (exercise: string): string =>
  exercise === capstone ? 'the capstone' : `chapter ${chapterNumber(exercise)}`;

export const folder = 'raft-work';

/** As in a student's own project. */
export const pathInProject = (name: string): string =>
  `${folder}/${name === capstone ? 'capstone/raft.ts' : exerciseFile({ name })}`;

/** A file cannot be loaded. The message is for the student. */
export class Unloadable extends Error {}

export const lowercasePathSegments = (path: string): string[] => path.toLowerCase().split(/[\\/]/);

/** The exercise that a path names. A copy, such as `exercise (1).ts`, counts, and so does an extra `.txt`. */
export function exerciseAt(path: string): string | undefined {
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
export async function codeIn(name: string, bytes: number, read: () => Promise<ArrayBuffer>) {
  const tooLong = new Unloadable(`${name} is too long: ${sourceLimit}.`);
  if (bytes > maxSourceBytes) throw tooLong;
  const text = savedText(new Uint8Array(await read()));
  if (text.length > maxSourceCharacters) throw tooLong;
  if (/^(\{\\rtf|%PDF)|\0/.test(text))
    throw new Unloadable(`${name} is not plain text. Save the code as plain text, and try again.`);
  const code = unfenced(text);
  if (code === undefined)
    throw new Unloadable(
      `${name} has several blocks of Markdown. Save only the code, and try again.`,
    );
  // A student's own project imports from the package, which is two folders up from here.
  return code.replace(/(?<=\bfrom ['"])raft-notebook\//g, '../../');
}
