// Generates up to three files for each graded chapter from its rules: the exercise (the rules with
// gaps for the student), the finished rules (those that the exercise gets ready-made), and the bug
// hunt (the rules with a planted bug). A student may work in this checkout, so an exercise or bug
// hunt that differs from the generated text is never overwritten.

import { format } from 'oxfmt';
import type { GeneratedFiles } from '../apps/generate/walkthroughs/files.ts';
import { readProjectFileIfExists } from '../apps/generate/walkthroughs/files.ts';
import { gradedChapters } from '../chapters/chapters.ts';
import { generateBugHuntSource } from '../apps/generate/exercises/bug-hunts.ts';
import { generateExerciseSource } from '../apps/generate/exercises/exercises.ts';
import { generateFinishedRulesSource } from '../apps/generate/exercises/finished-rules.ts';
import { listExerciseApiEntries } from '../apps/generate/exercises/exercise-api.ts';
import { bugFile, exerciseFile, finishedFile } from '../lib/chapter/files.ts';

const formatSource = async (file: string, text: string): Promise<string> =>
  (await format(file, text, { singleQuote: true, printWidth: 100 })).code;

/** `readExisting` returns the text of a file in the checkout, or undefined if there is none. */
export async function generateExerciseFiles(
  readExisting = readProjectFileIfExists,
): Promise<GeneratedFiles> {
  const files = new Map<string, string>();

  async function addUnlessDifferent(file: string, source: string): Promise<void> {
    const text = await formatSource(file, source);
    const existing = readExisting(file);
    if (existing === undefined || existing === text) {
      files.set(file, text);
    } else {
      console.log(
        `The file ${file} differs from the generated version, so it was not overwritten. To start over, delete it and run this command again.`,
      );
    }
  }

  for (const chapter of gradedChapters) {
    const exercise = generateExerciseSource(chapter, listExerciseApiEntries(chapter));
    await addUnlessDifferent(exerciseFile(chapter), exercise);
    await addUnlessDifferent(bugFile(chapter), generateBugHuntSource(chapter));

    if (chapter.finished?.length) {
      const file = finishedFile(chapter);
      files.set(file, await formatSource(file, generateFinishedRulesSource(chapter)));
    }
  }
  return files;
}
