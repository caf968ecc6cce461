// The folder with a class's results: each student's files, the gradebooks, and the rows from which a grading can be continued.

import { existsSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { FormatName } from '../../../lib/grader/report/formats.ts';
import { formats } from '../../../lib/grader/report/formats.ts';
import type { Report } from '../../../lib/grader/report/report.ts';
import { isRecord } from '../../../lib/node/canonical.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { readJson } from '../../../lib/terminal/json-file.ts';
import { mustBeReplaceable } from '../../../lib/terminal/output.ts';
import { writeWhole } from '../../../lib/trace/files.ts';
import type { HandedIn } from '../intake/class.ts';
import type { GradebookEntry, Row } from './summary.ts';
import { csvOf } from './summary.ts';
import { uploadsIn, writeUploads } from './uploads.ts';

/** All that one student has in a download. */
export interface Work {
  readonly originals: readonly string[];
  readonly contentHash: string;
}

/** A row, with whose it is and what it depends on. Earlier releases stored less, so their rows are out of date. */
export interface StoredRow extends Row, Partial<Pick<HandedIn, 'originals' | 'owner' | 'student'>> {
  /** Missing until the student's files are written, so a row never vouches for the files of another grading. */
  readonly gradingHash?: string | undefined;
  readonly contentHash?: string;
  /** The student's earlier work, which no longer counts. */
  readonly replaced?: readonly Work[];
  /** What 0.8.0 stored instead: for the path of each download, the hash of the student's work there. */
  readonly seenIn?: Readonly<Record<string, string>>;
  /** The Python or Go that we chose to run it, as in `Go 1.22.3`. */
  readonly toolVersion?: string;
  /** Whether it has no result through no fault of the student, so that another attempt may succeed. */
  readonly needsRetry?: true;
}

export class ResultsFolder {
  readonly path: string;
  /** As they were before this grading. */
  readonly earlierRows: readonly StoredRow[];
  /** As the last finished grading left them. They differ from `earlierRows` after an interruption. */
  readonly finishedRows: readonly StoredRow[];
  readonly #formats;
  readonly #rowsFile;
  /** Exists only while a grading is unfinished. */
  readonly #finishedRowsFile;

  /** Writes nothing. Throws UsageError if the stored rows are damaged. */
  constructor(path: string, format: FormatName) {
    this.path = path;
    this.#formats = [...new Set([formats[format], formats.html])];
    // No result can have this name, because no submission's name begins with a dot.
    this.#rowsFile = join(path, '.rows.json');
    this.#finishedRowsFile = join(path, '.finished-rows.json');
    this.earlierRows = rowsIn(this.#rowsFile) ?? [];
    this.finishedRows = rowsIn(this.#finishedRowsFile) ?? this.earlierRows;
  }

  /** Throws UsageError if results with these names would overwrite somebody's own files. */
  mustLoseNothing(names: readonly string[]): void {
    const known = new Set(this.earlierRows.map(({ name }) => name));
    for (const name of names.filter((each) => !known.has(each)))
      for (const file of this.#pagesOf(name)) mustBeReplaceable(file, 'result');
    // In a folder that has had a grading, these are ours, even if a spreadsheet has saved them since.
    if (!existsSync(this.#rowsFile))
      for (const file of this.#gradebooks()) mustBeReplaceable(file, 'summary');
  }

  hasResult(name: string): boolean {
    return this.#pagesOf(name).every(existsSync);
  }

  /** Comes before any other change, so that a grading that is interrupted and continued still knows which grades it has changed. */
  beginGrading(): void {
    mkdirSync(this.path, { recursive: true });
    writeWhole(this.#finishedRowsFile, `${JSON.stringify(this.finishedRows)}\n`);
  }

  finishGrading(): void {
    rmSync(this.#finishedRowsFile, { force: true });
  }

  saveRows(rows: readonly StoredRow[]): void {
    writeWhole(this.#rowsFile, `${JSON.stringify(rows)}\n`);
  }

  runsOf(name: string): string {
    return join(this.path, 'runs', name);
  }

  /** `newRuns` is the folder in which the report's failing runs were written, if it has any. */
  replaceResult(name: string, report: Report, newRuns: string): void {
    for (const { extension, write } of this.#formats)
      writeWhole(join(this.path, `${name}.${extension}`), write(report));
    this.removeResult(name, this.#pagesOf(name));
    if (!existsSync(newRuns)) return;
    mkdirSync(join(this.path, 'runs'), { recursive: true });
    renameSync(newRuns, this.runsOf(name));
  }

  removeResult(name: string, except: readonly string[] = []): void {
    // Beside a student's first result, a file in another format is not ours.
    const wasGraded = this.earlierRows.some((row) => row.name === name);
    for (const file of this.#pagesOf(name, wasGraded ? Object.values(formats) : this.#formats))
      if (!except.includes(file)) rmSync(file, { force: true });
    rmSync(this.runsOf(name), { recursive: true, force: true });
  }

  /** Moves the summary to a name that is still free, and returns that. One slip after another must not overwrite the last good one. */
  keepSummary(): string | undefined {
    const summary = join(this.path, 'summary.csv');
    if (!existsSync(summary)) return undefined;
    const numbers = readdirSync(this.path).map((name) =>
      Number(/^summary-previous-(\d{1,9})\.csv$/i.exec(name)?.[1] ?? 0),
    );
    const kept = join(this.path, `summary-previous-${Math.max(...numbers) + 1}.csv`);
    renameSync(summary, kept);
    return kept;
  }

  /** Returns what to upload. All old gradebooks go first, so an interruption can't leave old points beside new feedback. */
  async replaceGradebooks(lines: readonly GradebookEntry[]): Promise<string> {
    for (const file of this.#gradebooks()) rmSync(file, { force: true });
    writeWhole(join(this.path, 'summary.csv'), csvOf(lines));
    return writeUploads(lines, this.path);
  }

  #pagesOf(name: string, written = this.#formats): string[] {
    return written.map(({ extension }) => join(this.path, `${name}.${extension}`));
  }

  #gradebooks(): string[] {
    return [join(this.path, 'summary.csv'), ...uploadsIn(this.path)];
  }
}

function rowsIn(file: string): StoredRow[] | undefined {
  if (!existsSync(file)) return undefined;
  const rows = readJson(file);
  if (Array.isArray(rows) && rows.every(isRow)) return rows;
  throw new UsageError(`${file} is damaged. Grade the class into a new folder.`);
}

/** Files are removed by a row's name, so that must not lead out of the folder. */
const isRow = (value: unknown): value is StoredRow =>
  isRecord(value) &&
  typeof value.name === 'string' &&
  !/[\\/]|^\.*$/.test(value.name) &&
  (value.replaced === undefined || (Array.isArray(value.replaced) && value.replaced.every(isWork)));

const isWork = (value: unknown) => isRecord(value) && Array.isArray(value.originals);
