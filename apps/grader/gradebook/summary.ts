// Builds the gradebook of a class, with one row for each submission, and formats it as a CSV file
// (summary.csv) and as a table for the terminal. Names and messages come from students' files, so
// they are sanitized, and kept from being read as spreadsheet formulas.

import { truncateAtWord } from '../../../lib/grader/describe/sentences.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import type { Report, TestResult } from '../../../lib/grader/report/report.ts';
import {
  groupTestsByChapter,
  isPassed,
  listGradedFiles,
  findMainFailureInReport,
  computeScore,
} from '../../../lib/grader/report/report.ts';
import type { FilesRead } from '../course/files-read.ts';
import type { StudentUpload } from '../intake/class-download.ts';

/** The result of one submission. */
export interface GradebookRow {
  readonly name: string;
  /** Null, like the next three fields, if the submission was not graded. That is not a zero. */
  readonly points: number | null;
  readonly maxPoints: number | null;
  /** The number of tests that passed, out of `tests`. */
  readonly passed: number | null;
  readonly tests: number | null;
  readonly seed: number;
  /** The worst problem, in one line. */
  readonly problem: string;
  /** What the teacher should look at. The terminal lists these under "Please check". */
  readonly notes?: readonly string[];
  /** The points for each test, by the test's ID. */
  readonly byTest?: Readonly<Record<string, number>>;
  /** The files that were graded. */
  readonly files?: readonly string[];
  /** The files that the course's own tests read while they graded this submission. */
  readonly filesRead?: FilesRead;
  /** Set if a test hit a time limit, so that another attempt may give other points. */
  readonly wasTooSlow?: true;
  /** Set if the program of some chapter or milestone did not build, load, or finish. */
  readonly didNotFinish?: true;
  readonly hasGraderFailed?: true;
}

/** A row, together with its student and the names of the files that they submitted. */
export type GradebookEntry = readonly [Pick<StudentUpload, 'originals' | 'student'>, GradebookRow];

const maxCharactersInProblem = 200;
/** This is too long to cut any advice. It only stops a text that a submission has blown up. */
const maxCharactersInNote = 2000;
const maxCharactersInCell = 2000;

export function buildGradebookRow(
  name: string,
  seed: number,
  report: Report,
  notes: readonly string[],
): GradebookRow {
  const { error, tests } = report;
  if (error !== undefined) return buildUngradedRow(name, seed, error);

  const failed = tests.filter((test) => !isPassed(test));
  const worstFailure = findMainFailureInReport(report) ?? failed[0];
  // A verdict's final colon introduces its details, which the gradebook leaves out.
  const verdict = (worstFailure?.gist ?? worstFailure?.verdict ?? '').replace(/:\s*$/, '.');
  const problem = sanitizeLine(verdict, maxCharactersInProblem);
  const testNotes = tests.map(({ doubt }) => doubt).filter((note) => note !== undefined);
  const byTest = Object.fromEntries(tests.map(({ id, points }) => [id, points]));
  return {
    name,
    ...computeScore(tests),
    passed: tests.length - failed.length,
    tests: tests.length,
    seed,
    problem,
    notes: [...notes, ...new Set(testNotes)],
    byTest,
    files: listGradedFiles(report),
  };
}

/** Returns the files that the course's own tests read, or undefined if there are none. */
export function listFilesRead(tests: readonly TestResult[]): FilesRead | undefined {
  const entries = tests.flatMap((test) => Object.entries(test.filesRead ?? {}));
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}

/** Returns the marks of a row whose points may depend on this computer, as on a missing package. */
export function markForAnotherTry(
  reports: readonly Report[],
): Pick<GradebookRow, 'wasTooSlow' | 'didNotFinish'> {
  const chapters = reports.flatMap((report) => [...groupTestsByChapter(report).values()]);
  return {
    ...(chapters.flat().some(({ wasTooSlow }) => wasTooSlow) && { wasTooSlow: true }),
    ...(chapters.some(failsOutright) && { didNotFinish: true }),
  };
}

/**
 * A failed build, a crash at the start, and a program that is stopped all fail every test. So does
 * an exercise with a todo, but that would happen on any computer.
 */
function failsOutright(chapterTests: readonly TestResult[]): boolean {
  if (chapterTests.some((test) => isPassed(test) || test.waitsForTodo)) return false;
  return chapterTests.some(({ status }) => status === 'failed');
}

