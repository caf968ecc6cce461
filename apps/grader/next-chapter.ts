// Grades our next chapter on top of a student's exercise, for `watch` and `progress`.

import type { NextChapterCheck } from '../../chapters/teaching/exercises/next-chapter.ts';
import {
  describeNextChapterFailure,
  hiddenRulesOf,
  isCarriedWhole,
} from '../../chapters/teaching/exercises/next-chapter.ts';
import { chapterRulesFile } from '../../lib/chapter/files.ts';
import type { Problem } from '../../lib/exercise/problem.ts';
import { findMainFailure } from '../../lib/grader/report/report.ts';
import type { SubmittedProgram } from '../../lib/grader/sandbox/submitted.ts';
import { requireSubmissionFile, linkSubmittedSource } from '../../lib/grader/sandbox/submitted.ts';
import type { ExerciseView } from '../../lib/stepper/exercise.ts';
import { loadCourse } from './course/course.ts';
import type { GradingOptions } from './grade.ts';
import { gradeSubmission } from './grade.ts';
import { buildSubmittedFromText } from './intake/imports.ts';
import type { Submission } from './submission/submissions.ts';

export interface NextChapterFailure extends Problem {
  readonly run?: {
    /** The text of a trace. Its header has the full verdict, which may give the next exercise away. */
    readonly trace: string;
    /** The step at fault. */
    readonly step: number | undefined;
    /** Loads the student's rules for the stepper, with those of the next exercise hidden. */
    readonly exercise: () => Promise<ExerciseView>;
  };
}

/** Undefined if the exercise can't be carried there. */
export function buildNextChapterSubmission(
  check: NextChapterCheck,
  own: SubmittedProgram,
): SubmittedProgram | undefined {
  const { chapter, next } = check;
  const { name, text } = requireSubmissionFile(own, own.place);
  const exercise = { chapter: chapter.name, name, text, written: text, files: own.files };
  const ours = buildSubmittedFromText(next, check.text);
  const submitted = {
    ...ours,
    // Excerpts are told apart by file name, and the student's may be a bare exercise.ts.
    files: new Map([[ours.place, { name: next.name, text: check.text }]]),
    allowed: [...ours.allowed, chapterRulesFile(next.name)],
    carried: [exercise],
  };
  return isCarriedWhole(check, exercise, linkSubmittedSource(submitted)) ? submitted : undefined;
}

export async function tryInNextChapter(
  check: NextChapterCheck,
  { title, exercises }: Submission,
  { workers, signal }: Pick<GradingOptions, 'workers' | 'signal'>,
): Promise<NextChapterFailure | undefined> {
  const { chapter, next } = check;
  const own = exercises.get(chapter)?.submitted;
  if (!own || 'command' in own) return undefined;
  const submitted = buildNextChapterSubmission(check, own);
  if (!submitted) return undefined;
  const carried = {
    title,
    chapters: [next],
    exercises: new Map([[next, { submitted, notes: [] }]]),
  };
  const { tests } = await gradeSubmission(carried, {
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
  const told = describeNextChapterFailure(
    check,
    requireSubmissionFile(own, own.place).name,
    problem,
  );
  if (!told || trace === undefined) return told;
  const exercise = async () => {
    const { buildSubmissionOpening: openingOf } = await import('./student-runs.ts');
    return { ...(await openingOf(next, carried)).exercise, hidden: hiddenRulesOf(check) };
  };
  return { ...told, run: { trace, step: finding?.step, exercise } };
}
