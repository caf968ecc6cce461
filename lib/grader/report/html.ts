// Writes a report as one self-contained HTML page: every test that ran, what is wrong, and a
// picture of the run that shows it. A chapter's list of tests is followed by its main failure, the
// one that the student should look at first. Other failures open in the list, on a click.

import { escapeXml } from '../../presentation/diagram/markup.ts';
import { formatFileMark } from '../../trace/file-mark.ts';
import type { Report, TestResult } from './report.ts';
import {
  estimateNotice,
  groupTestsByChapter,
  isPassed,
  isWaiting,
  listGradedFiles,
  findMainFailure,
  formatNotFinal,
  formatScore,
  splitChaptersByWhetherRan,
} from './report.ts';
import {
  explainTest,
  formatNameWithPoints,
  formatTestNotes,
  markOf,
  sanitizeLine,
  sanitizeLines,
} from './sanitize.ts';
import { formatChapterName } from './manifest.ts';
import { isExplainedByCaption, listTestsInOrder, splitIntoSections } from './sections.ts';

const style = `body { font: 1rem/1.5 sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem }
pre { white-space: pre-wrap; background: #f6f6f6; padding: 1rem }
h3 { margin-bottom: 0.5rem }
ul { list-style: none; margin-top: 0; padding: 0 }
li > p, li > details { margin: 0 0 0.5rem 1.25rem; color: #555 }
h3[id] { border-top: 1px solid #ccc; padding-top: 1rem }
.caption { margin: 0; font-style: italic }
summary { cursor: pointer }
.passed { color: #1a7f37 }
.failed { color: #cf222e }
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
  if (report.notFinal !== undefined) {
    lines.push(`<p>${toHtmlProse(sanitizeLines(formatNotFinal(report.notFinal)))}</p>`);
  }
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
  if (report.isEstimate) lines.push(`<p>${estimateNotice}</p>`);
  if (report.seed !== undefined) {
    lines.push(`<p>Graded with <code>--seed ${report.seed}</code>.</p>`);
  }
  return lines;
}

const hasFailure = (tests: readonly TestResult[]) =>
  tests.some(({ status }) => status === 'failed');

function renderChapter(chapterTests: readonly TestResult[]): string[] {
  const sections = splitIntoSections(chapterTests);
  const main = findMainFailure(chapterTests);
  const explained = selectFailuresToExplain(listTestsInOrder(sections), main);

  const renderEntry = (test: TestResult): string[] => {
    if (test === main) {
      return [`<li>${renderLabel(test)}<p><a href="#${anchorOf(test)}">See why</a></p></li>`];
    }

    // A note that only repeats the main failure's verdict is dropped.
    const notes = test.notes?.filter((note) => note !== main?.verdict) ?? [];
    const remarks = isPassed(test) || explained.has(test) ? renderRemarks(test) : [];
    return [`<li>${renderLabel(test)}`, ...remarks, ...renderNotes({ ...test, notes }), '</li>'];
  };

  const list = sections.flatMap(({ heading, groups }) => [
    ...(heading === undefined ? [] : [`<h3>${heading}</h3>`]),
    ...groups.flatMap(({ caption, tests }) => [
      ...(caption === undefined ? [] : [`<p class="caption">${caption}</p>`]),
      '<ul>',
      ...tests.flatMap(renderEntry),
      '</ul>',
    ]),
  ]);
  return main ? [...list, ...renderMainFailure(main)] : list;
}

/** Apart from the main failure, returns the first test that fails for each reason. */
function selectFailuresToExplain(
  tests: readonly TestResult[],
  main: TestResult | undefined,
): ReadonlySet<TestResult> {
  const seenReasons = new Set(main ? [formatReason(main)] : []);
  const selected = new Set<TestResult>();
  for (const test of tests) {
    if (isPassed(test) || isExplainedByCaption(test)) continue;
    if (seenReasons.has(formatReason(test))) continue;
    if (main && repeatsMainFailure(test, main)) continue;

    seenReasons.add(formatReason(test));
    selected.add(test);
  }
  return selected;
}

/** Failures that agree in this text would be explained identically. */
const formatReason = ({ verdict, details, trace }: TestResult): string =>
  [verdict, details, trace].join('\n');

/** Whether the main failure's explanation also serves for this test, even if their texts differ. */
function repeatsMainFailure(test: TestResult, main: TestResult): boolean {
  if (test.verdict !== main.verdict) return false;
  // The main failure links only to its own run, so this test's run would be lost.
  if (test.trace !== undefined) return false;

  // The same verdict at the same line is one mistake, such as one exception at different steps.
  const isSameLine = test.line !== undefined && test.line === main.line && test.file === main.file;
  const addsNoDetails = main.details.includes(test.details);
  return isSameLine || addsNoDetails;
}

const renderMainFailure = (test: TestResult): string[] => [
  `<h3 id="${anchorOf(test)}">${renderMark(test)} ${toHtmlLine(test.name)}</h3>`,
  `<pre>${escapeXml(explainTest(test))}</pre>`,
  ...renderRun(test),
];

/** Says what a pass covers, or why a test fails. A long explanation is folded under its verdict. */
function renderRemarks(test: TestResult): string[] {
  const { verdict, details, file, trace } = test;
  if (isPassed(test)) return details ? [`<p>${toHtmlProse(sanitizeLine(details, 1000))}</p>`] : [];

  const summary = toHtmlProse(sanitizeLine(verdict));
  const hasOnlyVerdict = details === '' && file === undefined && trace === undefined;
  if (hasOnlyVerdict) return [`<p>${summary}</p>`];

  const explanation = explainTest({ ...test, verdict: '', notes: [] }).trimStart();
  return [
    `<details><summary>${summary}</summary>`,
    `<pre>${escapeXml(explanation)}</pre>`,
    ...renderRun(test),
    '</details>',
  ];
}

const renderRun = (test: TestResult): string[] => [
  ...(test.trace === undefined ? [] : [renderDownloadLink(anchorOf(test), test.trace)]),
  ...(test.picture === undefined ? [] : [`<figure tabindex="0">${test.picture}</figure>`]),
];

/** A test's ID in a form that is safe in a link and in a file's name: `03-voting-safety`. */
const anchorOf = ({ id }: TestResult): string => id.replace(/[^\w+-]/g, '-');

const renderLabel = (test: TestResult): string =>
  `${renderMark(test)} ${escapeXml(formatNameWithPoints(test))}`;

/** Only a mistake is red. */
function renderMark(test: TestResult): string {
  if (isWaiting(test)) return `<span role="img" aria-label="waiting">${markOf(test)}</span>`;
  return `<span class="${isPassed(test) ? 'passed' : 'failed'}">${markOf(test)}</span>`;
}

const renderNotes = (test: TestResult): string[] =>
  formatTestNotes(test).map((note) => `<p>${toHtmlProse(note)}</p>`);

/** The link embeds the trace, because the student doesn't have the grader's files. */
function renderDownloadLink(baseName: string, trace: string): string {
  const name = `${baseName}.trace.jsonl`;
  const data = `data:application/jsonl;charset=utf-8,${encodeURIComponent(trace)}`;
  return `<p><a download="${name}" href="${data}">Download this run</a>, and step through it with <code>npx raft-notebook run ${name}</code></p>`;
}
