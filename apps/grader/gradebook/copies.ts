// The package ships with the solutions of its exercises, and an instructor's solution may leak, so
// a student could hand one in. This file finds verbatim copies of those solutions in a submission,
// and writes notes for the teacher.

import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { chapterRulesFile } from '../../../lib/chapter/files.ts';
import { readChapterFile } from '../../../lib/chapter/own-chapter.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { SubmittedProgram } from '../../../lib/student-code/submitted.ts';
import { packageRoot, readPackageFile } from '../../../lib/files/root.ts';
import { hasSolution } from '../../../lib/grader/judge/reference.ts';
import { listSolutionFiles } from '../intake/imports.ts';

interface SolutionFile {
  readonly chapter: string;
  /** Names the file in a note. */
  readonly label: string;
}

const solutionsByChapter = new WeakMap<Chapter, ReadonlyMap<string, SolutionFile>>();

/** Returns a note for each copy in a program that is graded for `chapter`. */
export function describeSolutionCopies(
  chapter: Chapter,
  { files, place: exercisePath }: SubmittedProgram,
): string[] {
  const solutionByText = solutionsByChapter.getOrInsertComputed(chapter, readSolutions);

  const notes: string[] = [];
  for (const [modulePath, { name, text }] of files) {
    const solution = solutionByText.get(normalize(text));
    if (!solution) continue;

    // An exercise may import the solutions of earlier chapters. A chapter's name begins with two
    // digits, so names compare in the order of the book.
    const isAllowed = modulePath !== exercisePath && solution.chapter < chapter.name;
    if (!isAllowed) {
      notes.push(`The file ${name} is a copy of ${solution.label}.`);
    }
  }
  return notes;
}

/** Indexes the book's solutions, and that of the graded chapter, by their normalized text. */
function readSolutions(graded: Chapter): Map<string, SolutionFile> {
  const solutions = new Map<string, SolutionFile>();
  for (const chapter of gradedChapters) {
    // The early chapters have a second solution, as a single program in traces/.
    for (const file of [...listSolutionFiles(chapter), `traces/${chapter.name}/raft.ts`]) {
      if (!existsSync(join(packageRoot, file))) continue;
      const label = `the notebook's solution, ${file}`;
      solutions.set(normalize(readPackageFile(file)), { chapter: chapter.name, label });
    }
  }

  if (graded.folder !== undefined && hasSolution(graded)) {
    const file = chapterRulesFile(graded.name);
    const label = `the chapter's solution, ${posix.basename(file)}`;
    solutions.set(normalize(readChapterFile(graded, file)), { chapter: graded.name, label });
  }
  return solutions;
}

/**
 * Drops what moving or saving a file may change: import paths, whitespace, and everything outside
 * ASCII (`!-~` are its visible characters). Comments stay, because an honest solution of a short
 * exercise can have exactly the reference code.
 */
const normalize = (text: string) => text.replace(/\bfrom '[^'\n]*'|[^!-~]/g, '');
