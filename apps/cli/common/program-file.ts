// In `watch 3 my-node` or `grade 3 my-node`, the folder may hold a program that is written from
// scratch, instead of the chapter's exercise. This finds that program's file.

import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { findBegunCapstoneFile } from '../../grader/submission/begun-capstone.ts';

export const isPythonOrGoFile = (path: string): boolean => /\.(py|go)$/.test(path);

/** Returns undefined for a file, and for a folder that may have an exercise, or has no program. */
export function findProgramInFolder(folder: string): string | undefined {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return undefined;

  const names = readdirSync(folder);
  // This matches `exercise.ts`, `chapters`, `03-voting`, and `03-voting.ts`.
  if (names.some((name) => /^(exercise\b|chapters$|\d\d-)/i.test(name))) return undefined;

  const begun = findBegunCapstoneFile(folder);
  if (begun !== undefined) return begun;

  const [program, ...others] = names.filter((name) => /\.(py|go|[cm]?[jt]s)$/.test(name));
  const isOnlyProgram = program !== undefined && others.length === 0 && isPythonOrGoFile(program);
  return isOnlyProgram ? join(folder, program) : undefined;
}
