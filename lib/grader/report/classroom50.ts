// Writes a report as the result.json of Classroom 50, a course platform:
// https://github.com/foundation50/classroom50/wiki/Advanced-Autograding

import type { Report, TestResult } from './report.ts';
import { isPassed, computeScore } from './report.ts';
import { explainTest, sanitizeLine, sanitizeLines } from './sanitize.ts';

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
    ...roundScore(tests),
    tests: [...placeholders, ...tests.map(toClassroom50Test)],
  };
  return JSON.stringify(result, null, 2) + '\n';
}

/**
 * Classroom 50 rejects fractional points. The exact sum is rounded once, so that the rounding
 * errors of many tests don't add up in the total.
 */
function roundScore(tests: readonly TestResult[]) {
  const { points, maxPoints } = computeScore(tests);
  return { score: Math.round(points), 'max-score': Math.round(maxPoints) };
}

const buildPlaceholderTest = (error = 'No test ran.') => ({
  'test-name': 'The submission can be graded',
  passed: false,
  ...roundScore([]),
  output: sanitizeLines(error, maxCharactersInDetails),
});

const toClassroom50Test = (test: TestResult) => ({
  'test-name': sanitizeLine(test.name) || 'A test without a name',
  passed: isPassed(test),
  ...roundScore([test]),
  output: explainTest(test, maxCharactersInDetails),
});
