// Finds out which of a student's uploads count, by grading them, newest first. For each chapter,
// the latest upload that passes any test counts. If none does, the latest begun work counts. The
// capstone is one piece of work. A chapter is "open" until some upload has passed a test of it.
//
// If an upload that might count can't be judged, the student gets no grade, because the points of
// older work could be too high or too low. combined-result.ts joins the results that count.

import { gradedChapters } from '../../../chapters/chapters.ts';
import { isPassed } from '../../../lib/grader/report/report.ts';
import { NotRunError } from '../intake/items.ts';
import type { GradingBatch } from './grade-upload.ts';
import { gradeUpload, isDiskFull } from './grade-upload.ts';
import type { StudentUploads } from './latest-work.ts';
import { recordProgramWrites } from './program-writes.ts';
import type { RegradingPlan } from './regrading.ts';
import { listFilesRead } from './summary.ts';
import type { UploadResult } from './upload-results.ts';
import type { KnownUpload } from './work-history.ts';

export interface JudgedUpload {
  readonly upload: KnownUpload;
  readonly result: UploadResult;
}

export interface CountingWork {
  /** The uploads that were looked at, newest first. */
  readonly judged: readonly JudgedUpload[];
  /** The upload that counts for each chapter. A chapter that was never begun has none. */
  readonly byChapter: ReadonlyMap<string, JudgedUpload>;
}

/** An upload that might count, and the error or the ungraded result that it gave. */
export type Doubt = JudgedUpload | { readonly upload: KnownUpload; readonly error: unknown };

/** Throws only if the disk is full. */
export async function findCountingWork(
  uploads: StudentUploads,
  plan: RegradingPlan,
  batch: GradingBatch,
): Promise<CountingWork | Doubt> {
  const { chapters, isCapstone } = batch.asked;
  // Only a stage of the capstone, or a set of `--features`, stands in for a chapter.
  const isOnePiece = isCapstone || chapters.some(({ standsIn }) => standsIn);
  const passesAnyTest = ({ report }: UploadResult, chapter: string) =>
    report.tests.some((test) => isPassed(test) && (isOnePiece || test.chapter === chapter));

  const judged: JudgedUpload[] = [];
  const byChapter = new Map<string, JudgedUpload>();
  let open = (chapters.length > 0 ? chapters : gradedChapters).map(({ name }) => name);
  for (const upload of uploads) {
    if (open.length === 0) break;

    let result: UploadResult | undefined;
    try {
      if (upload.isTied && uploads.length > 1) throw new NotRunError(tiedUploadProblem);
      result = await findResult(upload, open, plan, batch);
    } catch (error) {
      // The other students would fail in the same way.
      if (isDiskFull(error)) throw error;
      return { upload, error };
    }
    if (!result) continue;

    const current = { upload, result };
    // The upload has work, but also a file that can't be read.
    if (result.report.isUngraded && result.begun.length > 0) return current;
    judged.push(current);

    const begun = result.begun.filter((chapter) => open.includes(chapter));
    const passing = begun.filter((chapter) => passesAnyTest(result, chapter));
    for (const chapter of begun) {
      if (passing.includes(chapter) || !byChapter.has(chapter)) byChapter.set(chapter, current);
    }
    open = open.filter((chapter) => !passing.includes(chapter));
  }
  return { judged, byChapter };
}

const tiedUploadProblem =
  "Its download has another submission from the same student, and the grader can't tell which is the later one. Remove one of them, and grade again.";

const missingUploadProblem =
  'It is in none of the downloads that you passed, and has no stored result that is up to date. Run this command again with all the downloads, oldest first. To grade without that upload, leave out `--continue`.';

/**
 * Grades the upload if it is in the downloads, and otherwise takes its stored result. Returns
 * undefined if there is neither, but the upload did not count for an open chapter anyway.
 */
async function findResult(
  upload: KnownUpload,
  open: readonly string[],
  plan: RegradingPlan,
  batch: GradingBatch,
): Promise<UploadResult | undefined> {
  const { files, name, student, contentHash, countsFor = open } = upload;
  const { asked, commands, results } = batch;

  if (files) {
    const result = await gradeUpload({ ...files, name, student }, open, batch, plan);
    // Outside the sandbox, `--exec` and `--build` run in the student's folder, and may write there.
    const runsInPlace = commands && !asked.sandboxesCommands;
    if (runsInPlace) await recordProgramWrites(files, contentHash, results.path);

    results.uploadResults.save(contentHash, result);
    return result;
  }

  const stored = results.uploadResults.read(contentHash);
  if (stored && isUsable(stored, open, plan)) return stored;
  if (open.some((chapter) => countsFor.includes(chapter))) {
    throw new NotRunError(missingUploadProblem);
  }
  return undefined;
}

function isUsable(stored: UploadResult, open: readonly string[], plan: RegradingPlan): boolean {
  const { tests } = stored.report;
  const coversOpen = open.every((name) => tests.some(({ chapter }) => chapter === name));
  return coversOpen && plan.isUpToDate({ ...stored, filesRead: listFilesRead(tests) });
}
