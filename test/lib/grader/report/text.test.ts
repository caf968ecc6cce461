// The report as text for a terminal, on the samples in reports.ts. A test's `verdict` is one line
// that says what is wrong. The main failure of a chapter, or the main chapter of a report, is the
// one to look at first.

import test from 'tape';
import { reportFormatNames, reportFormats } from '../../../../lib/grader/report/formats.ts';
import { splitChaptersByWhetherRan } from '../../../../lib/grader/report/report.ts';
import { formatTextReport } from '../../../../lib/grader/report/text.ts';
import {
  allPassedReport,
  brokenSubmissionReport,
  emptyReport,
  failedResult,
  typicalReport,
} from './reports.ts';
import { listMisreadReports } from './same-verdict.ts';
import { longTest } from '../../../tiers.ts';

test('the text has a line for each test that ran, the failure in full, and the score', (t) => {
  t.equal(
    formatTextReport(typicalReport),
    `students/ada
Graded file: chapters/03-voting/exercise.ts

03-voting: 3.3 of 5.3 points
  ✓ Voting: clean election (1.1 of 1.1)
  ✓ Voting: split vote (2.2 of 2.2)
  ✗ Voting: one vote a term (0 of 2)

✗ Voting: one vote a term
  │ it votes for two candidates in one term
  │
  │   votedFor  expected "B"
  │
  │   votedFor  is       "C"
  │ ...
  │ ok 1 - not a test

? 04-replication: never ran
3.3 of 8.3 points: 2 passed, 1 failed, 1 never ran.
`,
  );
  t.end();
});

/** A chapter's main failure, worth 2 points. It blames the rule grant-vote. */
const failureIn = (chapter: string, overrides = {}) => ({
  ...failedResult,
  chapter,
  isMain: true,
  ...overrides,
});

test('tests that never ran share one line in text and HTML, but not for Gradescope', (t) => {
  const neverRan = { status: 'missing', verdict: 'never ran; A comes first', details: '' };
  const fourLaterTests = ['b', 'b', 'c', 'd'].map((chapter) => failureIn(chapter, neverRan));
  const tests = [failureIn('a'), ...fourLaterTests];
  const report = { submission: 'ada', mainChapter: 'a', tests };
  const countMentions = (format) =>
    reportFormats[format].write(report).split('A comes first').length - 1;

  // The line comes between the failure's details, which end with "not a test", and the score.
  t.match(
    formatTextReport(report),
    /not a test\n\n\? b to d: never ran; A comes first\n0 of 10 points/,
  );
  t.deepEqual(['text', 'html', 'gradescope'].map(countMentions), [1, 1, 4]);
  t.end();
});

/** Chapters a and b blame the same rule, at different steps. Chapter c blames another rule. */
const threeFailures = [
  failureIn('a', { command: 'run a', verdict: 'in step 0' }),
  failureIn('b', { command: 'run b', verdict: 'in step 1' }),
  failureIn('c', { command: 'run c', verdict: 'it loses its log', finding: { rule: 'init' } }),
];

/** The explanation of chapter a's failure ends with "See this run: run a". */
const listExplainedChapters = (text) => text.match(/(?<=: run )./g);

test("a mistake that fails two chapters is explained once, and the main chapter's last", (t) => {
  const text = formatTextReport({ submission: 'ada', tests: threeFailures, mainChapter: 'c' });

  t.deepEqual(listExplainedChapters(text), ['a', 'c']);
  t.end();
});

test('failures that blame the same rule are each explained if they are in different files', (t) => {
  const files = new Map(['a', 'b', 'c'].map((chapter) => [chapter, `${chapter}.ts`]));

  const text = formatTextReport({ submission: 'ada', tests: threeFailures, files });

  // Without a main chapter, the first failure is the report's main one, so it is explained last.
  t.deepEqual(listExplainedChapters(text), ['b', 'c', 'a']);
  t.end();
});

test('the text for a submission that could not run has the error and a score of 0', (t) => {
  const text = formatTextReport(brokenSubmissionReport);

  t.ok(
    text.includes(
      'The submission could not be run:\n  │ exercise.ts(3,1): error TS1005: expected "}"\n',
    ),
  );
  t.ok(text.endsWith('\n0 of 6.1 points: 0 passed, 0 failed, 3 never ran.\n'));
  t.end();
});

test("the text for a report without tests has only the submission's name and the score", (t) => {
  t.equal(
    formatTextReport(emptyReport),
    'students/ada\n\n0 of 0 points: 0 passed, 0 failed, 0 never ran.\n',
  );
  t.end();
});

test('color changes no word, and there is none unless it is asked for', (t) => {
  // A color code looks like "\u001b[31m".
  // eslint-disable-next-line no-control-regex
  const colorCodes = /\u001b\[[\d;]*m/g;

  for (const report of [typicalReport, allPassedReport, brokenSubmissionReport]) {
    const colored = formatTextReport(report, { color: true });
    const plain = formatTextReport(report);

    t.ok(colored.includes('\u001b['));
    t.equal(colored.replace(colorCodes, ''), plain);
    t.notOk(plain.includes('\u001b'));
  }
  t.end();
});

longTest("no text from a submission can pass for a test's line or for the score", (t) => {
  // This lists the samples, including hostile ones, in whose text we count the wrong totals.
  const misread = listMisreadReports((report) => {
    const lines = formatTextReport(report).trimEnd().split('\n');
    const countLines = (pattern) => lines.filter((line) => pattern.test(line)).length;

    // "3.3 of 8.3 points: 2 passed, 1 failed, 1 never ran."
    const [, points, maxPoints] = /^([\d.]+) of ([\d.]+) points: /.exec(lines.at(-1)) ?? [];

    // The tests of a chapter that never ran have no lines of their own.
    const listedTests = splitChaptersByWhetherRan(report).ran.flatMap(([, tests]) => tests);
    const unlistedCount = report.tests.length - listedTests.length;

    // A test's line looks like "  ✓ Voting: split vote (2.2 of 2.2)".
    return {
      passed: countLines(/^ {2}✓ /),
      failed: countLines(/^ {2}[✗?] /) + unlistedCount,
      points: Number(points),
      maxPoints: Number(maxPoints),
    };
  });

  t.deepEqual(misread, []);
  t.end();
});

test('every format has a file extension, and ends its text with a newline', (t) => {
  for (const name of reportFormatNames) {
    const { write, extension } = reportFormats[name];

    t.ok(/^[a-z]+$/.test(extension), `the extension of ${name} is a word without a dot`);
    t.ok(write(typicalReport).endsWith('\n'), `${name} ends with a newline`);
  }
  t.end();
});
