// Checks a chapter that an instructor has written, before students get it: the solution must pass
// every built-in test, no assigned rule may be free to skip, and the blank (the exercise with its
// todos) must load and earn nothing. Each `assert…` throws a UsageError that lists what is wrong.

import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { readBlank } from '../../../lib/chapter/own-chapter.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { listExcusedRuns } from '../../../lib/grader/judge/safety-runs.ts';
import { isPassed } from '../../../lib/grader/report/report.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { ProgressLine } from '../../../lib/terminal/progress-line.ts';
import { rehearseChapter } from '../../own-chapter/rehearse.ts';
import type { GradingOptions } from '../grade.ts';
import { gradeSubmission } from '../grade.ts';
import { buildSubmittedFromText } from '../intake/imports.ts';
import { listSolutionFaults } from './solution-faults.ts';
import { listFreeShortcuts } from './untested-rules.ts';

const formatList = (lines: readonly string[]) => lines.map((line) => `  ${line}`).join('\n');

/** Does nothing for a chapter of the book, which our own tests check. */
export function assertChapterIsSound(chapter: Assignment, seed: number): void {
  if (!chapter.base) return;

  const progress = new ProgressLine();
  progress.show(`Checking the chapter ${chapter.name}…`);
  try {
    assertTestsFitSolution(chapter, chapter.base, seed);
  } finally {
    progress.clear();
  }
}

function assertTestsFitSolution(chapter: Assignment, base: Chapter, seed: number): void {
  // A script that throws is reported with its place. The outcomes wait for the full list below.
  const scenarios = chapter.scenarios.map((each) => ({
    ...each,
    outcome: { says: '', nodes: {} },
  }));
  rehearseChapter({ ...chapter, scenarios });

  const faults = listSolutionFaults(chapter, seed);
  if (faults.length > 0) {
    throw new UsageError(
      `The solution of ${chapter.name} fails the chapter's own tests:\n${formatList(faults)}\nCorrect the solution or the test. If an inherited check or goal doesn't fit your variant, replace it in chapter.ts with one of the same name, or add its name to \`without\`. To see a run that breaks a check or misses a goal, run \`grade\` with the solution's file in place of \`--solution\`.`,
    );
  }

  const shortcuts = listFreeShortcuts(chapter, base, seed);
  if (shortcuts.length > 0) {
    throw new UsageError(
      `In ${chapter.name}, a student can get full built-in points without doing all the work:\n${formatList(shortcuts)}\nIn chapter.ts, add a goal, a check, or an attack that fails in that case. A test in course.ts is not enough, because \`watch\` would still call the exercise solved.`,
    );
  }
}

/** Names the inherited runs that don't count because the solution fails them. That is no fault. */
export function warnOfExcusedRuns(chapter: Assignment): void {
  const lines = listExcusedRuns(chapter).map(({ name, problem }) => `${name}: ${problem}`);
  if (lines.length === 0) return;

  console.error(
    `The solution of ${chapter.name} fails these inherited runs, so they cost no student points:\n${formatList(lines)}\nIf your variant should work in such a run, correct the solution or the check.\n`,
  );
}

/** Grades the blank as if a student had handed it in. Does nothing for a chapter of the book. */
export async function assertBlankEarnsNothing(
  chapter: Assignment,
  grading: Pick<GradingOptions, 'course' | 'workers' | 'seed'>,
): Promise<void> {
  if (!chapter.base) return;

  const submitted = buildSubmittedFromText(chapter, readBlank(chapter));
  const exercises = new Map([[chapter, { submitted, notes: [] }]]);
  const { tests } = await gradeSubmission(
    { title: 'the blank', chapters: [chapter], exercises },
    { ...grading, skipTypes: true, runs: undefined },
  );

  const passed = tests.filter(isPassed);
  if (passed.length > 0) {
    throw new UsageError(
      `The blank exercise of ${chapter.name} passes these tests, so a student would get points for no work:\n${formatList(passed.map(({ name }) => name))}\nIn chapter.ts, make each of them depend on an assigned rule.`,
    );
  }

  // A blank that loads gets as far as a todo.
  if (tests.some(({ waitsForTodo }) => waitsForTodo)) return;
  throw new UsageError(
    `The blank exercise of ${chapter.name} does not load, so students could not start from it:\n  ${tests[0]?.verdict}`,
  );
}
