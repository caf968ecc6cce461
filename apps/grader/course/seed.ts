// Finds the random seed with which a course grades, given the path of one of its test suites. It
// reads nothing else of the course, which may still be unfinished.

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isRecord } from '../../../lib/node/canonical.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { readLenientJson } from '../../../lib/terminal/json-file.ts';
import { resolveFileIgnoringCase, courseSettingsFile } from './course.ts';

/** A suite is either in the course's folder, or in a chapter's folder within it. */
export const listPossibleCourseFolders = (suite: string): string[] => [
  dirname(suite),
  join(dirname(suite), '..'),
];

/** Returns the seed of the first folder that has a course.json, if that file sets one. */
export function readCourseSeed(folders: readonly string[]): number | undefined {
  const file = folders
    .map((folder) => resolveFileIgnoringCase(folder, courseSettingsFile))
    .find(existsSync);
  if (file === undefined) return undefined;

  const settings = readLenientJson(file);
  const seed = isRecord(settings) ? settings.seed : undefined;
  if (seed === undefined || (typeof seed === 'number' && Number.isSafeInteger(seed))) return seed;
  throw new UsageError(`${file}: "seed" must be a whole number.`);
}
