// Tells the instructor when a course's test earns its points over a violation, or over a failing todo.

import type { UnscoredResult } from '../../../lib/grader/report/manifest.ts';
import type { SuiteResult } from '../../../lib/grader/suite.ts';

/** The IDs of the tests in which that says nothing about a student. */
export interface ExcusedTests {
  /** Our solution's run has a violation, too, so the test provokes one. */
  readonly violation: readonly string[];
  /** Our solution fails the todo, too, or it is worth no points. */
  readonly todo: readonly string[];
}

/** The result with a doubt in place of those facts. Only the instructor gets to see a doubt. */
export function withReviewNoteOnPass(
  { violated, failsTodo, ...result }: SuiteResult,
  excused: ExcusedTests | undefined,
): UnscoredResult {
  const { id, name, status } = result;
  if (status !== 'passed') return result;
  if (failsTodo && !excused?.todo.includes(id)) {
    return { ...result, doubt: `It fails "${name}", but gets the points, because that is a todo.` };
  }
  if (violated !== undefined && !excused?.violation.includes(id)) {
    return { ...result, doubt: `It passes "${name}", although that run breaks "${violated}".` };
  }
  return result;
}
