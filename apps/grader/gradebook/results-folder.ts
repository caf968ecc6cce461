// The folder with a class's results: each student's files, the gradebooks, and the rows from which a grading can be continued.

import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { ReportFormatName } from '../../../lib/grader/report/formats.ts';
import { reportFormats } from '../../../lib/grader/report/formats.ts';
import type { Report } from '../../../lib/grader/report/report.ts';
import { isRecord } from '../../../lib/node/canonical.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { readLenientJson } from '../../../lib/terminal/json-file.ts';
import { isOutputOfKind, assertReplaceable } from '../../../lib/terminal/overwrite-guard.ts';
import { writeAtomically } from '../../../lib/trace/files.ts';
import type { StudentUpload } from '../intake/class-download.ts';
import type { GradebookEntry, GradebookRow } from './summary.ts';
import { formatSummaryCsv } from './summary.ts';
import { preparePlatformExports, listPlatformExportPaths } from './platform-exports.ts';
import {
  listFolderEntries,
  listRegularFilesBelow,
  moveAside,
  WrittenFiles,
} from './written-files.ts';

/** All that one student has in a download. */
export interface StudentWork {
  readonly originals: readonly string[];
  readonly contentHash: string;
}

/** A row, with whose it is and what it depends on. Earlier releases stored less, so their rows are out of date. */
export interface StoredRow
  extends GradebookRow, Partial<Pick<StudentUpload, 'originals' | 'owner' | 'student'>> {
  /** Missing until the student's files are written, so a row never vouches for the files of another grading. */
  readonly gradingHash?: string | undefined;
  readonly contentHash?: string;
  /** The student's earlier work, which no longer counts. */
  readonly replaced?: readonly StudentWork[];
  /** What 0.8.0 stored instead: for the path of each download, the hash of the student's work there. */
  readonly seenIn?: Readonly<Record<string, string>>;
  /** The Python or Go that we chose to run it, as in `Go 1.22.3`. */
  readonly toolVersion?: string;
  /** Whether it has no result through no fault of the student, so that another attempt may succeed. */
  readonly needsRetry?: true;
  /** The title under which Canvas got its points. */
  readonly column?: string;
}

export class ResultsFolder {
  readonly path: string;
  /** As they were before this grading. */
  readonly earlierRows: readonly StoredRow[];
  /** As the last finished grading left them. They differ from `earlierRows` after an interruption. */
  readonly finishedRows: readonly StoredRow[];
  readonly #formats;
  readonly #files;
  readonly #rowsFile;
  /** Exists only while a grading is unfinished. */
  readonly #finishedRowsFile;

