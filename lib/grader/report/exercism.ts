// Exercism's results.json, version 3. https://exercism.org/docs/building/tooling/test-runners/interface

import type { Report, TestResult } from './report.ts';
import { timeLimitNote, isPassed, findMainFailureInReport, listTimeLimitNotes } from './report.ts';
import { explainTest, sanitizeLine, sanitizeLines } from './sanitize.ts';

/**
 * The report for Exercism. `output` is the only text that a passed test can have, so it says if the clock decided.
 * There is no `task_id`: a task is a part of an exercise, and ours have none.
 */
export function formatExercismReport(report: Report): string {
  const { tests } = report;
  const problem = whyNothingRan(report);
  const results = {
    version: 3,
    ...(problem === undefined
      ? { status: tests.every(isPassed) ? 'pass' : 'fail', tests: listTests(report) }
      : { status: 'error', message: [problem, ...listTimeLimitNotes(tests)].join('\n\n') }),
  };
  return JSON.stringify(results, null, 2) + '\n';
}

/** Why no test could run, or undefined. A syntax error, for example, shows as no passes and identical failures. */
function whyNothingRan({ error, tests }: Report): string | undefined {
  if (error !== undefined) return sanitizeLines(error);
  if (tests.some(isPassed)) return undefined;
  const failures = tests.filter(({ status }) => status === 'failed');
  const [reason = 'No test ran.', ...others] = new Set(
    failures.map((test) => explainTest({ ...test, notes: [] })),
  );
  return others.length === 0 ? reason : undefined;
}

/**
 * Exercism shows a student only the first failure, which may be a mere consequence of another. So
 * its message also explains the main failure.
 */
function listTests(report: Report) {
  const firstFailure = report.tests.find((test) => !isPassed(test));
  const main = findMainFailureInReport(report);

  return report.tests.map((test) => {
    if (test !== firstFailure || !main || main === test) return testOf(test);

    const pointer = `Start with this failure: ${sanitizeLine(main.name)}`;
    return {
      ...testOf(test),
      message: [explainTest(test), pointer, explainTest({ ...main, notes: [] })].join('\n\n'),
    };
  });
}

const statuses = { passed: 'pass', failed: 'fail', missing: 'error' } as const;

const testOf = (test: TestResult) => ({
  name: sanitizeLine(test.name),
  status: statuses[test.status],
  ...(test.status === 'passed' ? {} : { message: explainTest(test) }),
  ...(test.wasTooSlow && { output: timeLimitNote }),
  test_code: test.code ?? `// ${test.id}`,
});
