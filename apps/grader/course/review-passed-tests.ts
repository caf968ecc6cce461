// A course's test can earn its points although something went wrong: the test caught a violation of
// a safety property, or it is marked `todo` and failed. This file flags such a result for the
// instructor, unless the test is excused.

import type { UnscoredResult } from '../../../lib/grader/report/manifest.ts';
import type { SuiteResult } from '../../../lib/grader/suite.ts';

/** The IDs of the tests in which a violation or a failing todo says nothing about the student. */
export interface ExcusedTests {
  /** Our solution's run has a violation, too, so the test provokes one. */
  readonly violation: readonly string[];
  /** Our solution fails the todo, too, or it is worth no points. */
  readonly todo: readonly string[];
}

/**
 * Replaces `violated` (the name of the broken property) and `failsTodo` with a `doubt`, a note that
 * only the instructor sees.
 */
export function withReviewNoteOnPass(
  { violated, failsTodo, ...result }: SuiteResult,
  excused: ExcusedTests | undefined,
): UnscoredResult {
  const { id, name, status } = result;
  if (status !== 'passed') return result;
  if (failsTodo && !excused?.todo.includes(id)) {
    return {
      ...result,
      doubt: `The submission fails the test "${name}" but still gets the points, because the test is marked \`todo\`.`,
    };
  }
  if (violated !== undefined && !excused?.violation.includes(id)) {
    return {
      ...result,
      doubt: `The submission passes the test "${name}", even though it violates "${violated}" during that test.`,
    };
  }
  return result;
}
