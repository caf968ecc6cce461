// Grades one exercise for its row in the table of `progress`. That command loads this file only if
// it has an exercise to grade.

import { nextChapterCheckFor } from '../../chapters/teaching/exercises/next-chapter.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { countSurvived } from '../../lib/exercise/attack-progress.ts';
import { countWrittenRules, countTodos } from '../../lib/exercise/gaps.ts';
import type { Problem } from '../../lib/exercise/problem.ts';
import {
  pickNextCheckingStage,
  computeExerciseStatus,
  triageTypeErrors,
} from '../../lib/grader/exercise-status.ts';
import { isPassed } from '../../lib/grader/report/report.ts';
import { sanitizeLine } from '../../lib/grader/report/sanitize.ts';
import { formatTypeNotes } from '../../lib/grader/report/type-notes.ts';
import type { TypeMistake } from '../../lib/type-check/type-check.ts';
import type { Course } from '../grader/course/course.ts';
import { gradeSubmission } from '../grader/grade.ts';
import type { Workers } from '../grader/jobs/workers.ts';
import { tryInNextChapter } from '../grader/next-chapter.ts';
import { openSubmissionAtPath, exerciseTextOf } from '../grader/submission/submissions.ts';
import { resolveInProject } from './common/project.ts';
import { gradeWithDiagnostics } from './watch/answer.ts';
import { collectAttackResults } from './watch/attacks.ts';
import { findExerciseBlockingError, collectExerciseFacts } from './watch/exercise.ts';

const maxMessageLength = 400;

export interface ExerciseProgress {
  readonly isSolved: boolean;
  readonly hasTodos: boolean;
  readonly rules: { readonly written: number; readonly all: number };
  readonly attacks: { readonly survived: number; readonly all: number };
  readonly tests: { readonly passed: number; readonly all: number };
  /** The lines below the row: the exercise's problem, or else notes on its types. */
  readonly remarks: readonly string[];
}

export async function gradeExercise(
  chapter: Chapter,
  file: string,
  course: Course,
  workers: Workers,
): Promise<ExerciseProgress> {
  const submission = await openSubmissionAtPath(file, { chapters: [chapter] });
  const text = exerciseTextOf(submission, chapter);
  const ruleCounts = countWrittenRules(chapter, text);
  const hasTodos = countTodos(text) > 0;

  // The type check is skipped for an exercise that the student hasn't begun.
  const isUnstarted = ruleCounts.written === 0 && hasTodos;
  const options = {
    course,
    workers,
    seed: 1,
    skipTypes: isUnstarted,
    runs: { folder: resolveInProject('graded/runs') },
    skipsSandbox: true,
  };
  const graded = await gradeWithDiagnostics({}, (listener) =>
    gradeSubmission(submission, { ...options, ...listener }),
  );
  const { report, typeErrors = [] } = graded;
  const attacks = collectAttackResults(report);
  const findings = { ...graded, text, attacks };

  // Some exercises count as solved only if they also work inside the next chapter's node. That last
  // stage is due only if the exercise is complete and has shown no fault so far.
  const remainingStage = 'nextChapter';
  const isDue = pickNextCheckingStage(collectExerciseFacts(findings, remainingStage)) !== undefined;
  const nextChapterCheck = isDue ? nextChapterCheckFor(chapter) : undefined;
  const nextChapterFailure =
    nextChapterCheck && (await tryInNextChapter(nextChapterCheck, submission, { workers }));

  const allFindings = { ...findings, nextChapterFailure };
  const status = computeExerciseStatus(collectExerciseFacts(allFindings));
  // The status has no `problem` for a compiler error, so that error is looked up separately.
  const problem = status.problem ?? findExerciseBlockingError(allFindings)?.problem;
  return {
    isSolved: status.kind === 'solved',
    hasTodos,
    rules: ruleCounts,
    attacks: { survived: countSurvived(attacks), all: attacks.length },
    tests: { passed: report.tests.filter(isPassed).length, all: report.tests.length },
    remarks: formatProblemOrNotes(problem, typeErrors),
  };
}

function formatProblemOrNotes(
  problem: Problem | undefined,
  typeErrors: readonly TypeMistake[],
): string[] {
  if (problem) return [`✗ ${sanitizeLine(problem.says, maxMessageLength)}`];

  const maxErrorsShown = 1;
  const notes = formatTypeNotes(triageTypeErrors(typeErrors).notes, maxErrorsShown);
  return notes.map((note) => `Note: ${sanitizeLine(note, maxMessageLength)}`);
}
