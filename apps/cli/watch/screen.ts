// Lays out an "answer" of `watch`, which is what it has to say about a save (answer.ts). In a
// terminal, that is one screen: a heading, then a problem or the list of tests, and then the keys.
// For `--once` and for a pipe, it is plain text. In a "bug hunt" (`watch --bug`), the student has
// to find a planted mistake, so the screen holds back where the mistake is.

import type { ShownHint } from '../../../lib/exercise/hints.ts';
import { layOutProblem } from '../../../lib/grader/render/screen.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import type { TerminalSize } from '../../../lib/terminal/full-screen.ts';
import {
  wrapBesideLabel,
  fitToWidth,
  packIntoLines,
  stripStyles,
  applyStyle,
  displayWidthOf,
  wrapToColumns,
} from '../../../lib/terminal/text.ts';
import type { WatchAnswer } from './answer.ts';
import { withoutBlame } from './answer.ts';

/** What the student has asked to see. */
export interface WatchViewState {
  /** The number of the hint on the screen, counted from 1, or 0 for no hint. */
  readonly hint: number;
  /** How many lines the list of tests is scrolled. Undefined while the problem is shown instead. */
  readonly scroll?: number | undefined;
}

/** A note quotes the student's line, which may be of any length. */
const maxNoteCharacters = 400;

const marks = {
  waiting: '·',
  wrong: applyStyle('bad', '✗'),
  task: applyStyle('accent', '→'),
  solved: applyStyle('good', '✓'),
};

/** The second hint gives away the fix, or in a bug hunt the line. Nothing may do so earlier. */
const revealingHint = 2;

/** Text can scroll, so no code has to be cut. */
const textViewport = { columns: 80, rows: Infinity };

/** Returns a line for every row, and how far the list of tests can scroll. */
export function layOutWatchScreen(
  answer: WatchAnswer,
  view: WatchViewState,
  { columns, rows }: TerminalSize,
) {
  const spacesBetweenKeys = 3;
  const keyLines = packIntoLines(listKeyLabels(answer, view), columns, spacesBetweenKeys);

  // "News" are extra lines in the heading, about what this save has changed. Without news, a blank
  // line always follows the heading. With news, the blank line needs a row that the body can spare.
  const hasNews = (answer.news ?? []).length > 0;
  const heading = layOutHeading(answer, columns);
  if (!hasNews) heading.push('');
  const bodyRows = Math.max(0, rows - keyLines.length - heading.length);

  const testList = layOutTestList(answer, view, columns);
  const maxScroll = Math.max(0, testList.length - bodyRows);
  const body =
    view.scroll === undefined
      ? layOutProblemView(answer, view, { columns, rows: bodyRows })
      : testList.slice(Math.min(view.scroll, maxScroll));
  if (hasNews && body.length < bodyRows) body.unshift('');

  // If the terminal is too small even for the heading and the keys, the top is cut off.
  const paddedBody = Array.from({ length: bodyRows }, (_, row) => body[row] ?? '');
  const lines = [...heading, ...paddedBody, ...keyLines].slice(-rows);
  return { lines: lines.map((line) => fitToWidth(line, columns)), maxScroll };
}

/**
 * Formats an answer as text. The problem follows the list of tests, so that it doesn't scroll away.
 * There is no key for a hint, so the fix (`problem.answer`) is not held back.
 */
export function formatWatchAnswer(answer: WatchAnswer, hasColors: boolean): string {
  const { tests, commands = [] } = answer;
  const { columns } = textViewport;
  const fixLines = (answer.problem?.answer ?? []).flatMap((text) =>
    wrapBesideLabel('  ', stripStyles(text), columns),
  );
  const paragraphs = [
    tests?.trimEnd().split('\n') ?? [],
    layOutHeading(answer, columns).filter(Boolean),
    layOutAnswerProblem(answer, textViewport),
    fixLines,
    layOutTypeNotes(answer, columns),
    commands,
  ];

  const formatLine = (line: string) => `${hasColors ? line : stripStyles(line)}\n`;
  return paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map(formatLine).join(''))
    .join('\n');
}

function layOutHeading(
  { progress, status, news = [], note }: WatchAnswer,
  columns: number,
): string[] {
  const firstLine = [progress, status].filter(Boolean).join('   ');
  const notices = note ? [...news, note] : news;
  return [firstLine, ...notices.flatMap((notice) => wrapToColumns(notice, columns))];
}

