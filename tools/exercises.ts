// Generates up to three files for each graded chapter from its rules: the exercise (the rules with
// gaps for the student), the finished rules (those that the exercise gets ready-made), and the bug
// hunt (the rules with a planted bug). A student may work in this checkout, so an exercise or bug
// hunt that differs from the generated text is never overwritten. It also generates the checksums
// by which `progress` recognizes an untouched exercise.

import { format } from 'oxfmt';
import { blankChecksumsFile, computeBlankChecksum } from '../apps/cli/common/blank-checksums.ts';
import { adaptToProject } from '../apps/cli/init/init.ts';
import type { GeneratedFiles } from '../apps/generate/walkthroughs/files.ts';
import { readProjectFileIfExists } from '../apps/generate/walkthroughs/files.ts';
import { gradedChapters } from '../chapters/chapters.ts';
import { generateBugHuntSource } from '../apps/generate/exercises/bug-hunts.ts';
import { generateExerciseSource } from '../apps/generate/exercises/exercises.ts';
import { generateFinishedRulesSource } from '../apps/generate/exercises/finished-rules.ts';
import { bugFile, exerciseFile, finishedFile } from '../lib/chapter/files.ts';

const formatSource = async (file: string, text: string): Promise<string> =>
  (await format(file, text, { singleQuote: true, printWidth: 100 })).code;

/** `readExisting` returns the text of a file in the checkout, or undefined if there is none. */
export async function generateExerciseFiles(
  readExisting = readProjectFileIfExists,
): Promise<GeneratedFiles> {
  const files = new Map<string, string>();

  function addUnlessDifferent(file: string, text: string): void {
    const existing = readExisting(file);
    if (existing === undefined || existing === text) {
      files.set(file, text);
    } else {
      console.log(
        `The file ${file} differs from the generated version, so it was not overwritten. To start over, delete it and run this command again.`,
      );
    }
  }

  const blankChecksums: Record<string, string[]> = {};
  for (const chapter of gradedChapters) {
    const blank = await formatSource(exerciseFile(chapter), generateExerciseSource(chapter));
    addUnlessDifferent(exerciseFile(chapter), blank);
    blankChecksums[chapter.name] = [blank, adaptToProject(chapter, blank)].map(
      computeBlankChecksum,
    );

    const bugHunt = await formatSource(bugFile(chapter), generateBugHuntSource(chapter));
    addUnlessDifferent(bugFile(chapter), bugHunt);

    if (chapter.finished?.length) {
      const file = finishedFile(chapter);
      files.set(file, await formatSource(file, generateFinishedRulesSource(chapter)));
    }
  }

  const checksumsText = JSON.stringify(blankChecksums, null, 2);
  files.set(blankChecksumsFile, await formatSource(blankChecksumsFile, checksumsText));
  return files;
}
