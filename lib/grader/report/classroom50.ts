// Writes a report as the result.json of Classroom 50, a course platform:
// https://github.com/foundation50/classroom50/wiki/Advanced-Autograding

import type { Report, TestResult } from './report.ts';
import { isPassed, computeScore, formatScore } from './report.ts';
import { explainTest, formatNameWithWaiting, sanitizeLines } from './sanitize.ts';

/** The gradebook keeps the text of every test of every submission in one file. */
const maxCharactersInDetails = 1000;

/** Classroom 50's runner identifies the submission through the variables in `env`. */
export function formatClassroom50Report({ error, tests }: Report, env = process.env): string {
  // Classroom 50 takes a result without tests for a success, so a failing test is made up.
  const hasNothingRun = error !== undefined || tests.length === 0;
  const placeholders = hasNothingRun ? [buildPlaceholderTest(error)] : [];

  const result = {
    schema: 'classroom50/result/v1',
    classroom: env.CLASSROOM,
    assignment: env.ASSIGNMENT,
    assignment_type: env.ASSIGNMENT_TYPE,
    owner: env.OWNER,
    submission: env.SUBMISSION_TAG,
    commit: env.COMMIT_URL,
    release: env.RELEASE_URL,
    review: env.REVIEW_URL,
    // Classroom 50's runner replaces datetime with the time of the commit.
    datetime: new Date().toISOString().replace(/\.\d+/, ''),
    ...roundTotal(tests),
    tests: [...placeholders, ...tests.map(toClassroom50Test)],
  };
  return JSON.stringify(result, null, 2) + '\n';
}

/**
 * Classroom 50 rejects fractional points. The exact sum is rounded down once, so that quarter
 * points still add up: 14.75 of 15 is 14 of 15. A course's maximum may be fractional, too. It goes
 * to the nearest whole number, and full marks go with it: 7.5 of 7.5 is 8 of 8.
 */
function roundTotal(tests: readonly TestResult[]) {
  const { points, maxPoints } = computeScore(tests);
  const wholeMaximum = Math.round(maxPoints);
  const score = points === maxPoints ? wholeMaximum : Math.floor(points);
  return { score, 'max-score': wholeMaximum };
}

const buildPlaceholderTest = (error = 'No test ran.') => ({
  'test-name': 'The submission can be graded',
  passed: false,
  ...roundTotal([]),
  output: sanitizeLines(error, maxCharactersInDetails),
});

function toClassroom50Test(test: TestResult) {
  const { points, maxPoints } = test;
  // A test that is worth a quarter point shows as 0 of 0, so its text has the exact points.
  const exactPoints = Number.isInteger(maxPoints)
    ? []
    : [`Before rounding: ${formatScore([test])}.`];
  return {
    'test-name': formatNameWithWaiting(test) || 'A test without a name',
    passed: isPassed(test),
    score: Math.floor(points),
    'max-score': Math.floor(maxPoints),
    output: [explainTest(test, maxCharactersInDetails), ...exactPoints].join('\n\n'),
  };
}
