// Lays out an answer of `watch`: as one screen with a line of keys, or as text for `--once` and for a pipe.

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
  /** From 1, or 0 for none. */
  readonly hint: number;
  /** How many lines of the list of tests are scrolled away. Undefined while the problem is shown. */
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

const problemLines = ({ problem, kind, draw }: WatchAnswer, size: TerminalSize): string[] =>
  problem ? layOutProblem(marks[kind], problem, size, draw?.(size.columns - 2)) : [];

const noteLines = ({ typeNotes = [] }: WatchAnswer, columns: number): string[] =>
  typeNotes.length > 0
    ? wrapToColumns(`Note: ${sanitizeLine(typeNotes.join(' '), maxNoteCharacters)}`, columns)
    : [];

const headLines = ({ progress, status, news = [], note }: WatchAnswer, columns: number) => [
  [progress, status].filter(Boolean).join('   '),
  ...[...news, ...(note ? [note] : [])].flatMap((each) => wrapToColumns(each, columns)),
];

/** An answer quotes the values of a student's node, which must not control the terminal. */
function formatHint({ heading, text, answer }: ShownHint): string {
  const lines = [text, ...answer].flatMap((each) => each.split('\n'));
  return `${applyStyle('accent', heading)} ${lines.map(stripStyles).join('\n')}`;
}

/** Only the keys that do something now. */
function keysOf(answer: WatchAnswer, { hint, scroll }: WatchViewState): string[] {
  const { hints = [], openRun, tests, nextChapter, nextMilestone } = answer;
  const isList = scroll !== undefined;
  const keys = {
    '↑ ↓': isList && 'scroll',
    n: nextChapter ? 'next chapter' : nextMilestone && 'next milestone',
    h: hints.length > 0 && (hint === 0 ? 'hint' : hint < hints.length ? 'next hint' : 'hide hint'),
    s: openRun && 'step through the run',
    l: isList ? 'back' : tests && 'list all tests',
    q: 'quit',
  };
  return Object.entries(keys).flatMap(([key, does]) =>
    does ? `${applyStyle('accent', key)} ${does}` : [],
  );
}

/** A line for every row, and how far the list of tests can scroll. */
export function layOutWatchScreen(
  answer: WatchAnswer,
  view: WatchViewState,
  { columns, rows }: TerminalSize,
) {
  const {
    news = [],
    problem,
    tests = '',
    fullVerdict: inFull = '',
    hints = [],
    commands = [],
  } = answer;
  // The second hint tells the answer, or in a bug hunt the line. Nothing else may tell it earlier.
  const isTold = view.hint >= Math.min(2, hints.length);
  const hidesBlame = answer.isBugHunt && view.hint < 2;
  const shown = problem && hidesBlame ? { ...answer, problem: withoutBlame(problem) } : answer;
  const keys = packIntoLines(keysOf(answer, view), columns, 3);
  // News takes the place of the blank line, unless the problem leaves room for both.
  const head = [...headLines(answer, columns), ...(news.length > 0 ? [] : [''])];
  const room = Math.max(0, rows - keys.length - head.length);
  const list = `${tests}\n${isTold ? inFull : commands.join('\n')}`
    .trimEnd()
    .split('\n')
    .flatMap((line) => (displayWidthOf(line) > columns ? wrapToColumns(line, columns) : line));
  const maxScroll = Math.max(0, list.length - room);
  const asked = hints[view.hint - 1];
  // A note gives way to a hint. In a bug hunt, it would tell where the failing code is.
  const note = hidesBlame && answer.kind === 'wrong' ? [] : noteLines(answer, columns);
  const added = asked ? wrapToColumns(formatHint(asked), columns) : note;
  const below = added.length > 0 ? ['', ...added] : [];
  const body =
    view.scroll === undefined
      ? [...problemLines(shown, { columns, rows: Math.max(0, room - below.length) }), ...below]
      : list.slice(Math.min(view.scroll, maxScroll));
  if (news.length > 0 && body.length < room) body.unshift('');
  const filled = Array.from({ length: room }, (_, row) => body[row] ?? '');
  const lines = [...head, ...filled, ...keys].slice(-rows);
  return { lines: lines.map((line) => fitToWidth(line, columns)), maxScroll };
}

/** Text can scroll, so no code is cut. */
const roomOfText = { columns: 80, rows: Infinity };

/** The problem comes last, where it cannot scroll away. There is no key for a hint, so nothing is held back. */
export function formatWatchAnswer(answer: WatchAnswer, hasColors: boolean): string {
  const { tests, commands = [] } = answer;
  const head = headLines(answer, roomOfText.columns).filter(Boolean);
  const heldBack = (answer.problem?.answer ?? []).flatMap((each) =>
    wrapBesideLabel('  ', stripStyles(each), roomOfText.columns),
  );
  return [
    tests?.trimEnd().split('\n') ?? [],
    head,
    problemLines(answer, roomOfText),
    heldBack,
    noteLines(answer, roomOfText.columns),
    commands,
  ]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map((line) => `${hasColors ? line : stripStyles(line)}\n`).join(''))
    .join('\n');
}
