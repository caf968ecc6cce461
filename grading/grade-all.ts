// Grades many submissions, and writes a result for each and a summary that opens in a spreadsheet.

import { accessSync, constants, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import { oneLine } from '../lib/report/clean.ts';
import type { FormatName } from '../lib/report/formats.ts';
import { formats } from '../lib/report/formats.ts';
import { writeWhole } from '../lib/trace/files.ts';
import type { Report } from '../lib/report/report.ts';
import { counts, mainFailureOf, scoreOf } from '../lib/report/report.ts';
import { grade } from './grade.ts';
import type { Submission } from './submissions.ts';
import { Workers } from './workers.ts';

/** What a command line leads to. */
export interface Outcome {
  /** For standard output. */
  readonly text: string;
  /** Whether every test passed. */
  readonly ok: boolean;
}

export interface Batch {
  readonly format: FormatName;
  /** The folder for the results. */
  readonly out: string;
  /** Chosen at random unless it is given. An interrupted grading goes on with the seed it had. */
  readonly seed: number | undefined;
  readonly skipTypes: boolean;
  /** Keep the results that an interrupted grading has left. */
  readonly isContinued: boolean;
}

/** How one submission fared. */
export interface Row {
  readonly name: string;
  readonly points: number;
  readonly maxPoints: number;
  readonly passed: number;
  readonly tests: number;
  readonly seed: number;
  /** The worst problem, in one line. */
  readonly problem: string;
}

/** Grades them all. `ok` if every test of each passed. */
export async function gradeAll(submissions: readonly Submission[], batch: Batch): Promise<Outcome> {
  const { out, format, isContinued } = batch;
  mkdirSync(out, { recursive: true });
  accessSync(out, constants.W_OK);
  // No result can have this name, because no submission's name begins with a dot.
  const rowsFile = join(out, '.rows.json');
  const earlier = existsSync(rowsFile) ? (JSON.parse(readFileSync(rowsFile, 'utf8')) as Row[]) : [];
  const seed = batch.seed ?? (isContinued ? earlier[0]?.seed : undefined) ?? randomInt(1_000_000);
  const done = new Map<string, Row>();
  for (const row of earlier) {
    const isKept = isContinued && submissions.some(({ name }) => name === row.name);
    if (isKept) done.set(row.name, row);
    else removeResults(out, row.name);
  }
  const workers = new Workers();
  const write = () => {
    const rows = submissions.flatMap(({ name }) => done.get(name) ?? []);
    writeWhole(rowsFile, `${JSON.stringify(rows)}\n`);
    return rows;
  };
  await Promise.all(
    submissions.map(async (submission) => {
      const { name } = submission;
      if (done.has(name)) return;
      const { extension, write: say } = formats[format];
      const file = join(out, `${name}.${extension}`);
      const runs = join(out, 'runs', name);
      const report = await grade(submission, { ...batch, seed, workers, runs });
      writeWhole(file, say(report));
      writeWhole(join(out, `${name}.html`), formats.html.write(report));
      done.set(name, rowOf(name, seed, report));
      write();
      if (process.stderr.isTTY) {
        process.stderr.write(`\r${done.size} of ${submissions.length} graded`);
      }
    }),
  );
  if (process.stderr.isTTY) process.stderr.write('\n');
  await workers.stop();
  const rows = write();
  writeWhole(join(out, 'summary.csv'), csvOf(rows));
  return {
    text: tableOf(rows),
    ok: rows.every(({ passed, tests }) => passed === tests && tests > 0),
  };
}

/** Removes what an earlier grading wrote for a student, who may have withdrawn since. */
function removeResults(out: string, name: string): void {
  if (/[\\/]|^\.*$/.test(name)) return;
  for (const { extension } of Object.values(formats))
    rmSync(join(out, `${name}.${extension}`), { force: true });
  rmSync(join(out, 'runs', name), { recursive: true, force: true });
}

function rowOf(name: string, seed: number, { error, tests }: Report): Row {
  const failed = tests.filter((test) => !counts(test));
  const first = mainFailureOf(tests) ?? failed[0];
  const problem = oneLine(error ?? first?.verdict ?? '', 200);
  return {
    name,
    ...scoreOf(tests),
    passed: tests.length - failed.length,
    tests: tests.length,
    seed,
    problem,
  };
}

/** A spreadsheet takes a cell that begins with one of =+-@ for a formula, so an apostrophe goes before it. */
const cell = (value: string | number): string => {
  if (typeof value === 'number') return String(value);
  return `"${value.replace(/^[=+\-@\t\r]/, "'$&").replaceAll('"', '""')}"`;
};

function csvOf(rows: readonly Row[]): string {
  const head = ['submission', 'points', 'out of', 'passed', 'tests', 'problem', 'seed'];
  const lines = rows.map(({ name, points, maxPoints, passed, tests, problem, seed }) => [
    name,
    points,
    maxPoints,
    passed,
    tests,
    problem,
    seed,
  ]);
  return [head, ...lines].map((line) => `${line.map(cell).join(',')}\r\n`).join('');
}

function tableOf(rows: readonly Row[]): string {
  const width = Math.max(10, ...rows.map(({ name }) => name.length));
  const lines = rows.map(
    ({ name, points, maxPoints, problem }) =>
      `${name.padEnd(width)}  ${`${points} / ${maxPoints}`.padStart(11)}  ${problem.slice(0, 120)}`,
  );
  return [`${'submission'.padEnd(width)}  ${'points'.padStart(11)}  problem`, ...lines]
    .map((line) => `${line.trimEnd()}\n`)
    .join('');
}
