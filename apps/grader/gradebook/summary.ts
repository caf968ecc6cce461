// The gradebook of a class: a row for each submission, as a spreadsheet and as a table for the terminal.

import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import type { Report } from '../../../lib/grader/report/report.ts';
import {
  isPassed,
  listGradedFiles,
  findMainFailureInReport,
  listTimeLimitNotes,
  computeScore,
} from '../../../lib/grader/report/report.ts';
import type { StudentUpload } from '../intake/class-download.ts';

/** How one submission fared. */
export interface GradebookRow {
  readonly name: string;
  /** Null if it was not graded. An empty cell is not a zero. */
  readonly points: number | null;
  readonly maxPoints: number | null;
  readonly passed: number | null;
  readonly tests: number | null;
  readonly seed: number;
  /** The worst problem, in one line. */
  readonly problem: string;
  /** What the instructor should look at. */
  readonly notes?: readonly string[];
  readonly byTest?: Readonly<Record<string, number>>;
  /** The files that were graded. */
  readonly files?: readonly string[];
  readonly hasGraderFailed?: true;
  /** Only for the terminal: no file that is passed on tells of it. */
  readonly setAside?: readonly SetAsideResult[] | undefined;
}

/** A version of a student's work that doesn't count. */
export interface SetAsideResult {
  /** A hash of all that its points depend on. */
  readonly key: string;
  readonly label: string;
  /** A chapter, or the capstone. */
  readonly part: string;
  /** What the work that counts earns in that part. */
  readonly countedPoints: number;
  readonly points?: number;
  readonly whyNotTried?: string;
}

export function buildGradebookRow(
  name: string,
  seed: number,
  report: Report,
  notes: readonly string[],
): GradebookRow {
  const { error, tests } = report;
  if (error !== undefined) return buildUngradedRow(name, seed, error);
  const failed = tests.filter((test) => !isPassed(test));
  const problem = sanitizeLine((findMainFailureInReport(report) ?? failed[0])?.verdict ?? '', 200);
  const doubts = tests.flatMap(({ doubt }) => doubt ?? []);
  const byTest = Object.fromEntries(tests.map(({ id, points }) => [id, points]));
  return {
    name,
    ...computeScore(tests),
    passed: tests.length - failed.length,
    tests: tests.length,
    seed,
    problem,
    notes: [...listTimeLimitNotes(tests), ...notes, ...new Set(doubts)],
    byTest,
    files: listGradedFiles(report),
  };
}

/** Advice is never cut. This only stops a text that a submission has blown up. */
const maxCharactersInNote = 2000;

/** A row without points. `advice` says why, and what to do; it is listed under "Please check". */
export function buildUngradedRow(name: string, seed: number, advice: string): GradebookRow {
  const nothing = { points: null, maxPoints: null, passed: null, tests: null };
  const said = sanitizeLine(advice, maxCharactersInNote);
  return { name, ...nothing, seed, problem: `NOT GRADED: ${said}`, notes: [said] };
}

export const buildGraderFailureRow = (name: string, seed: number, why: string): GradebookRow => ({
  ...buildUngradedRow(name, seed, `The grader failed: ${why}`),
  problem: `NOT GRADED, because the grader failed: ${sanitizeLine(why, 200)}`,
  hasGraderFailed: true,
});

export type GradebookEntry = readonly [Pick<StudentUpload, 'originals' | 'student'>, GradebookRow];

/** What a spreadsheet would take for a formula, or change: `=A1`, `007`, `3e5`, `1-2`, `mar-3`, `true`. */
const notText =
  /^\s*[=+\-@]|^[\t\r]|^(?!(0|[1-9]\d{0,10})$)\d[\d\s.,:/e%+-]*$|^(true|false|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[ ./-]?\d+)$/i;

type Cell = string | number | bigint | null | undefined;

/** An apostrophe keeps such a cell text. */
function cell(value: Cell): string {
  if (typeof value !== 'string') return String(value ?? '');
  const text = sanitizeLine(value, 2000);
  return `"${notText.test(text) ? "'" : ''}${text.replaceAll('"', '""')}"`;
}

export const formatCsv = (rows: readonly (readonly Cell[])[]): string =>
  rows.map((row) => `${row.map(cell).join(',')}\r\n`).join('');

/** Without a BOM, Excel does not read it as UTF-8. */
export function formatSummaryCsv(lines: readonly GradebookEntry[]): string {
  const ids = [...new Set(lines.flatMap(([, { byTest = {} }]) => Object.keys(byTest)))];
  const head = [
    'submission',
    'points',
    'out of',
    'passed',
    'tests',
    'problem',
    'seed',
    'original name',
    'student',
    'student id',
    'late',
    'notes',
    ...ids,
    'graded file',
  ];
  const rows = lines.map(([{ originals, student }, row]) => [
    ...[row.name, row.points, row.maxPoints, row.passed, row.tests, row.problem, row.seed],
    ...[originals.join('; '), student?.name, student?.id, student?.isLate ? 'late' : undefined],
    row.notes?.join(' '),
    ...ids.map((id) => row.byTest?.[id]),
    row.files?.join('; '),
  ]);
  return `\uFEFF${formatCsv([head, ...rows])}`;
}

/** `doubts` come before the notes of the rows. */
export function formatGradebookTable(
  rows: readonly GradebookRow[],
  leftOut: readonly string[],
  doubts: readonly string[] = [],
): string {
  const width = rows.reduce((most, { name }) => Math.max(most, name.length), 10);
  const line = (name: string, points: string, problem: string) =>
    `${name.padEnd(width)}  ${points.padStart(11)}  ${problem.slice(0, 120)}`;
  const section = (title: string, lines: readonly string[]) =>
    lines.length === 0
      ? []
      : ['', title, ...lines.map((each) => `  ${sanitizeLine(each, Infinity)}`)];
  return [
    line('submission', 'points', 'problem'),
    ...rows.map(({ name, points, maxPoints, problem }) =>
      points === null
        ? line(name, '', 'NOT GRADED; see below')
        : line(name, `${points} / ${maxPoints}`, problem),
    ),
    ...section('Please check:', [
      ...doubts,
      ...rows.flatMap(({ name, notes = [] }) => notes.map((note) => `${name}: ${note}`)),
    ]),
    ...section('Left out:', leftOut),
  ]
    .map((each) => `${each.trimEnd()}\n`)
    .join('');
}
