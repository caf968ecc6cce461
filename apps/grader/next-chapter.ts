// Grades our next chapter on top of a student's exercise, for `watch` and `progress`.

import type { NextChapterCheck } from '../../chapters/teaching/exercises/next-chapter.ts';
import {
  describeNextChapterFailure,
  hiddenRulesOf,
  isCarriedWhole,
} from '../../chapters/teaching/exercises/next-chapter.ts';
import { topicFile } from '../../lib/chapter/files.ts';
import type { Problem } from '../../lib/exercise/problem.ts';
import { mainFailureOf } from '../../lib/grader/report/report.ts';
import type { Submitted } from '../../lib/grader/sandbox/submitted.ts';
import { fileAt, linkSubmittedSource } from '../../lib/grader/sandbox/submitted.ts';
import type { ExerciseView } from '../../lib/stepper/exercise.ts';
import { courseAt } from './course/course.ts';
import type { Grading } from './grade.ts';
import { grade } from './grade.ts';
import { submittedText } from './intake/imports.ts';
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
export function carryIntoNextChapter(
  check: NextChapterCheck,
  own: Submitted,
): Submitted | undefined {
  const { chapter, next } = check;
  const { name, text } = fileAt(own, own.place);
  const exercise = { chapter: chapter.name, name, text, written: text, files: own.files };
  const ours = submittedText(next, check.text);
  const submitted = {
    ...ours,
    // Excerpts are told apart by file name, and the student's may be a bare exercise.ts.
    files: new Map([[ours.place, { name: next.name, text: check.text }]]),
    allowed: [...ours.allowed, topicFile(next.name)],
    carried: [exercise],
  };
  return isCarriedWhole(check, exercise, linkSubmittedSource(submitted)) ? submitted : undefined;
}

export async function tryInNextChapter(
  check: NextChapterCheck,
  { title, exercises }: Submission,
  { workers, signal }: Pick<Grading, 'workers' | 'signal'>,
): Promise<NextChapterFailure | undefined> {
  const { chapter, next } = check;
  const own = exercises.get(chapter)?.submitted;
  if (!own || 'command' in own) return undefined;
  const submitted = carryIntoNextChapter(check, own);
  if (!submitted) return undefined;
  const carried = {
    title,
    chapters: [next],
    exercises: new Map([[next, { submitted, notes: [] }]]),
  };
  const { tests } = await grade(carried, {
    course: await courseAt(undefined, [next]),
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
  const { problem, failsToLoad, trace, finding } = mainFailureOf(tests) ?? {};
  if (!problem || failsToLoad) return undefined;
  const told = describeNextChapterFailure(check, fileAt(own, own.place).name, problem);
  if (!told || trace === undefined) return told;
  const exercise = async () => {
    const { openingOf } = await import('./own-runs.ts');
    return { ...(await openingOf(next, carried)).exercise, hidden: hiddenRulesOf(check) };
  };
  return { ...told, run: { trace, step: finding?.step, exercise } };
}
