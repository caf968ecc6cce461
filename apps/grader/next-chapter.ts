// Some mistakes in an exercise show only once the next chapter builds on it. So `watch` and
// `progress` also grade our solution to the next chapter on top of the student's exercise. A
// failure there must not give that solution away, because it answers the student's next exercise.

import type { NextChapterCheck } from '../../chapters/teaching/exercises/next-chapter.ts';
import {
  describeNextChapterFailure,
  hiddenRulesOf,
  isCarriedWhole,
} from '../../chapters/teaching/exercises/next-chapter.ts';
import { chapterRulesFile } from '../../lib/chapter/files.ts';
import type { Problem } from '../../lib/exercise/problem.ts';
import { findMainFailure } from '../../lib/grader/report/report.ts';
import type { SubmittedProgram } from '../../lib/student-code/submitted.ts';
import { requireSubmissionFile, linkSubmittedSource } from '../../lib/student-code/submitted.ts';
import type { ExerciseView } from '../../lib/stepper/exercise.ts';
import { loadCourse } from './course/course.ts';
import type { GradingOptions } from './grade.ts';
import { gradeSubmission } from './grade.ts';
import { buildSubmittedFromText } from './intake/imports.ts';
import type { Submission } from './submission/types.ts';

export interface NextChapterFailure extends Problem {
  readonly run?: {
    /**
     * The text of a trace. Its header has the full verdict, which may give the next exercise away.
     */
    readonly trace: string;
    /** The step at fault. */
    readonly step: number | undefined;
    /** Loads the student's rules for the stepper, with those of the next exercise hidden. */
    readonly exercise: () => Promise<ExerciseView>;
  };
}

/**
 * Builds our next chapter on top of the student's exercise. Returns undefined if some of the
 * student's code would not run there, because then a failure proves nothing.
 */
export function buildNextChapterSubmission(
  check: NextChapterCheck,
  studentProgram: SubmittedProgram,
): SubmittedProgram | undefined {
  const { chapter, next } = check;
  const { name, text } = requireSubmissionFile(studentProgram, studentProgram.place);
  const exercise = { chapter: chapter.name, name, text, files: studentProgram.files };

  // `check.text` stands in for the next exercise, and only imports our solution.
  const reference = buildSubmittedFromText(next, check.text);
  const submitted = {
    ...reference,
    // Code excerpts are told apart by file name, and the student's file may be a bare exercise.ts.
    files: new Map([[reference.place, { name: next.name, text: check.text }]]),
    // Unlike a student's exercise, our code may import the next chapter's solution.
    allowed: [...reference.allowed, chapterRulesFile(next.name)],
    // `carried` lists the student's exercises that replace our earlier chapters.
    carried: [exercise],
  };
  return isCarriedWhole(check, exercise, linkSubmittedSource(submitted)) ? submitted : undefined;
}

/** Returns a failure that leads to the student's code, or undefined if there is none to show. */
export async function tryInNextChapter(
  check: NextChapterCheck,
  { title, exercises }: Submission,
  { workers, signal }: Pick<GradingOptions, 'workers' | 'signal'>,
): Promise<NextChapterFailure | undefined> {
  const { chapter, next } = check;
  const studentProgram = exercises.get(chapter)?.submitted;
  if (studentProgram?.kind !== 'script') return undefined;
  const submitted = buildNextChapterSubmission(check, studentProgram);
  if (!submitted) return undefined;

  const combined = {
    title,
    chapters: [next],
    exercises: new Map([[next, { submitted, notes: [] }]]),
  };
  const { tests } = await gradeSubmission(combined, {
    course: await loadCourse(undefined, [next]),
    workers,
    signal,
    // With one seed, `watch`, `progress`, and the workshop agree.
    seed: 1,
    // A file would have the full verdict, which may give the next exercise away.
    runs: undefined,
    keepsRun: true,
    skipTypes: true,
    skipsSandbox: true,
  });

  const { problem, failsToLoad, trace, finding } = findMainFailure(tests) ?? {};
  if (!problem || failsToLoad) return undefined;
  const failure = describeNextChapterFailure(
    check,
    requireSubmissionFile(studentProgram, studentProgram.place).name,
    problem,
  );
  if (!failure || trace === undefined) return failure;

  const exercise = async () => {
    const { buildSubmissionOpening } = await import('./student-runs.ts');
    return {
      ...(await buildSubmissionOpening(next, combined)).exercise,
      hidden: hiddenRulesOf(check),
    };
  };
  return { ...failure, run: { trace, step: finding?.step, exercise } };
}
