// Manages the folder with a class's results. For each submission, it holds report files and the
// failing simulation runs. For the class, it holds the gradebooks (summary.csv and the uploads for
// Canvas or Moodle), and the "rows": one stored result for each submission, from which a later
// grading can continue. Reports and gradebooks are written through WrittenFiles, which moves a file
// aside if the teacher has edited it, and recognizes the grader's files by "claiming" them.

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Unlock } from '../../../lib/files/lock.ts';
import { tryLock } from '../../../lib/files/lock.ts';
import { makeFolder } from '../../../lib/files/make-folder.ts';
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
import type { UploadResult } from './upload-results.ts';
import { UploadResults } from './upload-results.ts';
import {
  listFolderEntries,
  listRegularFilesBelow,
  moveAside,
  WrittenFiles,
} from './written-files.ts';

/** What a row remembers of one upload of its student. */
export interface StoredUpload extends Pick<
  StudentUpload,
  'name' | 'originals' | 'owner' | 'student'
> {
  readonly contentHash: string;
  /** The absolute path of its download, which is a folder or zip file of submissions. */
  readonly download?: string;
  /** A number from the course platform that is higher for a later upload. */
  readonly sequence?: number | undefined;
  /** Set if its download has other work of the student, and neither is known to be later. */
  readonly isTied?: true;
  /** The chapters for which it counts. Undefined until the student's uploads are all judged. */
  readonly countsFor?: readonly string[] | undefined;
}

/**
 * A row of the gradebook, with its student and with what the result depends on. Earlier releases
 * stored fewer fields, so their rows count as out of date.
 */
export interface StoredRow
  extends GradebookRow, Partial<Pick<StudentUpload, 'originals' | 'owner' | 'student'>> {
  /**
   * A hash of the grading's settings. It is missing until the report files are written, so a row
   * never vouches for the files of another grading.
   */
  readonly gradingHash?: string | undefined;
  /** Identifies the files of the uploads that count. */
  readonly contentHash?: string;
  /** All uploads of the student, newest first. */
  readonly uploads?: readonly StoredUpload[] | undefined;
  /** Releases up to 0.15.0 stored this instead of `uploads`: the earlier work, oldest first. */
  readonly replaced?: readonly Pick<StoredUpload, 'originals' | 'contentHash'>[];
  /**
   * Release 0.8.0 stored this instead of `replaced`. It maps the path of each download to the hash
   * of the student's work there.
   */
  readonly seenIn?: Readonly<Record<string, string>>;
  /** The version of Python or Go that the grader chose for the program, as in `Go 1.22.3`. */
  readonly toolVersion?: string;
  /** Set if the program ran inside bubblewrap. */
  readonly wasSandboxed?: true;
  /** Set if there is no result through no fault of the student, so that a retry may succeed. */
  readonly needsRetry?: true;
  /** The title of the points column in the file for Canvas. */
  readonly column?: string;
}

export class ResultsFolder {
  readonly path: string;
  /** The rows as they were before this grading. */
  readonly earlierRows: readonly StoredRow[];
  /**
   * The rows as the last finished grading left them. They differ from `earlierRows` after an
   * interruption.
   */
  readonly finishedRows: readonly StoredRow[];
  readonly uploadResults: UploadResults;
  readonly #formats;
  readonly #files;
  readonly #rowsFile;
  /** Holds `finishedRows`, and exists only while a grading is unfinished. */
  readonly #finishedRowsFile;
  #unlock: Unlock | undefined;

