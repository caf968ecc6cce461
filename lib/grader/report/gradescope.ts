// Writes a report as Gradescope's results.json:
// https://gradescope-autograders.readthedocs.io/en/latest/specs/
// All output has the format `text`, in which Gradescope renders neither Markdown nor HTML.

import type { Report, TestResult } from './report.ts';
import {
  findMainFailureInReport,
  formatNotFinal,
  groupTestsByChapter,
  tryParseChapterNumber,
  isPassed,
  listGradedFiles,
  redactHiddenTests,
  computeScore,
} from './report.ts';
import { explainTest, formatNameWithWaiting, sanitizeLine, sanitizeLines } from './sanitize.ts';
import { splitIntoSections } from './sections.ts';

export function formatGradescopeReport(report: Report): string {
  const { tests } = report;
  const summary = summarize(report);
  const milliseconds = tests.reduce((total, test) => total + test.milliseconds, 0);

  const results = {
    // Gradescope requires a total score if there are no tests.
    score: computeScore(tests).points,
    execution_time: Math.round(milliseconds) / 1000,
    ...(summary !== '' && { output: sanitizeLines(summary) }),
    output_format: 'text',
    visibility: 'visible',
    // Only instructors see what a submission prints.
    stdout_visibility: 'hidden',
    // A hidden test that is worth points appears in both lists; `hasHiddenPoints` says why.
    tests: [...listStudentTests(report), ...tests.filter(hasHiddenPoints).map(toInstructorTest)],
  };
  return JSON.stringify(results, null, 2) + '\n';
}

/**
 * Gradescope's list of tests has no headings, so the text above it has their totals, and names the
 * failure to look at first. Students always see this text, so it leaves out the hidden tests.
 */
function summarize(report: Report): string {
  if (report.error !== undefined) return report.error;

  const visible = { ...report, tests: report.tests.filter(({ visibility }) => !visibility) };
  const main = findMainFailureInReport(visible);
  const paragraphs = [
    report.notFinal === undefined ? '' : formatNotFinal(report.notFinal),
    main
      ? `Start with this failure: ${sanitizeLine(main.name)}\n${sanitizeLine(main.verdict)}`
      : '',
    listSectionTotals(visible).join('\n'),
    describeGrading(report),
  ];
  return paragraphs.filter((paragraph) => paragraph !== '').join('\n\n');
}

function listSectionTotals(report: Report): string[] {
  const chapters = [...groupTestsByChapter(report)];
  return chapters.flatMap(([chapter, tests]) => {
    const prefix = chapters.length > 1 ? `${sanitizeLine(chapter)}: ` : '';
    const headings = splitIntoSections(tests).flatMap(({ heading }) => heading ?? []);
    return headings.map((heading) => prefix + heading);
  });
}

function describeGrading(report: Report): string {
  if (report.seed === undefined) return '';

  const files = listGradedFiles(report);
  const graded = files.length > 0 ? `Graded ${files.join(', ')}` : 'Graded';
  return `${graded} with seed ${report.seed}.`;
}

/**
 * Gradescope never shows students a `hidden` test, and may withhold their total, too. They would
 * then never learn their points for it. So a hidden test that is worth points is written twice:
 * - For students, a redacted copy carries the points. Its visibility is `after_published`, so until
 *   the grades are published, Gradescope conceals both it and the total.
 * - For the instructor, a `hidden` copy has the name and the details. It has no points, because
 *   Gradescope counts hidden tests like any other.
 */
const hasHiddenPoints = ({ visibility, maxPoints }: TestResult) =>
  visibility === 'hidden' && maxPoints > 0;

function listStudentTests(report: Report) {
  // Redaction keeps the order of the tests, so a test and its redacted copy have the same position.
  const redacted = redactHiddenTests(report).tests;
  const tests = report.tests.map((test, position): TestResult => {
    if (!hasHiddenPoints(test)) return test;
    return { ...(redacted[position] ?? test), visibility: 'after_published' };
  });

  const chapters = groupTestsByChapter({ ...report, tests });
  return [...chapters.values()].flatMap((chapterTests) => chapterTests.map(toGradescopeTest));
}

function toInstructorTest(test: TestResult) {
  const withoutPoints = { ...test, points: 0, maxPoints: 0 };
  // Only the students' copy is numbered, so the position that we pass doesn't matter.
  const { number: _, ...unnumbered } = toGradescopeTest(withoutPoints, 0);
  return unnumbered;
}

function toGradescopeTest(test: TestResult, positionInChapter: number) {
  const chapter = tryParseChapterNumber(test.chapter);
  return {
    score: test.points,
    max_score: test.maxPoints,
    status: isPassed(test) ? 'passed' : 'failed',
    name: formatNameWithWaiting(test),
    name_format: 'text',
    ...(chapter === undefined ? {} : { number: `${chapter}.${positionInChapter + 1}` }),
    output: explainTest(test),
    output_format: 'text',
    visibility: test.visibility ?? 'visible',
  };
}
