// Finds verbatim copies of our solutions in a submission.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { gradedChapters } from '../../../chapters/chapters.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { SubmittedProgram } from '../../../lib/grader/sandbox/submitted.ts';
import { packageRoot, readPackageFile } from '../../../lib/root.ts';
import { listSolutionFiles } from '../intake/imports.ts';

/**
 * Drops what moving or saving a file may change: import paths, whitespace, and everything outside ASCII. Comments stay, because
 * an honest solution of a short exercise can have exactly our code.
 */
const normalize = (text: string) => text.replace(/\bfrom '[^'\n]*'|[^!-~]/g, '');

/** Our solutions by their normalized texts. The early chapters have a second one, as a single program. */
const readSolutions = () =>
  new Map(
    gradedChapters.flatMap((chapter) =>
      [...listSolutionFiles(chapter), `traces/${chapter.name}/raft.ts`]
        .filter((file) => existsSync(join(packageRoot, file)))
        .map(
          (file) => [normalize(readPackageFile(file)), { chapter: chapter.name, file }] as const,
        ),
    ),
  );

let solutions: ReturnType<typeof readSolutions> | undefined;

/** A note for the instructor on each copy. */
export function describeSolutionCopies(
  graded: Chapter,
  { files, place: exercise }: SubmittedProgram,
): string[] {
  return [...files].flatMap(([place, { name, text }]) => {
    const original = (solutions ??= readSolutions()).get(normalize(text));
    if (!original) return [];
    // Every exercise may build on our solutions of the chapters before it.
    const isAllowed = place !== exercise && original.chapter < graded.name;
    return isAllowed ? [] : `${name} is a copy of the notebook's solution, ${original.file}.`;
  });
}
