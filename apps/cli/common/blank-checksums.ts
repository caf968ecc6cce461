// Recognizes an exercise that nobody has touched, which need not be graded. In a checkout, a
// student edits our only copy of the blank, so we compare with stored checksums instead.

import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { readPackageFile } from '../../../lib/files/root.ts';

/**
 * Maps each chapter to the checksums of its blank in a checkout, and in a project from `init`. It
 * is generated along with the exercises.
 */
export const blankChecksumsFile = 'chapters/teaching/exercises/blank-checksums.json';

/** Git may change the line endings on Windows, which is no edit. */
export const computeBlankChecksum = (text: string): string =>
  hash('sha256', text.replaceAll('\r\n', '\n')).slice(0, 16);

export function isUntouchedBlank({ name }: Chapter, file: string): boolean {
  try {
    const stored = JSON.parse(readPackageFile(blankChecksumsFile)) as Record<string, string[]>;
    return stored[name]?.includes(computeBlankChecksum(readFileSync(file, 'utf8'))) ?? false;
  } catch {
    // The exercise is then graded, and the grader explains a file that can't be read.
    return false;
  }
}
