// The verdict is what the page shows about the code in the editor. checker.ts reports a new verdict
// whenever a phase of its check has a result. The code is graded against "assignments": either one
// chapter, or the capstone's milestones in order. A milestone is "reached" once the code passes its
// safety test, even if lesser tests fail, and only then is the next milestone graded.

import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { Authorship } from '../../../../lib/exercise/authorship.ts';
import type { Problem } from '../../../../lib/exercise/problem.ts';
import type { ExplainedCompilerError } from '../../../../lib/type-check/advice/mistakes.ts';
import { computeExerciseStatus } from '../../../../lib/grader/exercise-status.ts';
import { describeCheckError, isCausedByCode } from './code-errors.ts';
import type { GradingState } from './grading-state.ts';
import { buildGradingFacts } from './grading-state.ts';

/** How a solved chapter fares on the student's earlier exercises, instead of on our solutions. */
export type EarlierExercisesResult =
  | { readonly kind: 'checking' }
  | { readonly kind: 'error'; readonly message: string }
  | {
      readonly kind: 'judged';
      /** How much of the combined node the student has written. */
      readonly authorship: Authorship;
      readonly usesEarlierExercises: boolean;
      readonly problem: Problem | undefined;
      /** The earlier chapter that has the mistake. */
      readonly faultyChapter?: Chapter | undefined;
    };

export type WorkshopVerdict = { readonly compilerErrors: readonly ExplainedCompilerError[] } & (
  | { readonly kind: 'loading' }
  /** Every rule is still to be written, so there is nothing to judge. */
  | { readonly kind: 'untouched' }
  /** The text has a syntax error. */
  | { readonly kind: 'unreadable' }
  /** The code does not load (`blamesCode`), or the check itself has failed. */
  | { readonly kind: 'error'; readonly message: string; readonly blamesCode: boolean }
  /** The code is being judged, and nothing is known yet but its type errors. */
  | { readonly kind: 'checking' }
  | {
      readonly kind: 'judged';
      /** The result that the page explains. */
      readonly grading: GradingState;
      /** The result of each graded assignment that is reached or begun, in order. */
      readonly stages: readonly GradingState[];
      /** The milestone to begin next, once all of `stages` are reached. */
      readonly offeredMilestone: Assignment | undefined;
      readonly isSolved: boolean;
      readonly withEarlierExercises?: EarlierExercisesResult;
    }
);

export type JudgedVerdict = Extract<WorkshopVerdict, { kind: 'judged' }>;

export function buildErrorVerdict(
  error: unknown,
  compilerErrors: readonly ExplainedCompilerError[] = [],
): WorkshopVerdict {
  const message = describeCheckError(error);
  return { kind: 'error', message, blamesCode: isCausedByCode(error), compilerErrors };
}

/** Whether the check on the student's earlier exercises has failed, or could not be made. */
export function hasTroubleWithEarlierExercises({ withEarlierExercises: result }: JudgedVerdict) {
  if (result?.kind === 'judged') return result.problem !== undefined;
  return result?.kind === 'error';
}

/** How far a student has come through the assignments. */
export interface Progress {
  /** The assignments to grade, in order. */
  readonly pending: readonly [Assignment, ...Assignment[]];
  /** The milestone that the student has chosen to work on. */
  readonly begun: Assignment | undefined;
}

/** The first pending assignment counts as begun, and so do all up to the chosen milestone. */
export function isBegun(assignment: Assignment, { pending, begun }: Progress): boolean {
  if (assignment === pending[0]) return true;
  return begun !== undefined && pending.indexOf(assignment) <= pending.indexOf(begun);
}

export const isSolved = (grading: GradingState): boolean =>
  computeExerciseStatus(buildGradingFacts(grading)).kind === 'solved';

/** A milestone demands all that its predecessors do, so the last reached one vouches for them. */
export function countReachedMilestones(stages: readonly GradingState[]): number {
  const lastReached = stages.findLast(({ isReached }) => isReached);
  return lastReached ? milestones.indexOf(lastReached.assignment) + 1 : 0;
}

/** Sums up the `latest` result, and those of the assignments that were `reached` before it. */
export function buildJudgedVerdict(
  latest: GradingState,
  reached: readonly GradingState[],
  progress: Progress,
  compilerErrors: readonly ExplainedCompilerError[],
): JudgedVerdict {
  // A milestone that the student has not begun is expected to fail, so its failure is left out.
  const showsLatest = latest.isReached || isBegun(latest.assignment, progress);
  const stages = showsLatest ? [...reached, latest] : [...reached];
  const last = stages.at(-1) ?? latest;

  // If the last stage fails without being reached, explain that failure, because it holds back the
  // later milestones. Otherwise, explain the first failure, or the last stage if nothing fails.
  const isHeldBack = !last.isReached && last.failed !== undefined;
  const firstFailing = stages.find(({ failed }) => failed);
  const grading = firstFailing && !isHeldBack ? firstFailing : last;

  // `stages` lines up with the start of `pending`, so this is the first milestone after them.
  const offeredMilestone = last.isReached ? progress.pending[stages.length] : undefined;
  return {
    kind: 'judged',
    compilerErrors,
    grading,
    stages,
    offeredMilestone,
    isSolved: isSolved(grading) && !offeredMilestone,
  };
}
