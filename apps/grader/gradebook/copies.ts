// The package ships with the solutions of its exercises, so a student could hand one in. This file
// finds verbatim copies of those solutions in a submission, and writes notes for the teacher.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { gradedChapters } from '../../../chapters/chapters.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { SubmittedProgram } from '../../../lib/student-code/submitted.ts';
import { packageRoot, readPackageFile } from '../../../lib/files/root.ts';
import { listSolutionFiles } from '../intake/imports.ts';

interface SolutionFile {
  readonly chapter: string;
  readonly file: string;
}

let solutionByText: ReadonlyMap<string, SolutionFile> | undefined;

/** Returns a note for each copy in a program that is graded for `chapter`. */
export function describeSolutionCopies(
  chapter: Chapter,
  { files, place: exercisePath }: SubmittedProgram,
): string[] {
  const notes: string[] = [];
  for (const [modulePath, { name, text }] of files) {
    solutionByText ??= readSolutions();
    const solution = solutionByText.get(normalize(text));
    if (!solution) continue;

    // An exercise may import the solutions of earlier chapters. A chapter's name begins with two
    // digits, so names compare in the order of the book.
    const isAllowed = modulePath !== exercisePath && solution.chapter < chapter.name;
    if (!isAllowed) {
      notes.push(`The file ${name} is a copy of the notebook's solution, ${solution.file}.`);
    }
  }
  return notes;
}

/** Indexes the files of all solutions by their normalized text. */
function readSolutions(): Map<string, SolutionFile> {
  const solutions = new Map<string, SolutionFile>();
  for (const chapter of gradedChapters) {
    // The early chapters have a second solution, as a single program in traces/.
    for (const file of [...listSolutionFiles(chapter), `traces/${chapter.name}/raft.ts`]) {
      if (!existsSync(join(packageRoot, file))) continue;
      solutions.set(normalize(readPackageFile(file)), { chapter: chapter.name, file });
    }
  }
  return solutions;
}

/**
 * Drops what moving or saving a file may change: import paths, whitespace, and everything outside
 * ASCII (`!-~` are its visible characters). Comments stay, because an honest solution of a short
 * exercise can have exactly the reference code.
 */
const normalize = (text: string) => text.replace(/\bfrom '[^'\n]*'|[^!-~]/g, '');
