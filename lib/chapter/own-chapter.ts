// An own chapter is one that an instructor writes: a folder such as `21-witness/`, outside this
// package, with a variant of Raft on top of one of the book's chapters (its base). A handout is the
// students' copy of that folder, which lacks the solution. This file says where such a
// chapter's files are. apps/own-chapter/load.ts loads it, and sets `Chapter.own`.

import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { readSavedText } from '../files/read-text.ts';
import { packageRoot } from '../files/root.ts';
import type { Chapter, OwnChapterInfo } from './scenario.ts';

export type { OwnChapterInfo } from './scenario.ts';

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
 * Returns the absolute path of a file that files.ts names. For an own chapter, `chapters/NAME/x` is
 * `x` in its folder, and `traces/NAME/x` is `traces/x` there. Any other file is in our package.
 */
export function resolveChapterFile({ name, own }: Chapter, file: string): string {
  const [top, chapterName, ...rest] = file.split('/');
  if (!own || chapterName !== name) return join(packageRoot, file);

  return top === 'traces' ? join(own.folder, 'traces', ...rest) : join(own.folder, ...rest);
}

export const readChapterFile = (chapter: Chapter, file: string): string =>
  readSavedText(resolveChapterFile(chapter, file));

/** The path of an own chapter's folder, as a command takes it from the current folder. */
export function formatOwnChapterPath({ folder }: OwnChapterInfo): string {
  const path = relative('', folder) || '.';
  return path.replace(/^-/, './-');
}
