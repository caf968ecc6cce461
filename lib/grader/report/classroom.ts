// The result that GitHub Classroom's reporter reads: https://github.com/classroom-resources/autograding-grading-reporter

import type { Report, TestResult } from './report.ts';
import { isPassed, computeScore } from './report.ts';
import { explainTest, sanitizeLine } from './sanitize.ts';

/** An environment variable holds the result in base64, and Linux allows it 128 KiB. */
const maxCharacters = 90_000;

/** The report for GitHub Classroom: JSON in ASCII, with less of each test's details when there is too much. */
export function formatClassroomReport(report: Report): string {
  for (const limit of [4000, 1000, 250]) {
    const text = json(report, limit);
    if (text.length <= maxCharacters) return text;
  }
  return json(report, 0);
}

/** The line for the file that `$GITHUB_OUTPUT` names: the step's output `result`. */
export const formatClassroomOutput = (report: Report): string =>
  `result=${Buffer.from(formatClassroomReport(report)).toString('base64')}\n`;

function json(report: Report, limit: number): string {
  const { error, tests } = report;
  const nothingRan = error !== undefined || tests.length === 0;
  const result = {
    version: 1,
    status: nothingRan ? 'error' : tests.every(isPassed) ? 'pass' : 'fail',
    max_score: computeScore(tests).maxPoints,
    tests: tests.map((test) =>
      testOf(error === undefined ? test : { ...test, details: error }, limit),
    ),
  };
  // Some readers decode base64 with atob, which knows bytes and not UTF-8.
  const ascii = JSON.stringify(result).replace(
    /[^ -~]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  return `${ascii}\n`;
}

const statuses = { passed: 'pass', failed: 'fail', missing: 'error' } as const;

const testOf = (test: TestResult, limit: number) => ({
  // The name is the only text that the reporter prints for every test.
  name: sanitizeLine(test.name) + (test.wasTooSlow ? ' (the clock decided)' : ''),
  status: statuses[test.status],
  score: test.points,
  message: sanitizeLine(test.verdict, limit > 0 ? 300 : 60),
  // test_code is the only explanation that the reporter prints for a failed test.
  test_code: test.status === 'passed' || limit === 0 ? '' : explainTest(test, limit),
  filename: sanitizeLine(test.file ?? ''),
  line_no: test.line ?? 0,
  duration: test.milliseconds,
});
