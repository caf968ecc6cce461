// Answers to chapters 4 and 6 with a mistake that only the next chapter exposes.

import { exerciseFile } from '../../../lib/chapter/files.ts';
import { findTodoLines } from '../../../lib/exercise/gaps.ts';
import { readPackageFile } from '../../../lib/files/root.ts';
import { chapterNamed } from '../../support.ts';
import { solutionText, fillInRules } from './solutions.ts';

/** A chapter's current exercise, with our code in its gaps (the rules left to the student). */
export function solvedExerciseOf(name: string): string {
  const blank = readPackageFile(exerciseFile({ name }));
  const gaps = [...findTodoLines(blank).keys()];
  return fillInRules(blank, gaps, solutionText(chapterNamed(name)));
}

/**
 * A follower may commit only up to the last entry of the leader's message. This one commits up to
 * the end of its own log, where it may have entries from an old leader.
 */
export const commitsToLogEnd = solvedExerciseOf('04-replication').replaceAll(
  'append.leaderCommit, lastIndexOf(append)',
  'append.leaderCommit, me.log.lastIndex',
);

/**
 * A leader that hears from no majority must become a follower and call `stopLeading`. This one only
 * changes its role.
 */
export const onlySetsRole = solvedExerciseOf('06-partitions').replace('stopLeading(me);', '');
