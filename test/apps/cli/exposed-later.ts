// Answers to chapters 4 and 6 with a mistake that only the next chapter exposes.

import { exerciseFile } from '../../../lib/chapter/files.ts';
import { findTodoLines } from '../../../lib/exercise/gaps.ts';
import { readPackageFile } from '../../../lib/root.ts';
import { chapterNamed } from '../../support.ts';
import { solutionText, fillInRules } from './solutions.ts';

/** Today's exercise, with our code in its gaps. */
export function solvedExerciseOf(name: string): string {
  const blank = readPackageFile(exerciseFile({ name }));
  return fillInRules(blank, [...findTodoLines(blank).keys()], solutionText(chapterNamed(name)));
}

export const commitsToLogEnd = solvedExerciseOf('04-replication').replaceAll(
  'append.leaderCommit, lastIndexOf(append)',
  'append.leaderCommit, me.log.lastIndex',
);

export const onlySetsRole = solvedExerciseOf('06-partitions').replace('stopLeading(me);', '');
