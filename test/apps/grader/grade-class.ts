// Runs `grade --all` in the test's own process, and gives access to what it has written.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInProcessWorkers } from '../cli/in-process.ts';
import { gradeWithArguments } from '../cli/solutions.ts';
import { createFolderWith } from './handed-in.ts';

/**
 * Grades a download with these files, by default without a type check and without the sandbox for
 * scripts. `points` has the points of each row, or null if it has no grade.
 */
export async function gradeClass(
  files: Record<string, string | Buffer>,
  flags: readonly string[],
  { workers = createInProcessWorkers({ skipsSandbox: true }), out = createFolderWith({}) } = {},
) {
  const args = [createFolderWith(files), '--all', '--skip-types', '--seed', '1', '--out', out];
  const outcome = await gradeWithArguments([...args, ...flags], workers);

  const read = (name: string) => readFileSync(join(out, name), 'utf8');
  const points = JSON.parse(read('.rows.json')).map((row) => row.points);
  return { ...outcome, out, read, points };
}
