// What the workshop knows about a student's rules so far.

import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import type { AttackResult, compareSaves } from '../../../../lib/exercise/attack-progress.ts';
import { findTodoLines } from '../../../../lib/exercise/gaps.ts';
import type { Facts } from '../../../../lib/grader/exercise-status.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import type { FailingRun, Judged } from './grading-worker.ts';
import type { LostAttack } from './lost-attack.ts';
import type { NextChapterFailure } from './next-chapter.ts';

/** A student's rules, ready to run, and what the grader says about them. */
export interface Tried extends Judged, Pick<Facts, 'remaining' | 'typeErrors'> {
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
  readonly news: ReturnType<typeof compareSaves>;
  /** What they were judged against. */
  readonly assignment: Assignment;
  /** The verdict of the whole grading, if the failure that is shown is another one. */
  readonly worst?: string;
  /** The number of our next chapter, if the rules are to be tried inside it. */
  readonly nextChapter: number | undefined;
  readonly nextChapterFailure?: NextChapterFailure | undefined;
}

export const factsOf = (tried: Tried): Facts => ({
  ...tried,
  hasTodos: findTodoLines(tried.text).size > 0,
  testFailure: tried.failed?.problem,
});

/** The run that the verdict tells, if any. */
export const runOf = (tried: Tried): LostAttack | FailingRun | undefined =>
  tried.lost ?? failingRunOf(tried);

/** The run of a failure that no attack has found. */
export const failingRunOf = ({ failed, nextChapterFailure }: Tried): FailingRun | undefined =>
  failed?.run ?? nextChapterFailure?.shown?.run;
