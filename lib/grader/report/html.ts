// Writes a report as one self-contained HTML page: every test that ran, what is wrong, and a
// picture of the run that shows it. Each chapter starts with its main failure, which is the one
// that the student should look at first.

import { escapeXml } from '../../presentation/diagram/markup.ts';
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
import { formatChapterName } from './manifest.ts';

const style = `body { font: 1rem/1.5 sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem }
pre { white-space: pre-wrap; background: #f6f6f6; padding: 1rem }
h3 + h3 { margin-top: -1em }
figure { margin: 0; max-height: 80vh; overflow: auto }
svg { max-width: 100%; height: auto }`;

/** A submission can influence most of the text, so it is both sanitized and escaped. */
const toHtmlLine = (text: string, limit?: number): string => escapeXml(sanitizeLine(text, limit));

/** A message puts commands, flags, and code between backticks, which become `<code>` in a page. */
const toHtmlProse = (text: string): string =>
  escapeXml(text).replace(/`([^`]+)`/g, '<code>$1</code>');

export function formatHtmlReport(report: Report): string {
  const { error, isUngraded, tests } = report;
  const chapters = [...groupTestsByChapter(report).keys()];
  const onlyChapter = chapters.length === 1 ? chapters[0] : undefined;
  const topic = onlyChapter === undefined ? 'Raft' : toHtmlLine(formatChapterName(onlyChapter));
  const title = `${topic}: ${isUngraded ? 'not graded' : formatScore(tests)}`;
  const author = toHtmlLine(report.student ?? report.submission);
  const files = listGradedFiles(report).map((file) => `<code>${toHtmlLine(file)}</code>`);

  const lines = [
    '<!doctype html>',
    '<html lang="en">',
    '<meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    `<title>${title} (${author})</title>`,
    `<style>${style}</style>`,
    `<h1>${title}</h1>`,
    `<p>Submission: ${author}</p>`,
  ];
  if (files.length > 0) lines.push(`<p>Graded: ${files.join(', ')}</p>`);
  if (error !== undefined) lines.push(`<pre>${escapeXml(sanitizeLines(error))}</pre>`);
  if (!isUngraded) lines.push(...renderResults(report, onlyChapter !== undefined));
  // The mark identifies the file as one that the grader wrote.
  lines.push(formatFileMark('result'));
  return `${lines.join('\n')}\n`;
}

/** Renders the chapters that ran, the most urgent first, then those that didn't, and the seed. */
function renderResults(report: Report, hasOneChapter: boolean): string[] {
  const { ran, neverRan } = splitChaptersByWhetherRan(report);
  // A chapter gets a point for having a failure, and a point for being the one to look at first.
  const urgencyOf = (chapter: string, tests: readonly TestResult[]) =>
    Number(chapter === report.mainChapter) + Number(hasFailure(tests));
  const mostUrgentFirst = ran.toSorted((a, b) => urgencyOf(...b) - urgencyOf(...a));

  const lines: string[] = [];
  for (const [chapter, tests] of mostUrgentFirst) {
    const heading = hasOneChapter ? 'Tests' : `${toHtmlLine(chapter)}: ${formatScore(tests)}`;
    lines.push(`<h2>${heading}</h2>`, ...renderChapter(tests));
  }
  for (const line of neverRan) lines.push(`<p>${toHtmlProse(sanitizeLine(line, 1000))}</p>`);
  if (report.seed !== undefined) {
    lines.push(`<p>Graded with <code>--seed ${report.seed}</code>.</p>`);
  }
  return lines;
}

const hasFailure = (tests: readonly TestResult[]) =>
  tests.some(({ status }) => status === 'failed');

function renderChapter(tests: readonly TestResult[]): string[] {
  return [
    ...groupFailuresByReason(tests).flatMap(renderFailureGroup),
    ...tests.filter(isPassed).flatMap(renderPassedTest),
  ];
}

/** Tests that fail for one reason, and share the explanation of the first. */
type FailureGroup = [TestResult, ...TestResult[]];

/** The group of the main failure comes first. */
function groupFailuresByReason(tests: readonly TestResult[]): FailureGroup[] {
  const main = findMainFailure(tests);
  // A note that only repeats the main failure's verdict is dropped.
  const otherFailures = tests
    .filter((test) => test !== main && !isPassed(test))
    .map((test) => ({
      ...test,
      notes: test.notes?.filter((note) => note !== main?.verdict) ?? [],
    }));
  const failures = main ? [main, ...otherFailures] : otherFailures;

  const groups = new Map<string, FailureGroup>();
  for (const test of failures) {
    const joinsMainGroup = main !== undefined && repeatsMainFailure(test, main);
    const reason = formatReason(joinsMainGroup ? main : test);
    const group = groups.get(reason);
    if (group) group.push(test);
    else groups.set(reason, [test]);
  }
  return [...groups.values()];
}

/** Failures that agree in this text would be explained identically, so they form one group. */
const formatReason = ({ verdict, details, trace }: TestResult): string =>
  [verdict, details, trace].join('\n');

/** Whether the main failure's explanation also serves for this test, even if their texts differ. */
function repeatsMainFailure(test: TestResult, main: TestResult): boolean {
  if (test.verdict !== main.verdict) return false;
  // A group links only to the run of its first test, so this test's run would be lost.
  if (test.trace !== undefined) return false;

  // The same verdict at the same line is one mistake, such as one exception at different steps.
  const isSameLine = test.line !== undefined && test.line === main.line && test.file === main.file;
  const addsNoDetails = main.details.includes(test.details);
  return isSameLine || addsNoDetails;
}

function renderFailureGroup(group: FailureGroup): string[] {
  const [first, ...others] = group;
  return [
    ...group.map((test) => `<h3>${renderLabel(test)}</h3>`),
    `<pre>${escapeXml(explainTest(first))}</pre>`,
    ...others.flatMap(renderNotes),
    ...(first.trace === undefined ? [] : [renderDownloadLink(first.id, first.trace)]),
    first.picture === undefined ? '' : `<figure tabindex="0">${first.picture}</figure>`,
  ];
}

const renderPassedTest = (test: TestResult): string[] => [
  `<p>${renderLabel(test)}</p>`,
  ...(test.details ? [`<p>${toHtmlProse(sanitizeLine(test.details, 1000))}</p>`] : []),
  ...renderNotes(test),
];

const renderLabel = (test: TestResult): string =>
  `${isPassed(test) ? '✓' : '✗'} ${escapeXml(formatNameWithPoints(test))}`;

const renderNotes = (test: TestResult): string[] =>
  formatTestNotes(test).map((note) => `<p>${toHtmlProse(note)}</p>`);

/** The link embeds the trace, because the student doesn't have the grader's files. */
function renderDownloadLink(id: string, trace: string): string {
  const name = `${id.replace(/[^\w+-]/g, '-')}.trace.jsonl`;
  const data = `data:application/jsonl;charset=utf-8,${encodeURIComponent(trace)}`;
  return `<p><a download="${name}" href="${data}">Download this run</a>, and step through it with <code>npx raft-notebook run ${name}</code></p>`;
}
