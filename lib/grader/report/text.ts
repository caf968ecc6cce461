// The report for people, in a terminal: every test that ran in a line, and then the main failure and the score.

import type { TerminalStyle } from '../../terminal/text.ts';
import { stripStyles, applyStyle, displayWidthOf, wrapToColumns } from '../../terminal/text.ts';
import type { Report, TestStatus, TestResult } from './report.ts';
import {
  isPassed,
  listGradedFiles,
  findMainFailureInReport,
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
import { splitOffPartialCredit } from './partial-credit.ts';

const marks: Readonly<Record<TestStatus, { mark: string; style: TerminalStyle }>> = {
  passed: { mark: '✓', style: 'good' },
  failed: { mark: '✗', style: 'bad' },
  missing: { mark: '?', style: 'bad' },
};

interface Options {
  readonly color?: boolean;
  /** The only chapter whose tests are shown. The score is still that of all. */
  readonly only?: string;
  /** Whether to leave out the explanations of failures. */
  readonly isList?: boolean;
}

/** The report as text. `color` implies a terminal. Text that a submission can influence is quoted behind a `│`. */
export function formatTextReport(
  report: Report,
  { color = false, only, isList }: Options = {},
): string {
  const { error, submission } = report;
  if (report.isUngraded) {
    return [
      sanitizeLine(submission),
      '',
      'It was not graded:',
      ...quoteBehindBar(error ?? ''),
      '',
    ].join('\n');
  }
  const main = error === undefined ? findMainFailureInReport(report) : undefined;
  const { ran, neverRan } = splitChaptersByWhetherRan(report);
  const shown = ran.filter(([chapter]) => only === undefined || chapter === only);
  // Other failures with a run are explained too, because the main failure doesn't cover a course's own tests.
  const withRuns = shown
    .flatMap(([, tests]) => tests)
    .filter((test) => test !== main && test.command !== undefined);
  const printed = new Set(main && [main.verdict]);
  const sections: string[][] = [
    [
      applyStyle('strong', sanitizeLine(submission)),
      ...listGradedFiles(report)
        .filter((file) => file !== submission)
        .map((file) => `Graded file: ${sanitizeLine(file)}`),
    ],
    ...shown.map(([chapter, tests]) => [
      applyStyle('strong', `${sanitizeLine(chapter)}: ${formatScore(tests)}`),
      ...listLines(tests, printed),
    ]),
  ];
  const explained = [
    ...withRuns
      .filter(
        (test, place) =>
          ![main, ...withRuns.slice(0, place)].some(
            (told) => told && isSameMistake(test, told, report),
          ),
      )
      .map((test) => failureLines(test, color)),
    ...(main ? [failureLines(main, color)] : []),
    ...(error === undefined
      ? []
      : [[applyStyle('bad', 'It could not run:'), ...quoteBehindBar(error)]]),
  ];
  return [
    ...sections,
    ...(isList ? [] : explained),
    [...neverRan.flatMap(neverRanLines), ...scoreLines(report)],
  ]
    .map((lines) => joinLines(lines, color))
    .join('\n');
}

const joinLines = (lines: readonly string[], color: boolean) =>
  lines.map((each) => `${color ? each : stripStyles(each)}\n`).join('');

/** One failure in full: its name, its explanation, and the commands that open its run. */
export const formatTestFailure = (test: TestResult, color: boolean): string =>
  joinLines(failureLines(test, color), color);

/** Whether two chapters' main failures are one bug in one file, even if it shows at different steps. */
const isSameMistake = (one: TestResult, other: TestResult, { files }: Report) =>
  one.isMain &&
  other.isMain &&
  (one.finding !== undefined || one.verdict === other.verdict) &&
  one.finding?.rule === other.finding?.rule &&
  files?.get(one.chapter) === files?.get(other.chapter);

const neverRanLines = (line: string): string[] =>
  wrapToColumns(sanitizeLine(line, 1000), columns - 2).map(
    (row, place) =>
      `${place === 0 ? applyStyle(marks.missing.style, marks.missing.mark) : ' '} ${row}`,
  );

function listLines(ofChapter: readonly TestResult[], printed: Set<string>): string[] {
  const { credit, tests } = splitOffPartialCredit(ofChapter);
  return [
    ...credit.flatMap((sentence) => wrapInMargin(sentence, '  ')),
    ...tests.flatMap((test) => [
      ...testLines(test, printed),
      ...formatTestNotes(test).flatMap((note) => wrapInMargin(note, '    │ ')),
    ]),
  ];
}

/** A test's line in the list, with its verdict, or what a pass covers, unless `printed` has that text already. */
function testLines(test: TestResult, printed: Set<string>): string[] {
  const { status, verdict, details } = test;
  const { mark, style } = marks[status];
  const line = `  ${applyStyle(style, mark)} ${formatNameWithPoints(test)}`;
  if (status === 'missing') return [`${line}: ${sanitizeLine(verdict)}`];
  const says = status === 'passed' ? details : verdict;
  if ((status === 'passed' && !details) || printed.has(says)) return [line];
  printed.add(says);
  return [
    line,
    ...wrapInMargin(sanitizeLine(says, status === 'passed' ? 1000 : undefined), '    │ '),
  ];
}

function failureLines(test: TestResult, isTerminal: boolean): string[] {
  const { mark, style } = marks[test.status];
  const printed = test.problem?.printed ?? [];
  return [
    applyStyle(style, `${mark} ${sanitizeLine(test.name)}`),
    ...quoteBehindBar(explainTest({ ...test, notes: [] })),
    ...(printed.length > 0 ? ['Your code printed:', ...printed.flatMap(quoteBehindBar)] : []),
    ...formatReplayCommands(test, isTerminal),
  ];
}

/** What to type to see the run of a failure, and to debug its step. */
export function formatReplayCommands(
  { command, debug }: TestResult,
  isTerminal: boolean,
): string[] {
  const steps = debug ? [debug, debug.other ?? []].flat() : [];
  return [
    ...(command === undefined ? [] : commandLines('See this run:', command, isTerminal)),
    ...steps
      .toSorted((one, other) => one.step - other.step)
      .flatMap((each) => commandLines(`Debug step ${each.step}:`, each.command, isTerminal)),
  ];
}

/** A terminal would wrap a long command inside a word. So it is broken between words, as a shell reads it. */
function commandLines(label: string, typed: string, isTerminal: boolean): string[] {
  // Every space in a path has to stay as it is.
  const command = sanitizeLines(typed).replaceAll('\n', ' ');
  const whole = `${label} ${command}`;
  if (!isTerminal || whole.length <= columns) return [whole];
  if (command.length <= columns) return [label, command];
  const continued = ' \\';
  const rows = [label];
  // A space in quotes belongs to its word.
  for (const word of command.match(/(?:'[^']*'|"[^"]*"|\\.|\S)+/g) ?? []) {
    const row = rows.pop() ?? '';
    const fits = `${row} ${word}${continued}`.length <= columns;
    rows.push(...(fits ? [`${row} ${word}`] : [row + continued, `  ${word}`]));
  }
  return rows;
}

/** Sanitizes and wraps text that a submission can influence, and starts each row with `│`. */
export const quoteBehindBar = (text: string): string[] =>
  sanitizeLines(text, Infinity)
    .split('\n')
    .flatMap((line) => wrapInMargin(line.replaceAll('\t', '    '), '  │ '));

const columns = 80;

/** A line as rows that each begin with the margin. An indented or marked line goes on with a deeper indent. */
function wrapInMargin(line: string, margin: string): string[] {
  if (displayWidthOf(margin + line) <= columns) return [(margin + line).trimEnd()];
  const [indent = ''] = /^(?:▶ | {0,8})/.exec(line) ?? [];
  const width = columns - margin.length - (indent ? indent.length + 2 : 0);
  return wrapToColumns(line.slice(indent.length).trimStart(), width).map((row, place) =>
    `${margin}${place > 0 && indent ? ' '.repeat(indent.length + 2) : indent}${row}`.trimEnd(),
  );
}

function scoreLines({ seed, tests }: Report): string[] {
  const number = (wanted: TestStatus) => tests.filter(({ status }) => status === wanted).length;
  const counted = [
    `${number('passed')} passed`,
    `${number('failed')} failed`,
    `${number('missing')} never ran`,
  ];
  const good = tests.length > 0 && tests.every(isPassed);
  return [
    applyStyle(good ? 'good' : 'bad', `${formatScore(tests)}: ${counted.join(', ')}.`),
    ...(seed === undefined ? [] : [`Graded with --seed ${seed}.`]),
  ];
}
