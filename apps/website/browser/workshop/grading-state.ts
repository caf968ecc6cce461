// What the workshop knows about a student's rules so far.

import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import type { AttackResult, diffAttackResults } from '../../../../lib/exercise/attack-progress.ts';
import { findTodoLines } from '../../../../lib/exercise/gaps.ts';
import type { ExerciseFindings } from '../../../../lib/grader/exercise-status.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import type { FailingRun, GradingResponse } from './grading-worker.ts';
import type { LostAttack } from './lost-attack.ts';
import type { NextChapterFailure } from './next-chapter.ts';

/** A student's rules, ready to run, and what the grader says about them. */
export interface GradingState
  extends GradingResponse, Pick<ExerciseFindings, 'remaining' | 'typeErrors'> {
  readonly text: string;
  readonly node: RaftNode;
  /** It is told in place of any other failure. */
  readonly lost: LostAttack | undefined;
  /** The first lost attack of each rule that loses one. */
  readonly losses: readonly {
    readonly result: AttackResult;
    readonly lost: LostAttack | undefined;
  }[];
  /** The attack that is told because the student has gone on to its rule, although another rule fails first. */
  readonly skippedTo?: AttackResult;
  readonly attackChanges: ReturnType<typeof diffAttackResults>;
  /** What they were judged against. */
  readonly assignment: Assignment;
  /** The verdict of the whole grading, if the failure that is shown is another one. */
  readonly worst?: string;
  /** The number of our next chapter, if the rules are to be tried inside it. */
  readonly nextChapter: number | undefined;
  readonly nextChapterFailure?: NextChapterFailure | undefined;
}

export const buildGradingFacts = (tried: GradingState): ExerciseFindings => ({
  ...tried,
  hasTodos: findTodoLines(tried.text).size > 0,
  testFailure: tried.failed?.problem,
});

/** The run that the verdict tells, if any. */
export const findShownRun = (tried: GradingState): LostAttack | FailingRun | undefined =>
  tried.lost ?? findFailingTestRun(tried);

/** The run of a failure that no attack has found. */
export const findFailingTestRun = ({
  failed,
  nextChapterFailure,
}: GradingState): FailingRun | undefined => failed?.run ?? nextChapterFailure?.shown?.run;
