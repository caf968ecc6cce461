// Stores the result of each graded upload in a hidden folder among a class's results. If a teacher
// later passes only a student's next upload to `--continue`, a chapter that this upload lacks can
// keep its result, with its feedback and its failing runs.

import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Report } from '../../../lib/grader/report/report.ts';
import { writeAtomically } from '../../../lib/trace/files.ts';
import { listFolderEntries } from './written-files.ts';

/** The result of one upload, for all chapters, or for those that no later upload has settled. */
export interface UploadResult {
  readonly report: Report;
  /** The chapters for which the upload has a program other than the untouched exercise. */
  readonly begun: readonly string[];
  /** Why the upload has nothing to grade. Unlike the report's error, it has no advice. */
  readonly refusal?: string | undefined;
  /** What the teacher should look at. */
  readonly notes: readonly string[];
  /** The text of each failing run, by its path below `runsFolder`. */
  readonly runs: Readonly<Record<string, string>>;
  /** Where the commands in the report expect the runs. */
  readonly runsFolder: string;
  readonly gradingHash: string;
  readonly toolVersion?: string | undefined;
  readonly wasSandboxed: boolean;
}

/** JSON has no maps. */
type StoredResult = UploadResult & { readonly files: [chapter: string, file: string][] };

export class UploadResults {
  readonly #folder;

  /** Writes nothing. */
  constructor(resultsPath: string) {
    this.#folder = join(resultsPath, '.uploads');
  }

  save(contentHash: string, result: UploadResult): void {
    const stored: StoredResult = { ...result, files: [...(result.report.files ?? [])] };
    mkdirSync(this.#folder, { recursive: true });
    writeAtomically(this.#fileOf(contentHash), gzipSync(JSON.stringify(stored), { level: 1 }));
  }

  /** Returns undefined if the result is missing or damaged. */
  read(contentHash: string): UploadResult | undefined {
    try {
      const text = gunzipSync(readFileSync(this.#fileOf(contentHash))).toString();
      const { files, ...result } = JSON.parse(text) as StoredResult;
      return { ...result, report: { ...result.report, files: new Map(files) } };
    } catch {
      return undefined;
    }
  }

  keepOnly(contentHashes: readonly string[]): void {
    const wanted = new Set(contentHashes.map((hash) => this.#fileOf(hash)));
    for (const file of listFolderEntries(this.#folder)) {
      if (!wanted.has(file)) rmSync(file, { force: true });
    }
  }

  #fileOf(contentHash: string): string {
    return join(this.#folder, `${basename(contentHash)}.json.gz`);
  }
}
