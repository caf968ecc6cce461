// Finds the seed of the course to which a suite belongs, without reading the rest of that course.

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isRecord } from '../../../lib/node/canonical.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { readLenientJson } from '../../../lib/terminal/json-file.ts';
import { resolveFileIgnoringCase, courseSettingsFile } from './course.ts';

/** Where the course of a suite can be. */
export const listPossibleCourseFolders = (suite: string): string[] => [
  dirname(suite),
  join(dirname(suite), '..'),
];

/** The seed of the first folder that is a course. The rest of the course may still be unfinished. */
export function readCourseSeed(folders: readonly string[]): number | undefined {
  const file = folders
    .map((folder) => resolveFileIgnoringCase(folder, courseSettingsFile))
    .find(existsSync);
  if (file === undefined) return undefined;
  const settings = readLenientJson(file);
  const seed = isRecord(settings) ? settings.seed : undefined;
  if (seed === undefined || (typeof seed === 'number' && Number.isSafeInteger(seed))) return seed;
  throw new UsageError(`${file}: expected a whole number for seed.`);
}