  /** Writes nothing. Throws UsageError if the stored rows are damaged. */
  constructor(path: string, format: ReportFormatName) {
    this.path = path;
    this.#formats = [...new Set([reportFormats[format], reportFormats.html])];
    this.#files = new WrittenFiles(path);
    // No result can have this name, because no submission's name begins with a dot.
    this.#rowsFile = join(path, '.rows.json');
    this.#finishedRowsFile = join(path, '.finished-rows.json');
    this.earlierRows = rowsIn(this.#rowsFile) ?? [];
    this.finishedRows = rowsIn(this.#finishedRowsFile) ?? this.earlierRows;
  }

  /** Throws UsageError if results with these names would overwrite somebody's own files. */
  assertSafeToOverwrite(names: readonly string[]): void {
    const known = new Set(this.earlierRows.map(({ name }) => name));
    for (const name of names.filter((each) => !known.has(each))) {
      for (const file of this.#pagesOf(name)) assertReplaceable(file, 'result');
    }
    // In a folder that has had a grading, a gradebook that is not ours is kept instead.
    if (!existsSync(this.#rowsFile)) {
      for (const file of this.#gradebooks()) assertReplaceable(file, 'gradebook');
    }
  }

  hasResult(name: string): boolean {
    return this.#pagesOf(name).every(existsSync);
  }

  /** Comes before any other change, so that a grading that is interrupted and continued still knows which grades it has changed. */
  beginGrading(): void {
    mkdirSync(this.path, { recursive: true });
    writeAtomically(this.#finishedRowsFile, `${JSON.stringify(this.finishedRows)}\n`);
    if (!this.#files.hadList) this.#claimByRows();
  }

  /**
   * Releases up to 0.9.0 kept no list, but their rows say whose pages and runs they wrote.
   * The rows don't tell the format, and anybody's JSON, TAP, or XML can look like ours, so those are never claimed.
   */
  #claimByRows(): void {
    const written = this.#formats.filter(
      (each) => each === reportFormats.html || each === reportFormats.text,
    );
    for (const { name } of this.finishedRows) {
      const pages = this.#pagesOf(name, written).filter((file) => isOutputOfKind(file, 'result'));
      const chapterFolders = listFolderEntries(this.runsOf(name));
      const runs = chapterFolders
        .flatMap(listRegularFilesBelow)
        .filter((file) => isOutputOfKind(file, 'trace'));
      for (const file of [...pages, ...runs]) this.#files.claim(file, readFileSync(file));
    }
  }

  finishGrading(): void {
    rmSync(this.#finishedRowsFile, { force: true });
  }

  saveRows(rows: readonly StoredRow[]): void {
    writeAtomically(this.#rowsFile, `${JSON.stringify(rows)}\n`);
  }

  runsOf(name: string): string {
    return join(this.path, 'runs', name);
  }

  /** `newRuns` is the folder in which the report's failing runs were written, if it has any. */
  replaceResult(name: string, report: Report, newRuns: string): void {
    for (const { extension, write } of this.#formats) {
      this.#files.write(join(this.path, `${name}.${extension}`), write(report));
    }
    this.removeResult(name, this.#pagesOf(name));
    for (const run of listRegularFilesBelow(newRuns)) {
      this.#files.write(join(this.runsOf(name), relative(newRuns, run)), readFileSync(run));
    }
  }

  removeResult(name: string, except: readonly string[] = []): void {
    // Under its own name, an edited page would pass for the current one.
    for (const file of this.#pagesOf(name)) this.#files.keepIfEdited(file);
    for (const file of this.#pagesOf(name, Object.values(reportFormats))) {
      if (!except.includes(file)) this.#files.remove(file);
    }
    this.#files.remove(this.runsOf(name));
  }

  /** Moves the summary aside, and returns its new path. `sayKept` tells of an edited one instead. */
  keepSummary(): string | undefined {
    const summary = join(this.path, 'summary.csv');
    this.#files.keepIfEdited(summary);
    return existsSync(summary) ? moveAside(summary) : undefined;
  }

  /** Returns what to upload. */
  async replaceGradebooks(lines: readonly GradebookEntry[], column: string): Promise<string> {
    const { files, advice } = await preparePlatformExports(lines, this.path, column);
    files.set(join(this.path, 'summary.csv'), formatSummaryCsv(lines));
    // An old gradebook that equals the new one has nothing to lose.
    for (const [file, content] of files) this.#files.claim(file, content);
    // All old ones go first, so an interruption can't leave old points beside new feedback.
    for (const file of this.#gradebooks()) {
      this.#files.keepIfEdited(file);
      this.#files.remove(file);
    }
    for (const [file, content] of files) this.#files.write(file, content);
    return advice;
  }

  /** Tells of each edited file once. */
  takeKeptFilesNotice(): string {
    const lines = this.#files.takeKeptLines();
    return (
      lines &&
      `\nYou may have edited these files, so they were kept. No edit is carried over to the new ones:\n${lines}`
    );
  }

  #pagesOf(name: string, written = this.#formats): string[] {
    return written.map(({ extension }) => join(this.path, `${name}.${extension}`));
  }

  #gradebooks(): string[] {
    return [join(this.path, 'summary.csv'), ...listPlatformExportPaths(this.path)];
  }
}

function rowsIn(file: string): StoredRow[] | undefined {
  if (!existsSync(file)) return undefined;
  const rows = readLenientJson(file);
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