  /** Writes nothing. Throws UsageError if the stored rows are damaged. */
  constructor(path: string, format: ReportFormatName) {
    this.path = path;
    this.#formats = [...new Set([reportFormats[format], reportFormats.html])];
    this.#files = new WrittenFiles(path);
    this.uploadResults = new UploadResults(path);

    // No result can have this name, because no submission's name begins with a dot.
    this.#rowsFile = join(path, '.rows.json');
    this.#finishedRowsFile = join(path, '.finished-rows.json');
    this.earlierRows = readRows(this.#rowsFile) ?? [];
    this.finishedRows = readRows(this.#finishedRowsFile) ?? this.earlierRows;
  }

  /**
   * Calls `grade`, and keeps other gradings out of the folder meanwhile. Throws UsageError if one
   * is there already. A new folder is locked only once `beginGrading` has created it.
   */
  async whileLocked<Result>(grade: () => Promise<Result>): Promise<Result> {
    try {
      if (existsSync(this.path)) await this.#lock();
      return await grade();
    } finally {
      this.#unlock?.();
      this.#unlock = undefined;
    }
  }

  async #lock(): Promise<void> {
    this.#unlock ??= await tryLock(this.path);

    // The rows were read without the lock, so another grading may have come and gone since.
    const areRowsCurrent = isDeepStrictEqual(readRows(this.#rowsFile) ?? [], this.earlierRows);
    if (this.#unlock && areRowsCurrent) return;
    throw new UsageError(
      `Another grading is using the folder ${this.path}, so nothing was graded. Run this command again when that grading has finished, or use \`--out\` to choose a different results folder.`,
    );
  }

  /** Throws UsageError if results with these names would overwrite unrelated files. */
  assertSafeToOverwrite(names: readonly string[]): void {
    const known = new Set(this.earlierRows.map(({ name }) => name));
    for (const name of names.filter((each) => !known.has(each))) {
      for (const file of this.#reportFilesOf(name)) assertReplaceable(file, 'result');
    }

    // If the folder has had a grading, an unknown gradebook is no error. It will be moved aside.
    if (!existsSync(this.#rowsFile)) {
      for (const file of this.#gradebookFiles()) assertReplaceable(file, 'gradebook');
    }
  }

  hasResult(name: string): boolean {
    return this.#reportFilesOf(name).every(existsSync);
  }

  /**
   * Must be called before any other change. It saves the last finished rows, so that a grading that
   * is interrupted and continued still knows which grades it has changed.
   */
  async beginGrading(): Promise<void> {
    makeFolder(this.path);
    await this.#lock();

    writeAtomically(this.#finishedRowsFile, `${JSON.stringify(this.finishedRows)}\n`);
    if (!this.#files.hadList) this.#claimFilesOfOldRelease();
  }

  /**
   * Releases up to 0.9.0 kept no list of written files, but their rows say whose reports and runs
   * they wrote. The rows don't record the format, and unrelated JSON, TAP, or XML can look like a
   * report, so reports in those formats are never claimed.
   */
  #claimFilesOfOldRelease(): void {
    const recognizableFormats = this.#formats.filter(
      (format) => format === reportFormats.html || format === reportFormats.text,
    );
    for (const { name } of this.finishedRows) {
      const reports = this.#reportFilesOf(name, recognizableFormats).filter((file) =>
        isOutputOfKind(file, 'result'),
      );
      const chapterFolders = listFolderEntries(this.runsFolderOf(name));
      const runs = chapterFolders
        .flatMap(listRegularFilesBelow)
        .filter((file) => isOutputOfKind(file, 'trace'));
      for (const file of [...reports, ...runs]) this.#files.claim(file, readFileSync(file));
    }
  }

  finishGrading(): void {
    rmSync(this.#finishedRowsFile, { force: true });
  }

  saveRows(rows: readonly StoredRow[]): void {
    writeAtomically(this.#rowsFile, `${JSON.stringify(rows)}\n`);
  }

  runsFolderOf(name: string): string {
    return join(this.path, 'runs', name);
  }

  replaceResult(name: string, report: Report, runs: UploadResult['runs']): void {
    for (const { extension, write } of this.#formats) {
      this.#files.write(join(this.path, `${name}.${extension}`), write(report));
    }

    // This deletes the old runs, and any old reports in other formats.
    this.removeResult(name, this.#reportFilesOf(name));
    for (const [path, text] of Object.entries(runs)) {
      this.#files.write(join(this.runsFolderOf(name), path), text);
    }
  }

  removeResult(name: string, filesToKeep: readonly string[] = []): void {
    // `remove` spares any edited file. An edited report in a format that this grading writes is
    // also moved aside (`keepIfEdited`), because it would pass for the current report.
    for (const file of this.#reportFilesOf(name)) this.#files.keepIfEdited(file);
    for (const file of this.#reportFilesOf(name, Object.values(reportFormats))) {
      if (!filesToKeep.includes(file)) this.#files.remove(file);
    }
    this.#files.remove(this.runsFolderOf(name));
  }

  /**
   * Moves summary.csv aside, and returns its new path. Returns undefined if there is no summary, or
   * if it was edited, because `takeKeptFilesNotice` reports an edited file.
   */
  moveSummaryAside(): string | undefined {
    const summary = join(this.path, 'summary.csv');
    this.#files.keepIfEdited(summary);
    return existsSync(summary) ? moveAside(summary) : undefined;
  }

  /** Writes the gradebooks, and returns advice on what to upload. `column` is for Canvas. */
  async replaceGradebooks(entries: readonly GradebookEntry[], column: string): Promise<string> {
    const { files, advice } = await preparePlatformExports(entries, this.path, column);
    files.set(join(this.path, 'summary.csv'), formatSummaryCsv(entries));

    // Claiming the new content first marks an old file with that very content as unedited. So the
    // next loop deletes that file, instead of moving it aside.
    for (const [file, content] of files) this.#files.claim(file, content);

    // All old gradebooks go first, so an interruption can't leave old points beside new feedback.
    for (const file of this.#gradebookFiles()) {
      this.#files.keepIfEdited(file);
      this.#files.remove(file);
    }
    for (const [file, content] of files) this.#files.write(file, content);
    return advice;
  }

  /** Lists the edited files that were moved aside. Each file is reported only once. */
  takeKeptFilesNotice(): string {
    const lines = this.#files.takeKeptLines();
    if (lines === '') return '';
    return `\nThe following files might contain your edits, so they were kept under new names. No edits were copied to the new results:\n${lines}`;
  }

  #reportFilesOf(name: string, formats = this.#formats): string[] {
    return formats.map(({ extension }) => join(this.path, `${name}.${extension}`));
  }

  #gradebookFiles(): string[] {
    return [join(this.path, 'summary.csv'), ...listPlatformExportPaths(this.path)];
  }
}

function readRows(file: string): StoredRow[] | undefined {
  if (!existsSync(file)) return undefined;
  const rows = readLenientJson(file);
  if (Array.isArray(rows) && rows.every(isRow)) return rows;
  throw new UsageError(
    `The file ${file} is corrupted, so the earlier results cannot be read. Grade the class again, and use \`--out\` to choose a new results folder.`,
  );
}

function isRow(value: unknown): value is StoredRow {
  if (!isRecord(value) || !isSafeName(value.name)) return false;

  const { replaced = [], uploads = [] } = value;
  if (!Array.isArray(replaced) || !replaced.every(isWork)) return false;
  return Array.isArray(uploads) && uploads.every(isUpload);
}

/**
 * Files are written and deleted by these names, so one such as `a/b`, `..`, or the empty string
 * must not lead to another folder.
 */
const isSafeName = (name: unknown) => typeof name === 'string' && !/[\\/]|^\.*$/.test(name);

const isWork = (value: unknown): value is Record<string, unknown> =>
  isRecord(value) && Array.isArray(value.originals);

const isUpload = (value: unknown) =>
  isWork(value) && isSafeName(value.name) && typeof value.contentHash === 'string';
