// Finds the chapter that a user names on the command line, and loads it on demand, so that a
// command doesn't wait for chapters that it doesn't need.

import { readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import { isOwnChapterFolder } from '../../../lib/chapter/own-chapter.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { findNearestName, UsageError } from '../../../lib/terminal/flags.ts';
import { resolveInProject } from './project.ts';

const loaders = {
  '01-roles': () => import('../../../chapters/01-roles/teaching/chapter.ts'),
  '02-terms': () => import('../../../chapters/02-terms/teaching/chapter.ts'),
  '03-voting': () => import('../../../chapters/03-voting/teaching/chapter.ts'),
  '04-replication': () => import('../../../chapters/04-replication/teaching/chapter.ts'),
  '05-conflict-backoff': () => import('../../../chapters/05-conflict-backoff/teaching/chapter.ts'),
  '06-partitions': () => import('../../../chapters/06-partitions/teaching/chapter.ts'),
  '07-prevote': () => import('../../../chapters/07-prevote/teaching/chapter.ts'),
  '08-persistence': () => import('../../../chapters/08-persistence/teaching/chapter.ts'),
  '09-clients': () => import('../../../chapters/09-clients/teaching/chapter.ts'),
  '10-snapshots': () => import('../../../chapters/10-snapshots/teaching/chapter.ts'),
  '11-membership': () => import('../../../chapters/11-membership/teaching/chapter.ts'),
  '12-paxos': () => import('../../../chapters/12-paxos/teaching/chapter.ts'),
  '13-database': () => import('../../../chapters/13-database/teaching/chapter.ts'),
  '14-operations': () => import('../../../chapters/14-operations/teaching/chapter.ts'),
};

export type ChapterName = keyof typeof loaders;

export const chapterNames = Object.keys(loaders) as ChapterName[];

/** Returns the full name of the chapter that is given as `3`, `03`, `voting`, or `03-voting`. */
export const findChapterName = (input: string): ChapterName | undefined =>
  chapterNames.find((name) => isCalled(name, input));

function isCalled(name: string, input: string): boolean {
  if (isNumber(input)) return parseChapterNumber(name) === Number(input);
  return [name, name.slice('03-'.length)].includes(input.toLowerCase());
}

const isNumber = (input: string) => /^\d+$/.test(input);

/**
 * Whether the input is meant as the folder of an own chapter. A name of one of our chapters wins
 * over a folder of that name. This runs no code.
 */
export function isOwnChapterPath(input: string): boolean {
  if (input === '' || findChapterName(input)) return false;
  if (isOwnChapterFolder(input)) return true;

  // The loader should say what is wrong with any other path, unless it ends in one of our names.
  return /[\\/]/.test(input) && !findChapterName(basename(input));
}

/** Finds an own chapter in the project's chapters/ by its number or name. This runs no code. */
export function findProjectChapterFolder(input: string): string | undefined {
  const home = resolveInProject('chapters');
  if (findChapterName(input) || isOwnChapterPath(input)) return undefined;
  if (!statSync(home, { throwIfNoEntry: false })?.isDirectory()) return undefined;

  const folders = readdirSync(home)
    .filter((name) => isCalled(name, input))
    .map((name) => join(home, name))
    .filter(isOwnChapterFolder);
  if (folders.length <= 1) return folders[0];

  throw new UsageError(`'${input}' could mean ${folders.join(' or ')}. Use the folder's path.`);
}

/** Like `findChapterName`, but throws UsageError if there is no such chapter. */
export function parseChapterName(input: string): ChapterName {
  const name = findChapterName(input);
  if (!name) throw unknownChapterError(input);
  return name;
}

export function unknownChapterError(input: string): UsageError {
  // The capstone, the final project, is in chapters/, but it is no chapter.
  if (input.toLowerCase() === 'capstone') {
    return new UsageError(
      `There is no chapter '${input}'. The capstone is a separate project. To work on it, use \`watch capstone\`.`,
    );
  }

  const nearest = /^caps/i.test(input) ? 'capstone' : findNearestName(input, chapterNames);
  const hint = isNumber(input)
    ? `The chapters are numbered 1 to ${chapterNames.length}.`
    : `Did you mean ${findChapterName(basename(input)) ?? nearest}?`;
  return new UsageError(`There is no chapter '${input}'. ${hint}`);
}

export const loadChapterByName = async (name: ChapterName): Promise<Chapter> =>
  (await loaders[name]()).chapter;

/** Returns the chapter, or throws UsageError if it has no exercise. */
export function requireChapterExercise(chapter: Chapter): Chapter {
  const addsRules = !chapter.rulesFrom;
  if (addsRules) return chapter;

  const number = parseChapterNumber(chapter.name);
  throw new UsageError(`Chapter ${number} has no exercise, because it adds no rules.`);
}
