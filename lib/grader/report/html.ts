// The report as a page for a browser: every test that ran, what is wrong, and a picture of the run that shows it.

import { formatFileMark } from '../../trace/file-mark.ts';
import type { Report, TestResult } from './report.ts';
import {
  groupTestsByChapter,
  isPassed,
  listGradedFiles,
  findMainFailure,
  formatScore,
  splitChaptersByWhetherRan,
} from './report.ts';
import {
  explainTest,
  formatNameWithPoints,
  formatTestNotes,
  sanitizeLine,
  sanitizeLines,
} from './sanitize.ts';
import { escapeXml } from './junit.ts';
import { formatChapterName } from './manifest.ts';
import { splitOffPartialCredit } from './partial-credit.ts';

const style = `body { font: 1rem/1.5 sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem }
pre { white-space: pre-wrap; background: #f6f6f6; padding: 1rem }
h3 + h3 { margin-top: -1em }
figure { margin: 0; max-height: 80vh; overflow: auto }
svg { max-width: 100%; height: auto }`;

export function formatHtmlReport(report: Report): string {
  const { submission, student = submission, seed, error, isUngraded, mainChapter, tests } = report;
  const { ran, neverRan } = splitChaptersByWhetherRan(report);
  const urgency = (chapter: string, those: readonly TestResult[]) =>
    Number(chapter === mainChapter) + Number(hasFailure(those));
  const chapters = [...groupTestsByChapter(report)];
  const [[only] = []] = chapters.length === 1 ? chapters : [];
  const topic = only === undefined ? 'Raft' : escapeXml(sanitizeLine(formatChapterName(only)));
  const title = `${topic}: ${isUngraded ? 'not graded' : formatScore(tests)}`;
  const files = listGradedFiles(report).map(
    (file) => `<code>${escapeXml(sanitizeLine(file))}</code>`,
  );
  const lines = [
    '<!doctype html>',
    '<html lang="en">',
    '<meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    `<title>${title} (${escapeXml(sanitizeLine(student))})</title>`,
    `<style>${style}</style>`,
    `<h1>${title}</h1>`,
    `<p>Submission: ${escapeXml(sanitizeLine(student))}</p>`,
    ...(files.length > 0 ? [`<p>Graded: ${files.join(', ')}</p>`] : []),
    ...(error === undefined ? [] : [`<pre>${escapeXml(sanitizeLines(error))}</pre>`]),
    ...(isUngraded ? [] : ran)
      .toSorted((one, other) => urgency(...other) - urgency(...one))
      .flatMap(([chapter, those]) => [
        `<h2>${only === undefined ? `${escapeXml(sanitizeLine(chapter))}: ${formatScore(those)}` : 'Tests'}</h2>`,
        ...chapterLines(those),
      ]),
    ...(isUngraded ? [] : neverRan).map((line) => `<p>${escapeXml(sanitizeLine(line, 1000))}</p>`),
    ...(seed === undefined || isUngraded
      ? []
      : [`<p>Graded with <code>--seed ${seed}</code>.</p>`]),
    formatFileMark('result'),
  ];
  return `${lines.join('\n')}\n`;
}

const hasFailure = (tests: readonly TestResult[]) =>
  tests.some(({ status }) => status === 'failed');

/** Whether a failure only repeats the main one, such as the same exception from the same line at another step. */
const repeats = (test: TestResult, main: TestResult): boolean =>
  test.verdict === main.verdict &&
  test.trace === undefined &&
  (main.details.includes(test.details) ||
    (test.line !== undefined && test.line === main.line && test.file === main.file));

/** The main failure, the other failures, and then what passed. Tests that fail for one reason share its explanation. */
function chapterLines(ofChapter: readonly TestResult[]): string[] {
  const { credit, tests } = splitOffPartialCredit(ofChapter);
  const main = findMainFailure(tests);
  const failed = tests
    .filter((test) => test !== main && !isPassed(test))
    .map((test) => ({
      ...test,
      notes: test.notes?.filter((note) => note !== main?.verdict) ?? [],
    }));
  const byReason = new Map<string, [TestResult, ...TestResult[]]>();
  for (const test of [...(main ? [main] : []), ...failed]) {
    const told = main && repeats(test, main) ? main : test;
    const reason = [told.verdict, told.details, told.trace].join('\n');
    if (!byReason.get(reason)?.push(test)) byReason.set(reason, [test]);
  }
  return [
    ...credit.map((sentence) => `<p>${escapeXml(sentence)}</p>`),
    ...[...byReason.values()].flatMap(failureLines),
    ...tests
      .filter(isPassed)
      .flatMap((test) => [
        `<p>${headOf(test)}</p>`,
        ...(test.details ? [`<p>${escapeXml(sanitizeLine(test.details, 1000))}</p>`] : []),
        ...noteLines(test),
      ]),
  ];
}

const headOf = (test: TestResult): string =>
  `${isPassed(test) ? '✓' : '✗'} ${escapeXml(formatNameWithPoints(test))}`;

const noteLines = (test: TestResult): string[] =>
  formatTestNotes(test).map((note) => `<p>${escapeXml(note)}</p>`);

function failureLines([test, ...others]: readonly [TestResult, ...TestResult[]]): string[] {
  return [
    ...[test, ...others].map((each) => `<h3>${headOf(each)}</h3>`),
    `<pre>${escapeXml(explainTest(test))}</pre>`,
    ...others.flatMap(noteLines),
    ...(test.trace === undefined ? [] : [downloadLink(test.id, test.trace)]),
    test.picture === undefined ? '' : `<figure tabindex="0">${test.picture}</figure>`,
  ];
}

/** A download link with the trace embedded, because the student who gets the page doesn't have the grader's files. */
function downloadLink(id: string, trace: string): string {
  const name = `${id.replace(/[^\w+-]/g, '-')}.trace.jsonl`;
  const data = `data:application/jsonl;charset=utf-8,${encodeURIComponent(trace)}`;
  return `<p><a download="${name}" href="${data}">Download this run</a>, and step through it with <code>npx raft-notebook run ${name}</code></p>`;
}
