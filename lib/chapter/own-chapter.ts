// An own chapter is one that an instructor writes: a folder such as `21-witness/`, outside this
// package, with a variant of Raft on top of one of the book's chapters (its base). A handout is the
// students' copy of that folder, which lacks the solution. This file says where such a
// chapter's files are. apps/own-chapter/load.ts loads it, as a `Chapter` like any other.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readSavedText } from '../files/read-text.ts';
import { packageRoot } from '../files/root.ts';
import { exerciseFile } from './files.ts';
import type { Chapter } from './scenario.ts';

/** The file that describes an own chapter, in its folder. */
export const definitionFileName = 'chapter.ts';

/**
 * Marks a handout. `init` writes it as the first line of the file of rules, such as witness.ts,
 * which there is a second copy of the blank exercise.
 */
export const handoutMarker =
  "// This handout has no solution. Don't edit this file: work in exercise.ts.";

/** Matches `21-witness` and `30-fast-reads`. The numbers below 20 are kept for the book. */
export const isOwnChapterName = (name: string): boolean => /^[2-9]\d(-[a-z0-9]+)+$/.test(name);

/** Looks at the folder, but runs none of its code. */
export const isOwnChapterFolder = (path: string): boolean =>
  existsSync(join(path, definitionFileName));

/**
 * Returns the absolute path of a file that files.ts names. If a chapter has a `folder`,
 * `chapters/NAME/x` is `x` in it, and `traces/NAME/x` is `traces/x`. The rest is in our package.
 */
export function resolveChapterFile({ name, folder }: Chapter, file: string): string {
  const [top, chapterName, ...rest] = file.split('/');
  if (folder === undefined || chapterName !== name) return join(packageRoot, file);

  return top === 'traces' ? join(folder, 'traces', ...rest) : join(folder, ...rest);
}

export const readChapterFile = (chapter: Chapter, file: string): string =>
  readSavedText(resolveChapterFile(chapter, file));

/** Returns the exercise as students get it. */
export const readBlank = (chapter: Chapter): string =>
  chapter.readBlank?.() ?? readChapterFile(chapter, exerciseFile(chapter));
