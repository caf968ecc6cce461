// Stores what a check has found, so that other pages can show a student's progress. The exercise in
// the editor is checked as the student types. One that comes from a file is checked here.

import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import { capstoneStarter, exerciseFile } from '../../../../lib/chapter/files.ts';
import { saveExerciseResult } from '../platform/exercise-results.ts';
import { EditorChecker } from './checker.ts';
import type { JudgedVerdict } from './workshop-verdict.ts';
import { countReachedMilestones } from './workshop-verdict.ts';

/** Returns an exercise's path, and what it is judged against: a chapter, or the milestones. */
export function lookUpExercise(name: string) {
  const chapter = gradedChapters.find((each) => each.name === name);
  const [first, ...later] = chapter ? [chapter] : milestones;
  if (!first) throw new Error('the capstone has no milestones');

  const assignments: readonly [Assignment, ...Assignment[]] = [first, ...later];
  return { assignments, file: chapter ? exerciseFile(chapter) : capstoneStarter };
}

export function saveVerdict(exercise: string, { grading, stages, isSolved }: JudgedVerdict): void {
  const result = { isSolved, milestones: countReachedMilestones(stages) };
  saveExerciseResult(exercise, grading.text, result);
}

/** Checks an exercise that is not open. Code that does not run earns nothing. */
export async function checkAndSaveResult(exercise: string, text: string): Promise<void> {
  const { assignments, file } = lookUpExercise(exercise);
  const checker = new EditorChecker(assignments, file);
  try {
    const compiled = await checker.compile(text);
    const { signal } = new AbortController();
    const verdict = await checker.judge({ text, compiled, signal, report: () => undefined });
    if (verdict.kind === 'judged') saveVerdict(exercise, verdict);
  } catch {
    // The exercise's own page checks it again, and explains the error.
  } finally {
    checker.stop();
  }
}
