// Writes a report as text for a terminal: a line for every test that ran, then the explanation of
// the main failure (the one to look at first), and the score. Explanations can contain text from
// the submission, so they are quoted behind a `│`, where they can't pass for the grader's lines.

import { stripStyles, applyStyle, displayWidthOf, wrapToColumns } from '../../terminal/text.ts';
import type { Report, TestStatus, TestResult } from './report.ts';
import {
  estimateNotice,
  isPassed,
  isWaiting,
  listGradedFiles,
  findMainFailureInReport,
  formatNotFinal,
  formatScore,
  splitChaptersByWhetherRan,
} from './report.ts';
import {
  explainTest,
  formatTestNotes,
  formatTestPoints,
  markOf,
  sanitizeLine,
  sanitizeLines,
} from './sanitize.ts';
import { isExplainedByCaption, splitIntoSections } from './sections.ts';

const maxColumns = 80;

const missingMark = '?';

const textMarkOf = (test: TestResult) => (test.status === 'missing' ? missingMark : markOf(test));

/** A test that only waits gets no color. */
function colorByOutcome(test: TestResult, text: string): string {
  if (isWaiting(test)) return text;
  return applyStyle(isPassed(test) ? 'good' : 'bad', text);
}

interface Options {
  /** Whether to use colors. This also implies a terminal, for which long commands are wrapped. */
  readonly color?: boolean;
  /** The only chapter whose tests are shown. The score still covers all chapters. */
  readonly only?: string;
  /** Whether to leave out the explanations of failures. */
  readonly isList?: boolean;
}

export function formatTextReport(
  report: Report,
  { color = false, only, isList }: Options = {},
): string {
  const { error, submission } = report;
  if (report.isUngraded) {
    const reason = quoteBehindBar(error ?? '');
    return [sanitizeLine(submission), '', 'It was not graded:', ...reason, ''].join('\n');
  }

  // If the submission could not run, the error is explained instead of a failure.
  const main = error === undefined ? findMainFailureInReport(report) : undefined;
  const { ran, neverRan } = splitChaptersByWhetherRan(report);
  const shownChapters = ran.filter(([chapter]) => only === undefined || chapter === only);
  const paragraphs = [formatHeading(report)];
  if (report.notFinal !== undefined) {
    paragraphs.push(quoteBehindBar(formatNotFinal(report.notFinal)));
  }

  // The lists show each verdict once, across all chapters. The main failure's verdict counts as
  // seen from the start, because its full explanation follows below.
  const seenTexts = new Set(main ? [main.verdict] : []);
  for (const [chapter, tests] of shownChapters) {
    const title = applyStyle('strong', `${sanitizeLine(chapter)}: ${formatScore(tests)}`);
    paragraphs.push([title, ...formatSections(tests, seenTexts)]);
  }

  if (!isList) {
    const shownTests = shownChapters.flatMap(([, tests]) => tests);
    for (const test of selectFailuresToExplain(shownTests, main, report)) {
      paragraphs.push(formatFailureLines(test, { isTerminal: color }));
    }
    if (error !== undefined) {
      paragraphs.push([
        applyStyle('bad', 'The submission could not be run:'),
        ...quoteBehindBar(error),
      ]);
    }
  }

  paragraphs.push([...neverRan.flatMap(formatNeverRan), ...formatScoreLines(report)]);
  return paragraphs.map((lines) => joinLines(lines, color)).join('\n');
}

const joinLines = (lines: readonly string[], color: boolean) =>
  lines.map((line) => `${color ? line : stripStyles(line)}\n`).join('');

function formatHeading(report: Report): string[] {
  const otherFiles = listGradedFiles(report).filter((file) => file !== report.submission);
  return [
    applyStyle('strong', sanitizeLine(report.submission)),
    ...otherFiles.map((file) => `Graded file: ${sanitizeLine(file)}`),
  ];
}

/**
 * Returns the failures to explain in full, with the report's main failure last. The others are
 * those that have a `command` to open their run, such as a course's own tests. A mistake that fails
 * several chapters is explained only once.
 */
