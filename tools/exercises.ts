// Generates up to three files for each graded chapter from its rules: the exercise (the rules with
// gaps for the student), the finished rules (those that the exercise gets ready-made), and the bug
// hunt (the rules with a planted bug). A student may work in this checkout, so an exercise or bug
// hunt that has been edited is never overwritten.

import { existsSync } from 'node:fs';
import { posix } from 'node:path';
import { format } from 'oxfmt';
import type { GeneratedFiles } from '../apps/generate/walkthroughs/files.ts';
import { gradedChapters } from '../chapters/chapters.ts';
import { generateBugHuntSource } from '../apps/generate/exercises/bug-hunts.ts';
import { isExerciseBegun, generateExerciseSource } from '../apps/generate/exercises/exercises.ts';
import { generateFinishedRulesSource } from '../apps/generate/exercises/finished-rules.ts';
import { listExerciseApiEntries } from '../apps/generate/exercises/exercise-api.ts';
import { packageRoot, readPackageFile } from '../lib/files/root.ts';
import { bugFile, exerciseFile, finishedFile } from '../lib/chapter/files.ts';

const formatSource = async (file: string, text: string): Promise<string> =>
  (await format(file, text, { singleQuote: true, printWidth: 100 })).code;

const existsInPackage = (file: string): boolean => existsSync(posix.join(packageRoot, file));

export async function generateExerciseFiles(): Promise<GeneratedFiles> {
  const files = new Map<string, string>();
  for (const chapter of gradedChapters) {
    const file = exerciseFile(chapter);
    const text = await formatSource(
      file,
      generateExerciseSource(chapter, listExerciseApiEntries(chapter)),
    );
    if (existsInPackage(file) && isExerciseBegun(chapter, readPackageFile(file))) {
      console.log(
        `The file ${file} has been edited, so it was not regenerated. To start over, delete it and run this command again.`,
      );
    } else {
      files.set(file, text);
    }

    const finishedPath = finishedFile(chapter);
    if (chapter.finished?.length) {
      files.set(
        finishedPath,
        await formatSource(finishedPath, generateFinishedRulesSource(chapter)),
      );
    }

    const bugPath = bugFile(chapter);
    const bugHuntSource = await formatSource(bugPath, generateBugHuntSource(chapter));
    if (existsInPackage(bugPath) && readPackageFile(bugPath) !== bugHuntSource) {
      console.log(
        `The file ${bugPath} differs from the generated version, so it was not overwritten. To start over, delete it and run this command again.`,
      );
    } else {
      files.set(bugPath, bugHuntSource);
    }
  }
  return files;
}
