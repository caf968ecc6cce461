// A safety run counts only if the chapter's solution passes it (lib/grader/judge/safety-runs.ts). A
// handout has no solution to try, so it has a file that names those runs, one on each line.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Assignment } from '../../lib/chapter/assignment.ts';
import { readSavedText } from '../../lib/files/read-text.ts';
import { nameOfRun } from '../../lib/grader/judge/play.ts';
import { planSafetyRuns } from '../../lib/grader/judge/safety-runs.ts';

const fileName = 'safety-runs.txt';

/** Returns the file's text by its path in `folder`, or no file if no such run counts. */
export function buildSafetyRunList(chapter: Assignment, folder: string): Record<string, string> {
  const names = planSafetyRuns(chapter).map(nameOfRun);
  return names.length > 0 ? { [`${folder}/${fileName}`]: `${names.join('\n')}\n` } : {};
}

export function readPassedSafetyRuns(folder: string): string[] {
  const file = join(folder, fileName);
  return existsSync(file) ? readSavedText(file).split(/\r?\n/).filter(Boolean) : [];
}
