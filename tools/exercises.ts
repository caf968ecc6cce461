// Generates the exercise, the finished rules, and the bug hunt of each chapter.

import { existsSync } from 'node:fs';
import { posix } from 'node:path';
import { format } from 'oxfmt';
import type { GeneratedFiles } from '../apps/website/markdown/files.ts';
import { gradedChapters as chapters } from '../chapters/chapters.ts';
import { generateBugHuntSource } from '../apps/grader/exercises/bug-hunts.ts';
import { isExerciseBegun, generateExerciseSource } from '../apps/grader/exercises/exercises.ts';
import { generateFinishedRulesSource } from '../apps/grader/exercises/finished-rules.ts';
import { listExerciseApiEntries } from '../apps/grader/exercises/exercise-api.ts';
import { packageRoot, readPackageFile } from '../lib/root.ts';
import { bugFile, exerciseFile, finishedFile } from '../lib/chapter/files.ts';

const formatted = async (file: string, text: string): Promise<string> =>
  (await format(file, text, { singleQuote: true, printWidth: 100 })).code;

/** Every exercise and bug hunt, except those that someone has begun to solve. */
export async function exerciseFiles(): Promise<GeneratedFiles> {
  const files = new Map<string, string>();
  for (const chapter of chapters) {
    const file = exerciseFile(chapter);
    const text = await formatted(
      file,
      generateExerciseSource(chapter, listExerciseApiEntries(chapter)),
    );
    if (
      existsSync(posix.join(packageRoot, file)) &&
      isExerciseBegun(chapter, readPackageFile(file))
    ) {
      console.log(
        `${file} has been worked on, so it stays as it is. To start over, delete it first.`,
      );
    } else {
      files.set(file, text);
    }
    const finished = finishedFile(chapter);
    if (chapter.finished?.length) {
      files.set(finished, await formatted(finished, generateFinishedRulesSource(chapter)));
    }
    const bug = bugFile(chapter);
    const planted = await formatted(bug, generateBugHuntSource(chapter));
    if (existsSync(posix.join(packageRoot, bug)) && readPackageFile(bug) !== planted) {
      console.log(`${bug} has changed, so it stays as it is. To start over, delete it first.`);
    } else {
      files.set(bug, planted);
    }
  }
  return files;
}