/** Builds a row without points. `advice` tells the teacher why, and what to do. */
export function buildUngradedRow(name: string, seed: number, advice: string): GradebookRow {
  const noScore = { points: null, maxPoints: null, passed: null, tests: null };
  const note = sanitizeLine(advice, maxCharactersInNote);
  return { name, ...noScore, seed, problem: `NOT GRADED: ${note}`, notes: [note] };
}

export const buildGraderFailureRow = (name: string, seed: number, why: string): GradebookRow => ({
  ...buildUngradedRow(name, seed, `The grader failed: ${why}`),
  problem: `NOT GRADED, because the grader failed: ${sanitizeLine(why, maxCharactersInProblem)}`,
  hasGraderFailed: true,
});

/** Text that a spreadsheet would evaluate or convert, and so would not show as it is. */
const misreadPatterns = [
  // A formula, such as `=A1`. A leading tab or carriage return can start one, too.
  /^\s*[=+\-@]|^[\t\r]/,
  // A number, date, or time: `007`, `3e5`, `1-2`. Plain integers of up to 11 digits are safe.
  /^(?!(0|[1-9]\d{0,10})$)\d[\d\s.,:/e%+-]*$/i,
  /^(true|false)$/i,
  // A date with the name of a month, such as `mar-3`.
  /^(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[ ./-]?\d+$/i,
];

type Cell = string | number | bigint | null | undefined;

function formatCell(value: Cell): string {
  if (typeof value !== 'string') return String(value ?? '');

  const text = sanitizeLine(value, maxCharactersInCell);
  // A leading apostrophe makes a spreadsheet treat the cell as text.
  const apostrophe = misreadPatterns.some((pattern) => pattern.test(text)) ? "'" : '';
  return `"${apostrophe}${text.replaceAll('"', '""')}"`;
}

export const formatCsv = (rows: readonly (readonly Cell[])[]): string =>
  rows.map((row) => `${row.map(formatCell).join(',')}\r\n`).join('');

export function formatSummaryCsv(entries: readonly GradebookEntry[]): string {
  const testIds = [...new Set(entries.flatMap(([, { byTest = {} }]) => Object.keys(byTest)))];
  const header = [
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
    ...testIds,
    'graded file',
  ];
  const rows = entries.map(([{ originals, student }, row]) => [
    row.name,
    row.points,
    row.maxPoints,
    row.passed,
    row.tests,
    row.problem,
    row.seed,
    originals.join('; '),
    student?.name,
    student?.id,
    student?.isLate ? 'late' : undefined,
    row.notes?.join(' '),
    ...testIds.map((id) => row.byTest?.[id]),
    row.files?.join('; '),
  ]);

  // Without a byte order mark, Excel does not read the file as UTF-8.
  return `\uFEFF${formatCsv([header, ...rows])}`;
}

const columnWidths = { minName: 'submission'.length, points: 11, maxProblem: 120 };

/**
 * Formats the table, followed by the notes to check, and by the files that were `leftOut` of the
 * grading. `classNotes` come before the notes of the rows.
 */
export function formatGradebookTable(
  rows: readonly GradebookRow[],
  leftOut: readonly string[],
  classNotes: readonly string[] = [],
): string {
  const nameWidth = rows.reduce(
    (widest, { name }) => Math.max(widest, name.length),
    columnWidths.minName,
  );
  const formatLine = (name: string, points: string, problem: string) =>
    [
      name.padEnd(nameWidth),
      points.padStart(columnWidths.points),
      truncateAtWord(problem, columnWidths.maxProblem),
    ].join('  ');
  const tableLines = rows.map(({ name, points, maxPoints, problem }) =>
    points === null
      ? formatLine(name, '', 'NOT GRADED; see below')
      : formatLine(name, `${points} / ${maxPoints}`, problem),
  );

  const rowNotes = rows.flatMap(({ name, notes = [] }) => notes.map((note) => `${name}: ${note}`));
  const lines = [
    formatLine('submission', 'points', 'problem'),
    ...tableLines,
    ...formatSection('Please check:', [...classNotes, ...rowNotes]),
    ...formatSection('Left out:', leftOut),
  ];
  return lines.map((line) => `${line.trimEnd()}\n`).join('');
}

function formatSection(title: string, lines: readonly string[]): string[] {
  if (lines.length === 0) return [];
  return ['', title, ...lines.map((line) => `  ${sanitizeLine(line, Infinity)}`)];
}
