// The folder with a class's results: each student's files, the gradebooks, and the rows from which a grading can be continued.

import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { FormatName } from '../../lib/grader/report/formats.ts';
import { formats } from '../../lib/grader/report/formats.ts';
import type { Report } from '../../lib/grader/report/report.ts';
import { isRecord } from '../../lib/node/canonical.ts';
import { UsageError } from '../../lib/terminal/flags.ts';
import { readJson } from '../../lib/terminal/json-file.ts';
import { mustBeReplaceable } from '../../lib/terminal/output.ts';
import { writeWhole } from '../../lib/trace/files.ts';
import type { HandedIn } from './intake/class.ts';
import type { Line, Row } from './summary.ts';
import { csvOf } from './summary.ts';
import { uploadsIn, writeUploads } from './uploads.ts';

/** A row, with whose it is and what it depends on. Earlier releases stored less, so their rows are out of date. */
export interface StoredRow extends Row, Partial<Pick<HandedIn, 'originals' | 'owner' | 'student'>> {
  /** Missing until the student's files are written, so a row never vouches for the files of another grading. */
  readonly gradingHash?: string | undefined;
  readonly contentHash?: string;
  /** For each download that had work of this student, by its path: the hash of that work when we last saw it there. */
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
  readonly #formats;
  readonly #rowsFile;

  /** Writes nothing. Throws UsageError if the stored rows are damaged. */
  constructor(path: string, format: FormatName) {
    this.path = path;
    this.#formats = [...new Set([formats[format], formats.html])];
    // No result can have this name, because no submission's name begins with a dot.
    this.#rowsFile = join(path, '.rows.json');
    const rows = existsSync(this.#rowsFile) ? readJson(this.#rowsFile) : [];
    if (!Array.isArray(rows) || !rows.every(isRow))
      throw new UsageError(`${this.#rowsFile} is damaged. Grade the class into a new folder.`);
    this.earlierRows = rows;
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

  saveRows(rows: readonly StoredRow[]): void {
    mkdirSync(this.path, { recursive: true });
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

  /** Returns what to upload. All old gradebooks go first, so an interruption can't leave old points beside new feedback. */
  async replaceGradebooks(lines: readonly Line[]): Promise<string> {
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

/** Files are removed by a row's name, so that must not lead out of the folder. */
const isRow = (value: unknown): value is StoredRow =>
  isRecord(value) && typeof value.name === 'string' && !/[\\/]|^\.*$/.test(value.name);
