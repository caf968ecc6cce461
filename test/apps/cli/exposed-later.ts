// Answers to chapters 4 and 6 with a mistake that only the next chapter exposes.

import { exerciseFile } from '../../../lib/chapter/files.ts';
import { findTodoLines } from '../../../lib/exercise/gaps.ts';
import { readPackageFile } from '../../../lib/root.ts';
import { chapterNamed } from '../../support.ts';
import { solutionText, withRules } from './solutions.ts';

/** Today's exercise, with our code in its gaps. */
export function answerTo(name: string): string {
  const blank = readPackageFile(exerciseFile({ name }));
  return withRules(blank, [...findTodoLines(blank).keys()], solutionText(chapterNamed(name)));
}

export const commitsToLogEnd = answerTo('04-replication').replaceAll(
  'append.leaderCommit, lastIndexOf(append)',
  'append.leaderCommit, me.log.lastIndex',
);

export const onlySetsRole = answerTo('06-partitions').replace('stopLeading(me);', '');
