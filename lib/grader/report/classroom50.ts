// Classroom 50's result.json. https://github.com/foundation50/classroom50/wiki/Advanced-Autograding

import type { Report, TestResult } from './report.ts';
import { isPassed, computeScore } from './report.ts';
import { explainTest, sanitizeLine, sanitizeLines } from './sanitize.ts';

/** The gradebook keeps the text of every test of every submission in one file. */
const maxCharactersInDetails = 1000;

/** The report for Classroom 50, whose runner says in `env` which submission this is. */
export function formatClassroom50Report({ error, tests }: Report, env = process.env): string {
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
    ...wholePoints(tests),
    // Classroom 50 takes a result without tests for a success.
    tests: [
      ...(error !== undefined || tests.length === 0 ? [nothingRan(error)] : []),
      ...tests.map(testOf),
    ],
  };
  return JSON.stringify(result, null, 2) + '\n';
}

/** Classroom 50 rejects a fraction. The total is rounded by itself, so that the errors of many tests don't add up. */
function wholePoints(tests: readonly TestResult[]) {
  const { points, maxPoints } = computeScore(tests);
  return { score: Math.round(points), 'max-score': Math.round(maxPoints) };
}

const nothingRan = (error = 'No test ran.') => ({
  'test-name': 'The submission can be graded',
  passed: false,
  ...wholePoints([]),
  output: sanitizeLines(error, maxCharactersInDetails),
});

const testOf = (test: TestResult) => ({
  'test-name': sanitizeLine(test.name) || 'A test without a name',
  passed: isPassed(test),
  ...wholePoints([test]),
  output: explainTest(test, maxCharactersInDetails),
});