/** The list ends with the full verdict, but only once that can no longer spoil a hint. */
function layOutTestList(answer: WatchAnswer, view: WatchViewState, columns: number): string[] {
  const { tests = '', fullVerdict = '', hints = [], commands = [] } = answer;
  // An answer with fewer hints is revealed by its last hint, or at once if it has none.
  const failureHintCount = hints.length - (answer.milestoneHintCount ?? 0);
  const isRevealed = view.hint >= Math.min(revealingHint, failureHintCount);
  const ending = isRevealed ? fullVerdict : commands.join('\n');

  return `${tests}\n${ending}`
    .trimEnd()
    .split('\n')
    .flatMap((line) => (displayWidthOf(line) > columns ? wrapToColumns(line, columns) : line));
}

/** Lays out the problem, and below it the hint that was asked for, or else the type notes. */
function layOutProblemView(
  answer: WatchAnswer,
  view: WatchViewState,
  { columns, rows }: TerminalSize,
): string[] {
  const hidesBlame = answer.isBugHunt && view.hint < revealingHint;
  // In a bug hunt, a type note would give away where the failing code is.
  const hidesNotes = hidesBlame && answer.kind === 'wrong';
  const hint = view.hint === 0 ? undefined : answer.hints?.[view.hint - 1];

  let footer: string[] = [];
  if (hint) {
    footer = wrapToColumns(formatHint(hint), columns);
  } else if (!hidesNotes) {
    footer = [...layOutHarm(answer, columns), ...layOutTypeNotes(answer, columns)];
  }
  if (footer.length > 0) footer = ['', ...footer];

  const { problem } = answer;
  const shown = problem && hidesBlame ? { ...answer, problem: withoutBlame(problem) } : answer;
  const problemRows = Math.max(0, rows - footer.length);
  return [...layOutAnswerProblem(shown, { columns, rows: problemRows }), ...footer];
}

function layOutAnswerProblem({ problem, kind, draw }: WatchAnswer, size: TerminalSize): string[] {
  if (!problem) return [];

  const indentColumns = 2;
  const clusterDrawing = draw?.(size.columns - indentColumns);
  return layOutProblem(marks[kind], problem, size, clusterDrawing);
}

function layOutHarm({ harmCommand }: WatchAnswer, columns: number): string[] {
  if (harmCommand === undefined) return [];
  return wrapToColumns(
    `See your node do the harm: ${sanitizeLine(harmCommand, maxNoteCharacters)}`,
    columns,
  );
}

function layOutTypeNotes({ typeNotes = [] }: WatchAnswer, columns: number): string[] {
  if (typeNotes.length === 0) return [];
  return wrapToColumns(`Note: ${sanitizeLine(typeNotes.join(' '), maxNoteCharacters)}`, columns);
}

/** A hint may quote the values of a student's node, which must not control the terminal. */
function formatHint({ heading, text, answer }: ShownHint): string {
  const lines = [text, ...answer].flatMap((each) => each.split('\n'));
  return `${applyStyle('accent', heading)} ${lines.map(stripStyles).join('\n')}`;
}

/** Lists only the keys that do something at the moment. session.ts handles them. */
function listKeyLabels(answer: WatchAnswer, { hint, scroll }: WatchViewState): string[] {
  const { hints = [], openRun, tests, nextChapter, nextMilestone } = answer;
  const showsTestList = scroll !== undefined;
  const labels: string[] = [];
  const add = (key: string, action: string) =>
    labels.push(`${applyStyle('accent', key)} ${action}`);

  if (showsTestList) add('↑ ↓', 'scroll');

  if (nextChapter) add('n', 'next chapter');
  else if (nextMilestone) add('n', 'next milestone');

  if (hints.length > 0) add('h', describeHintKey(hint, hints.length));
  if (openRun) add('s', 'step through the run');

  if (showsTestList) add('l', 'back');
  else if (tests) add('l', 'list all tests');

  add('q', 'quit');
  return labels;
}

function describeHintKey(shownHint: number, hintCount: number): string {
  if (shownHint === 0) return 'hint';
  return shownHint < hintCount ? 'next hint' : 'hide hint';
}
