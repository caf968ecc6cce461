// Generates the exercise of each chapter.

import { existsSync } from 'node:fs';
import { posix } from 'node:path';
import { format } from 'oxfmt';
import type { Files } from '../book/files.ts';
import { chapters } from '../chapters/chapters.ts';
import { gapCount, unformattedExercise } from '../grading/exercises.ts';
import { root, textOf } from '../lib/root.ts';
import { exerciseFile } from '../lib/scenario/files.ts';
import type { Chapter } from '../lib/scenario/scenario.ts';

/** The text of a chapter's exercise. */
export async function exerciseOf(chapter: Chapter): Promise<string> {
  const options = { singleQuote: true, printWidth: 100 };
  return (await format(exerciseFile(chapter), unformattedExercise(chapter), options)).code;
}

/** Every exercise, except those that someone has begun to solve. */
export async function exerciseFiles(): Promise<Files> {
  const files = new Map<string, string>();
  for (const chapter of chapters) {
    const file = exerciseFile(chapter);
    const text = await exerciseOf(chapter);
    if (existsSync(posix.join(root, file)) && gapCount(textOf(file)) < gapCount(text)) {
      console.log(
        `${file} has fewer gaps now, so it stays as it is. To start over, delete it first.`,
      );
    } else {
      files.set(file, text);
    }
  }
  return files;
}
