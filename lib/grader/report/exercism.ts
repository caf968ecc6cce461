// Writes a report as Exercism's results.json, version 3:
// https://exercism.org/docs/building/tooling/test-runners/interface

import type { Report, TestResult } from './report.ts';
import { isPassed, findMainFailureInReport } from './report.ts';
import { explainTest, formatNameWithWaiting, sanitizeLine, sanitizeLines } from './sanitize.ts';

/** The tests have no `task_id`, because our exercises are not divided into Exercism's tasks. */
export function formatExercismReport(report: Report): string {
  const { tests } = report;
  const whyNothingRan = findWhyNothingRan(report);
  const outcome =
    whyNothingRan === undefined
      ? { status: tests.every(isPassed) ? 'pass' : 'fail', tests: listTests(report) }
      : { status: 'error', message: whyNothingRan };
  return JSON.stringify({ version: 3, ...outcome }, null, 2) + '\n';
}

/**
 * Returns why no test could run, or undefined if some did. A syntax error, for example, shows as a
 * report in which nothing passes, and all failures have the same explanation.
 */
function findWhyNothingRan({ error, tests }: Report): string | undefined {
  if (error !== undefined) return sanitizeLines(error);
  if (tests.some(isPassed)) return undefined;

  const failures = tests.filter(({ status }) => status === 'failed');
  const reasons = [...new Set(failures.map((test) => explainTest({ ...test, notes: [] })))];
  if (reasons.length === 0) return 'No test ran.';
  return reasons.length === 1 ? reasons[0] : undefined;
}

/**
 * Exercism shows a student only the first failure, which may be a mere consequence of another. So
 * its message also explains the main failure, the one that the grader advises to fix first.
 */
function listTests(report: Report) {
  const firstFailure = report.tests.find((test) => !isPassed(test));
  const main = findMainFailureInReport(report);

  return report.tests.map((test) => {
    if (test !== firstFailure) return toExercismTest(test);
    if (!main || main === firstFailure) return toExercismTest(test);

    const pointer = `Start with this failure: ${sanitizeLine(main.name)}`;
    return {
      ...toExercismTest(test),
      message: [explainTest(test), pointer, explainTest({ ...main, notes: [] })].join('\n\n'),
    };
  });
}

const statuses = { passed: 'pass', failed: 'fail', missing: 'error' } as const;

const toExercismTest = (test: TestResult) => ({
  name: formatNameWithWaiting(test),
  status: statuses[test.status],
  ...(test.status === 'passed' ? {} : { message: explainTest(test) }),
  test_code: test.code ?? `// ${test.id}`,
});
