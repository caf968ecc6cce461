// Writes a report as Gradescope's results.json:
// https://gradescope-autograders.readthedocs.io/en/latest/specs/
// All output has the format `text`, in which Gradescope renders neither Markdown nor HTML.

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

export function formatGradescopeReport(report: Report): string {
  const { tests } = report;
  const summary = summarize(report);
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
    tests: [...listStudentTests(report), ...tests.filter(hasHiddenPoints).map(toInstructorTest)],
  };
  return JSON.stringify(results, null, 2) + '\n';
}

function summarize(report: Report): string | undefined {
  if (report.error !== undefined) return report.error;
  if (report.seed === undefined) return undefined;

  const files = listGradedFiles(report);
  const graded = files.length > 0 ? `Graded ${files.join(', ')}` : 'Graded';
  return `${graded} with seed ${report.seed}.`;
}

/**
 * Gradescope's `hidden` suits only tests without points, because it leaves the total in view, which
 * gives their result away. So a hidden test with points is written twice. A redacted copy carries
 * the points, and conceals the total until the grades are published. A `hidden` copy without points
 * has the name and the details, for the instructor.
 */
const hasHiddenPoints = ({ visibility, maxPoints }: TestResult) =>
  visibility === 'hidden' && maxPoints > 0;

function listStudentTests(report: Report) {
  const redacted = redactHiddenTests(report).tests;
  const tests = report.tests.map((test, position): TestResult => {
    if (!hasHiddenPoints(test)) return test;
    return { ...(redacted[position] ?? test), visibility: 'after_published' };
  });

  const chapters = groupTestsByChapter({ ...report, tests });
  return [...chapters.values()].flatMap((chapterTests) => chapterTests.map(toGradescopeTest));
}

function toInstructorTest(test: TestResult) {
  const { number: _, ...unnumbered } = toGradescopeTest({ ...test, points: 0, maxPoints: 0 }, 0);
  return unnumbered;
}

function toGradescopeTest(test: TestResult, positionInChapter: number) {
  const chapter = tryParseChapterNumber(test.chapter);
  return {
    score: test.points,
    max_score: test.maxPoints,
    status: isPassed(test) ? 'passed' : 'failed',
    name: sanitizeLine(test.name),
    name_format: 'text',
    ...(chapter === undefined ? {} : { number: `${chapter}.${positionInChapter + 1}` }),
    output: explainTest(test),
    output_format: 'text',
    visibility: test.visibility ?? 'visible',
  };
}
