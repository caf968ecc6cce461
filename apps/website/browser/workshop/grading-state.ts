// What is known so far about the student's code in one assignment (a chapter, or a milestone of the
// capstone): the grading worker's response, plus what the page adds to it. `remaining` lists the
// stages of the check that have not ended.

import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import type { AttackResult, diffAttackResults } from '../../../../lib/exercise/attack-progress.ts';
import { findTodoLines } from '../../../../lib/exercise/gaps.ts';
import type { ExerciseFindings } from '../../../../lib/grader/exercise-status.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import type { FailingRun } from './grading-failure.ts';
import type { GradingResponse } from './grading-worker.ts';
import type { LostAttack } from './lost-attack.ts';
import type { NextChapterFailure } from './next-chapter.ts';

/** A student's rules, ready to run, and what the grader says about them. */
export interface GradingState
  extends GradingResponse, Pick<ExerciseFindings, 'remaining' | 'typeErrors'> {
  readonly text: string;
  /** The node to watch in a cluster. Our rules stand in for those that are unwritten. */
  readonly node: RaftNode;
  /** The replay of the lost attack that is shown in place of any other failure. */
  readonly lost: LostAttack | undefined;
  /** The first lost attack of each rule that loses one. */
  readonly losses: readonly {
    readonly result: AttackResult;
    readonly lost: LostAttack | undefined;
  }[];
  /** The attack that is shown because its rule is selected, although another rule fails first. */
  readonly skippedToAttack?: AttackResult;
  /** The attacks that the last edit has won or lost. */
  readonly attackChanges: ReturnType<typeof diffAttackResults>;
  readonly assignment: Assignment;
  /** The title of the full grading's failure, if the smoke test's failure is shown instead. */
  readonly worst?: string;
  /** The number of our next chapter, if the rules are to be tried inside it. */
  readonly nextChapter: number | undefined;
  readonly nextChapterFailure?: NextChapterFailure | undefined;
}

/** Converts the state for the logic that the page shares with the command line. */
export const buildGradingFacts = (grading: GradingState): ExerciseFindings => ({
  ...grading,
  hasTodos: findTodoLines(grading.text).size > 0,
  testFailure: grading.failed?.problem,
});

/** The run that the verdict explains, if any. */
export const findShownRun = (grading: GradingState): LostAttack | FailingRun | undefined =>
  grading.lost ?? findFailingTestRun(grading);

/** The run of a failure that no attack has found. */
export const findFailingTestRun = ({
  failed,
  nextChapterFailure,
}: GradingState): FailingRun | undefined => failed?.run ?? nextChapterFailure?.shown?.run;
