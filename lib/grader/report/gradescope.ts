// Gradescope's results.json. https://gradescope-autograders.readthedocs.io/en/latest/specs/

import type { Report, TestResult } from './report.ts';
import {
  groupTestsByChapter,
  tryParseChapterNumber,
  isPassed,
  listGradedFiles,
  redactHiddenTests,
  computeScore,
} from './report.ts';
import { explainTest, sanitizeLine, sanitizeLines } from './sanitize.ts';

/** The report for Gradescope. All text is `text`: Gradescope renders no Markdown and no HTML in it. */
export function formatGradescopeReport(report: Report): string {
  const { error, seed, tests } = report;
  const graded = [
    'Graded',
    ...(listGradedFiles(report).length > 0 ? [listGradedFiles(report).join(', ')] : []),
  ];
  const summary =
    error ?? (seed === undefined ? undefined : `${graded.join(' ')} with seed ${seed}.`);
  const redacted = redactHiddenTests(report).tests;
  const shown = tests.map((test, place): TestResult =>
    hasHiddenPoints(test) ? { ...(redacted[place] ?? test), visibility: 'after_published' } : test,
  );
  const milliseconds = tests.reduce((total, test) => total + test.milliseconds, 0);
  const results = {
    // Gradescope requires a total score if there are no tests.
    score: computeScore(tests).points,
    execution_time: Math.round(milliseconds) / 1000,
    ...(summary === undefined ? {} : { output: sanitizeLines(summary) }),
    output_format: 'text',
    visibility: 'visible',
    // Only instructors see what a submission prints.
    stdout_visibility: 'hidden',
    tests: [
      ...[...groupTestsByChapter({ ...report, tests: shown }).values()].flatMap((those) =>
        those.map(testOf),
      ),
      ...tests.filter(hasHiddenPoints).map(forInstructor),
    ],
  };
  return JSON.stringify(results, null, 2) + '\n';
}

/**
 * Gradescope's `hidden` is for tests without points: it leaves the total in view, which gives their result away. So the points
 * go into a test without a name, which conceals the total until the grades are published, and only the rest is `hidden`.
 */
const hasHiddenPoints = ({ visibility, maxPoints }: TestResult) =>
  visibility === 'hidden' && maxPoints > 0;

function forInstructor(test: TestResult) {
  const { number: _, ...unnumbered } = testOf({ ...test, points: 0, maxPoints: 0 }, 0);
  return unnumbered;
}

function testOf(test: TestResult, index: number) {
  const chapter = tryParseChapterNumber(test.chapter);
  return {
    score: test.points,
    max_score: test.maxPoints,
    status: isPassed(test) ? 'passed' : 'failed',
    name: sanitizeLine(test.name),
    name_format: 'text',
    ...(chapter === undefined ? {} : { number: `${chapter}.${index + 1}` }),
    output: explainTest(test),
    output_format: 'text',
    visibility: test.visibility ?? 'visible',
  };
}
