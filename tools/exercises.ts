// Generates the exercise, the finished rules, and the bug hunt of each chapter.

import { existsSync } from 'node:fs';
import { posix } from 'node:path';
import { format } from 'oxfmt';
import type { Files } from '../apps/website/markdown/files.ts';
import { gradedChapters as chapters } from '../chapters/chapters.ts';
import { unformattedBugHunt } from '../apps/grader/exercises/bug-hunts.ts';
import { isBegun, unformattedExercise } from '../apps/grader/exercises/exercises.ts';
import { unformattedFinishedRules } from '../apps/grader/exercises/finished-rules.ts';
import { needsIn } from '../apps/grader/exercises/rule-needs.ts';
import { root, textOf } from '../lib/root.ts';
import { bugFile, exerciseFile, finishedFile } from '../lib/chapter/files.ts';

const formatted = async (file: string, text: string): Promise<string> =>
  (await format(file, text, { singleQuote: true, printWidth: 100 })).code;

/** Every exercise and bug hunt, except those that someone has begun to solve. */
export async function exerciseFiles(): Promise<Files> {
  const files = new Map<string, string>();
  for (const chapter of chapters) {
    const file = exerciseFile(chapter);
    const text = await formatted(file, unformattedExercise(chapter, needsIn(chapter)));
    if (existsSync(posix.join(root, file)) && isBegun(chapter, textOf(file))) {
      console.log(
        `${file} has been worked on, so it stays as it is. To start over, delete it first.`,
      );
    } else {
      files.set(file, text);
    }
    const finished = finishedFile(chapter);
    if (chapter.finished?.length)
      files.set(finished, await formatted(finished, unformattedFinishedRules(chapter)));
    const bug = bugFile(chapter);
    const planted = await formatted(bug, unformattedBugHunt(chapter));
    if (existsSync(posix.join(root, bug)) && textOf(bug) !== planted) {
      console.log(`${bug} has changed, so it stays as it is. To start over, delete it first.`);
    } else {
      files.set(bug, planted);
    }
  }
  return files;
}
