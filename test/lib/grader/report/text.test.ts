// The report for people, and the list of formats.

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

test('people see every test that ran in a line, the first failure in full, and the score', (t) => {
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

const inChapter = (chapter: string, more = {}) => ({
  ...failedResult,
  chapter,
  isMain: true,
  ...more,
});

test('what never ran has one line below the verdict, for people, and each test for programs', (t) => {
  const skipped = { status: 'missing', verdict: 'never ran; A comes first', details: '' };
  const later = ['b', 'b', 'c', 'd'].map((chapter) => inChapter(chapter, skipped));
  const report = { submission: 'ada', mainChapter: 'a', tests: [inChapter('a'), ...later] };
  t.match(
    formatTextReport(report),
    /not a test\n\n\? b to d: never ran; A comes first\n0 of 10 points/,
  );
  const times = (name) => reportFormats[name].write(report).split('A comes first').length - 1;
  t.deepEqual(['text', 'html', 'gradescope'].map(times), [1, 1, 4]);
  t.end();
});

test('a mistake is explained once, and the one in the main chapter last', (t) => {
  const tests = [
    ...['a', 'b'].map((chapter, step) =>
      inChapter(chapter, { command: `run ${chapter}`, verdict: `in step ${step}` }),
    ),
    inChapter('c', { command: 'run c', verdict: 'it loses its log', finding: { rule: 'init' } }),
  ];
  const told = (more) =>
    formatTextReport({ submission: 'ada', tests, ...more }).match(/(?<=: run )./g);
  t.deepEqual(told({ mainChapter: 'c' }), ['a', 'c']);
  const files = new Map(['a', 'b', 'c'].map((chapter) => [chapter, `${chapter}.ts`]));
  t.deepEqual(told({ files }), ['b', 'c', 'a'], 'in different files, they are different mistakes');
  t.end();
});

test('a submission that could not run says why', (t) => {
  const text = formatTextReport(brokenSubmissionReport);
  t.ok(
    text.includes(
      'The submission could not be run:\n  │ exercise.ts(3,1): error TS1005: expected "}"\n',
    ),
  );
  t.ok(text.endsWith('\n0 of 6.1 points: 0 passed, 0 failed, 3 never ran.\n'));
  t.equal(
    formatTextReport(emptyReport),
    'students/ada\n\n0 of 0 points: 0 passed, 0 failed, 0 never ran.\n',
  );
  t.end();
});

test('color changes no word, and there is none unless it is asked for', (t) => {
  for (const report of [typicalReport, allPassedReport, brokenSubmissionReport]) {
    const colored = formatTextReport(report, { color: true });
    t.ok(colored.includes('\u001b['));
    // eslint-disable-next-line no-control-regex
    t.equal(colored.replace(/\u001b\[[\d;]*m/g, ''), formatTextReport(report));
    t.notOk(formatTextReport(report).includes('\u001b'));
  }
  t.end();
});

longTest('nothing that a submission says looks like a verdict or a score', (t) => {
  const wrong = listMisreadReports((report) => {
    const lines = formatTextReport(report).trimEnd().split('\n');
    const marked = (mark: RegExp) => lines.filter((each) => mark.test(each)).length;
    const [, points, maxPoints] = /^([\d.]+) of ([\d.]+) points: /.exec(lines.at(-1) ?? '') ?? [];
    const unlisted =
      report.tests.length -
      splitChaptersByWhetherRan(report).ran.flatMap(([, tests]) => tests).length;
    return {
      passed: marked(/^ {2}✓ /),
      failed: marked(/^ {2}[✗?] /) + unlisted,
      points: Number(points),
      maxPoints: Number(maxPoints),
    };
  });
  t.deepEqual(wrong, []);
  t.end();
});

test('every format has a file extension, and ends its text with a line end', (t) => {
  for (const name of reportFormatNames) {
    const { write, extension } = reportFormats[name];
    t.ok(/^[a-z]+$/.test(extension), name);
    t.ok(write(typicalReport).endsWith('\n'), `${name} ends with a line end`);
  }
  t.end();
});