function selectFailuresToExplain(
  tests: readonly TestResult[],
  main: TestResult | undefined,
  report: Report,
): TestResult[] {
  const mainFailures = main ? [main] : [];
  const withRuns = tests.filter(
    (test) => test !== main && test.command !== undefined && !isLesserAttack(test, tests),
  );
  const distinct = withRuns.filter((test, position) => {
    const mainAndEarlier = [...mainFailures, ...withRuns.slice(0, position)];
    return !mainAndEarlier.some((other) => isSameMistake(test, other, report));
  });
  return [...distinct, ...mainFailures];
}

/**
 * One mistake often loses several attacks, and fails `safety`, too. So a lost attack is explained
 * only if it is its chapter's main failure, or if it is the first and no failure was diagnosed, as
 * in an unfinished exercise.
 */
function isLesserAttack(test: TestResult, tests: readonly TestResult[]): boolean {
  if (test.section !== 'attacks') return false;

  const chapterTests = tests.filter(({ chapter }) => chapter === test.chapter);
  const firstLoss = chapterTests.find(({ section, command }) => section === 'attacks' && command);
  return test !== (chapterTests.find(({ isMain }) => isMain) ?? firstLoss);
}

/** Whether two chapters' main failures are one bug in one file, even if their steps differ. */
function isSameMistake(one: TestResult, other: TestResult, { files }: Report): boolean {
  // `isMain` marks the main failure of each chapter, so a report can have several.
  if (!one.isMain || !other.isMain) return false;
  if (files?.get(one.chapter) !== files?.get(other.chapter)) return false;

  // A `finding` names the Raft rule that the diagnosis blames.
  if (one.finding?.rule !== other.finding?.rule) return false;
  // If no rule is blamed, only the verdicts can be compared.
  return one.finding !== undefined || one.verdict === other.verdict;
}

function formatNeverRan(line: string): string[] {
  const mark = applyStyle('bad', missingMark);
  const rows = wrapToColumns(sanitizeLine(line, 1000), maxColumns - 2);
  return rows.map((row, position) => `${position === 0 ? mark : ' '} ${row}`);
}

function formatSections(chapterTests: readonly TestResult[], seenTexts: Set<string>): string[] {
  return splitIntoSections(chapterTests).flatMap(({ heading, groups }) => [
    ...(heading === undefined ? [] : ['', `  ${applyStyle('strong', heading)}`]),
    ...groups.flatMap(({ caption, tests }) => [
      ...(caption === undefined ? [] : [`  ${caption}`]),
      ...formatTestList(tests, seenTexts),
    ]),
  ]);
}

function formatTestList(tests: readonly TestResult[], seenTexts: Set<string>): string[] {
  return tests.flatMap((test) => [
    ...formatListEntry(test, seenTexts),
    ...formatTestNotes(test).flatMap((note) => wrapInMargin(note, '    │ ')),
  ]);
}

/**
 * Formats a test's line, followed by its verdict or by what a pass covers. That text is left out
 * if `seenTexts` has it, and is added to the set otherwise.
 */
function formatListEntry(test: TestResult, seenTexts: Set<string>): string[] {
  const { status, verdict, details } = test;
  const lines = formatNameAndPoints(test);
  if (status === 'missing') return [`${lines.join(' ')}: ${sanitizeLine(verdict)}`];
  if (status === 'passed' && !details) return lines;
  if (isExplainedByCaption(test)) return lines;

  const text = status === 'passed' ? details : verdict;
  if (seenTexts.has(text)) return lines;
  seenTexts.add(text);

  const safeText = status === 'passed' ? sanitizeLine(text, 1000) : sanitizeLine(text);
  return [...lines, ...wrapInMargin(safeText, '    │ ')];
}

/** Returns one line, or two if the points don't fit after the name. */
function formatNameAndPoints(test: TestResult): string[] {
  const name = `  ${colorByOutcome(test, textMarkOf(test))} ${sanitizeLine(test.name)}`;
  const points = formatTestPoints(test);

  const line = `${name} ${points}`;
  return displayWidthOf(line) > maxColumns ? [name, `    ${points}`] : [line];
}

/** Formats one failure in full: its name, its explanation, and the commands that open its run. */
export const formatTestFailure = (test: TestResult, color: boolean): string =>
  joinLines(formatFailureLines(test, { isTerminal: color }), color);

