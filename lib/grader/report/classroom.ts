// Writes a report as the JSON that GitHub Classroom's reporter reads:
// https://github.com/classroom-resources/autograding-grading-reporter

import type { Report, TestResult } from './report.ts';
import { addNotFinalTest, isPassed, computeScore } from './report.ts';
import { explainTest, formatNameWithWaiting, formatTestPoints, sanitizeLine } from './sanitize.ts';

/**
 * The reporter gets the result in base64, in an environment variable, which Linux limits to
 * 128 KiB. Our JSON has one byte for each character, and 90,000 bytes become 120,000 in base64.
 */
const maxCharacters = 90_000;

/** The last resort for `detailsLimit`: no explanations at all, and shorter verdicts. */
const noDetails = 0;

/** Returns JSON in ASCII. Each test's details are shortened, or dropped, to make it fit. */
export function formatClassroomReport(report: Report): string {
  for (const detailsLimit of [4000, 1000, 250]) {
    const text = formatJson(report, detailsLimit);
    if (text.length <= maxCharacters) return text;
  }
  return formatJson(report, noDetails);
}

/** Returns the line to append to `$GITHUB_OUTPUT`, which sets the step's output `result`. */
export const formatClassroomOutput = (report: Report): string =>
  `result=${Buffer.from(formatClassroomReport(addNotFinalTest(report))).toString('base64')}\n`;

function overallStatusOf({ error, tests }: Report): string {
  if (error !== undefined || tests.length === 0) return 'error';
  return tests.every(isPassed) ? 'pass' : 'fail';
}

function formatJson(report: Report, detailsLimit: number): string {
  const { error, tests } = report;
  const scores = listScores(tests);
  const result = {
    version: 1,
    status: overallStatusOf(report),
    max_score: computeScore(tests).maxPoints,
    // An error that kept the submission from running has no field here, so every test shows it.
    tests: tests.map((test, position) => ({
      ...toClassroomTest(error === undefined ? test : { ...test, details: error }, detailsLimit),
      score: scores[position],
    })),
  };

  // Some readers decode base64 with atob, which knows bytes and not UTF-8.
  // So everything but printable ASCII is escaped: `é` becomes `\u00e9`.
  const ascii = JSON.stringify(result).replace(
    /[^ -~]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  return `${ascii}\n`;
}

/**
 * The reporter adds up the scores in floating point, where 6 × 0.36 + 0.84 is a little less than 3.
 * So the last test that earns points gets what the others leave of the exact total.
 */
function listScores(tests: readonly TestResult[]): number[] {
  const scores = tests.map(({ points }) => points);
  const last = scores.findLastIndex((score) => score > 0);
  if (last === -1) return scores;

  const sumOfOthers = scores.slice(0, last).reduce((total, score) => total + score, 0);
  return scores.with(last, computeScore(tests).points - sumOfOthers);
}

const statuses = { passed: 'pass', failed: 'fail', missing: 'error' } as const;

const toClassroomTest = (test: TestResult, detailsLimit: number) => ({
  name: `${formatNameWithWaiting(test)} ${formatTestPoints(test)}`,
  status: statuses[test.status],
  message: sanitizeLine(test.verdict, detailsLimit === noDetails ? 60 : 300),
  // test_code is the only explanation that the reporter prints for a failed test.
  test_code:
    test.status === 'passed' || detailsLimit === noDetails ? '' : explainTest(test, detailsLimit),
  filename: sanitizeLine(test.file ?? ''),
  line_no: test.line ?? 0,
  duration: test.milliseconds,
});
