// A student's `capstone` folder has a starter for each language. This file tells which of them the
// student is working on.

import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { hasOnlyTests } from '../../../lib/exercise/module-outline.ts';
import { readSavedTextOrEmpty } from '../../../lib/files/read-text.ts';
import { readCapstoneStarters, listAllStarterTexts } from '../intake/choose-program.ts';
import { listGoCompanionPaths } from './go-files.ts';

/** An editor or git may change line endings, so files are compared without their layout. */
const normalizeWhitespace = (text: string) => text.replace(/\s+/g, ' ').trim();

const lastSaveMs = (program: string) =>
  Math.max(
    ...[program, ...listGoCompanionPaths(program)].map(
      (file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0,
    ),
  );

function isUnchangedStarter(file: string): boolean {
  const starters = listAllStarterTexts().map(normalizeWhitespace);
  return starters.includes(normalizeWhitespace(readSavedTextOrEmpty(file)));
}

/**
 * Finds the starter file, such as raft.py, that the student has edited. If there are several, it
 * returns the file that was saved last.
 */
export const findBegunCapstoneFile = (folder: string): string | undefined =>
  readCapstoneStarters()
    .map(([name]) => join(folder, name))
    .filter((file) => existsSync(file))
    .filter((file) => !isUnchangedStarter(file))
    .filter((file) => !hasOnlyTests(readSavedTextOrEmpty(file)))
    .sort((one, other) => lastSaveMs(other) - lastSaveMs(one))[0];