function formatFailureLines(test: TestResult, { isTerminal }: { isTerminal: boolean }): string[] {
  const printed = test.problem?.printed ?? [];
  return [
    colorByOutcome(test, `${textMarkOf(test)} ${sanitizeLine(test.name)}`),
    ...quoteBehindBar(explainTest({ ...test, notes: [] })),
    ...(printed.length > 0 ? ['Your code printed:', ...printed.flatMap(quoteBehindBar)] : []),
    ...formatReplayCommands(test, isTerminal),
  ];
}

/** Formats the commands that show the run of a failure, and that debug its steps. */
export function formatReplayCommands(
  { command, harmCommand, debug }: TestResult,
  isTerminal: boolean,
): string[] {
  const lines = command === undefined ? [] : wrapCommand('See this run:', command, isTerminal);
  if (harmCommand !== undefined) {
    lines.push(...wrapCommand('See your node do the harm:', harmCommand, isTerminal));
  }
  if (!debug) return lines;

  const debugSteps = debug.other ? [debug, debug.other] : [debug];
  for (const debugStep of debugSteps.toSorted((a, b) => a.step - b.step)) {
    lines.push(...wrapCommand(`Debug step ${debugStep.step}:`, debugStep.command, isTerminal));
  }
  return lines;
}

/** Matches a word as a shell reads it, so `run 'my file' a\ b` has three. */
const shellWord = /(?:'[^']*'|"[^"]*"|\\.|\S)+/g;

/** A terminal would wrap a long command inside a word, so this breaks it between words. */
function wrapCommand(label: string, rawCommand: string, isTerminal: boolean): string[] {
  // `sanitizeLine` would collapse the spaces in a path.
  const command = sanitizeLines(rawCommand).replaceAll('\n', ' ');
  const oneLine = `${label} ${command}`;
  if (!isTerminal || oneLine.length <= maxColumns) return [oneLine];
  if (command.length <= maxColumns) return [label, command];

  const continuation = ' \\';
  const fullRows: string[] = [];
  let row = label;
  for (const word of command.match(shellWord) ?? []) {
    if (`${row} ${word}${continuation}`.length <= maxColumns) {
      row += ` ${word}`;
    } else {
      fullRows.push(row + continuation);
      row = `  ${word}`;
    }
  }
  return [...fullRows, row];
}

/** Sanitizes and wraps text that a submission can influence, and starts each row with `│`. */
export const quoteBehindBar = (text: string): string[] =>
  sanitizeLines(text, Infinity)
    .split('\n')
    .flatMap((line) => wrapInMargin(line.replaceAll('\t', '    '), '  │ '));

/**
 * Wraps a line into rows that each begin with `margin`. If the line is indented, or marked with
 * `▶`, its later rows are indented by two more columns.
 */
function wrapInMargin(line: string, margin: string): string[] {
  if (displayWidthOf(margin + line) <= maxColumns) return [(margin + line).trimEnd()];

  // The first row keeps the line's `▶ `, or up to eight of its leading spaces.
  const firstIndent = /^(?:▶ | {0,8})/.exec(line)?.[0] ?? '';
  const laterIndent = firstIndent ? ' '.repeat(firstIndent.length + 2) : '';
  const width = maxColumns - margin.length - laterIndent.length;
  const rows = wrapToColumns(line.slice(firstIndent.length).trimStart(), width);
  return rows.map((row, position) => {
    const indent = position === 0 ? firstIndent : laterIndent;
    return `${margin}${indent}${row}`.trimEnd();
  });
}

function formatScoreLines({ seed, tests, isEstimate }: Report): string[] {
  const decided = tests.filter((test) => !isWaiting(test));
  const count = (wanted: TestStatus) => decided.filter(({ status }) => status === wanted).length;
  const waitingCount = tests.length - decided.length;
  const counts = [
    `${count('passed')} passed`,
    `${count('failed')} failed`,
    ...(waitingCount > 0 ? [`${waitingCount} waiting`] : []),
    `${count('missing')} never ran`,
  ].join(', ');
  const isSuccess = tests.length > 0 && tests.every(isPassed);
  return [
    applyStyle(isSuccess ? 'good' : 'bad', `${formatScore(tests)}: ${counts}.`),
    ...(isEstimate ? wrapToColumns(estimateNotice, maxColumns) : []),
    ...(seed === undefined ? [] : [`Graded with --seed ${seed}.`]),
  ];
}
