// Carries out `grade --all`: grades a class, a few submissions at a time, and writes a report for
// each submission and a gradebook for the teacher.
//
// A "download" is a folder or zip file of submissions, as a course platform exports it. A "row" is
// the stored result of one submission. Read this file first, and then follow the phases:
// 1. downloads.ts opens the downloads.
// 2. regrading.ts plans what to grade. It gets each student's uploads from latest-work.ts.
// 3. counting-work.ts grades them until it knows which count, and combined-result.ts joins those.
// 4. results-folder.ts stores the results, and written-files.ts protects the teacher's edits.
// 5. summary.ts, platform-exports.ts, and grade-changes.ts write what the teacher gets.

import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { byItemName } from '../intake/items.ts';
import { computeThreadCount } from '../jobs/thread-count.ts';
import { assertSomeProgramStarts } from '../submission/sandbox-trial.ts';
import { describeStudentAmbiguities } from './ambiguous-students.ts';
import { chooseCanvasColumn } from './canvas-column.ts';
import { buildResultForDoubt, combineResults, identifyWork } from './combined-result.ts';
import { findCountingWork } from './counting-work.ts';
import type { Download } from './downloads.ts';
import { listGradeChanges, describeGradeChanges } from './grade-changes.ts';
import type { GradingBatch } from './grade-upload.ts';
import { isDiskFull, openUpload } from './grade-upload.ts';
import type { StudentUploads } from './latest-work.ts';
import { describeReplacedUploads } from './latest-work.ts';
import type { RegradingPlan } from './regrading.ts';
import { isRowOf, planRegrading } from './regrading.ts';
import type { StoredRow } from './results-folder.ts';
import { describeUnassignedChapters } from './review-notes.ts';
import type { GradebookEntry, GradebookRow } from './summary.ts';
import { formatGradebookTable, buildUngradedRow } from './summary.ts';
import { listUploadsOfRow } from './work-history.ts';

/** The outcome of a `grade` command. */
export interface GradingOutcome {
  /** The text for standard output. */
  readonly text: string;
  /** Whether every test passed. */
  readonly ok: boolean;
  /** Whether the grader itself failed on some submission. */
  readonly isIncomplete?: boolean;
}

const saveIntervalMs = 1000;
const progressIntervalMs = { terminal: 200, log: 10_000 };

export async function gradeAll(
  downloads: readonly Download[],
  batch: GradingBatch,
): Promise<GradingOutcome> {
  try {
    return await batch.results.whileLocked(() => gradeIntoFolder(downloads, batch));
  } catch (error) {
    if (!isDiskFull(error)) throw error;
    throw new UsageError(
      `The disk is full, so the grading stopped (${error.message}). Free some space, and then run this command again with \`--continue\`, which keeps the finished results.`,
    );
  }
}

async function gradeIntoFolder(
  downloads: readonly Download[],
  batch: GradingBatch,
): Promise<GradingOutcome> {
  const { results, course, isContinued } = batch;

  // `results.earlierRows` are the rows as this grading found them. `results.finishedRows` are those
  // of the last grading that was not interrupted, and so the grades that the teacher has seen.
  const plan = await planRegrading(downloads, results, batch, isContinued);
  results.assertSafeToOverwrite(plan.toGrade.flat().map(({ name }) => name));
  if (batch.asked.sandboxesCommands) await assertSomeUploadStarts(plan, batch);

  await results.beginGrading();
  const storedRows = await updateResults(plan, batch);
  const column = chooseCanvasColumn(results.finishedRows, storedRows);
  results.saveRows(storedRows.map((row) => ({ ...row, column })));

  const changes = listGradeChanges(results.finishedRows, storedRows);
  const hasGradeChanged = changes.some(({ isOtherGrade }) => isOtherGrade);
  const previousSummary = hasGradeChanged ? results.moveSummaryAside() : undefined;
  const entries = buildGradebookEntries(storedRows);
  const uploadAdvice = await results.replaceGradebooks(entries, column);
  results.finishGrading();
  const uploads = storedRows.flatMap(listUploadsOfRow);
  results.uploadResults.keepOnly(uploads.map(({ contentHash }) => contentHash));

  const rows = entries.map(([, row]) => row);
  const replaced = plan.students.map((each) =>
    describeReplacedUploads(withOutcomes(each, storedRows), downloads),
  );
  const leftOut = [
    ...new Set(downloads.flatMap((each) => each.leftOut)),
    ...replaced.flatMap(({ superseded }) => superseded),
  ];
  const classNotes = [
    ...describeUnassignedChapters(batch.asked, rows),
    ...course.warnings,
    ...plan.reviewNotes,
    ...replaced.flatMap(({ warnings }) => warnings),
  ];
  const sections = [
    formatGradebookTable(rows, leftOut, classNotes),
    isContinued || results.earlierRows.length > 0 ? formatCounts(plan) : '',
    results.finishedRows.length > 0 ? describeGradeChanges(changes) : '',
    previousSummary ? `The previous summary was renamed to ${previousSummary}.\n` : '',
    plan.removed.length > 0
      ? 'To restore the students who were removed, run this command again with their downloads included. List the downloads oldest first.\n'
      : '',
    results.takeKeptFilesNotice(),
    uploadAdvice,
  ];
  return {
    text: sections.join(''),
    ok: rows.every(hasPassedAllTests),
    isIncomplete: rows.some(({ hasGraderFailed }) => hasGraderFailed),
  };
}

/** Adds to a student's uploads what they count for, now that all are graded. */
function withOutcomes(uploads: StudentUploads, rows: readonly StoredRow[]) {
  const row = rows.find((each) => isRowOf(uploads, each));
  if (!row || row.points === null) return [];

  const judged = listUploadsOfRow(row);
  return uploads.map((upload, position) => ({ ...upload, countsFor: judged[position]?.countsFor }));
}

/** Throws UsageError if the commands of `--exec` work for nobody in the sandbox. */
async function assertSomeUploadStarts(plan: RegradingPlan, batch: GradingBatch): Promise<void> {
  // The same commands have passed this check before, so a late program that fails is at fault.
  const earlierRows = batch.isContinued ? batch.results.earlierRows : [];
  if (earlierRows.some((row) => row.wasSandboxed && plan.isUpToDate(row))) return;

  using scratchFolder = mkdtempDisposableSync(join(tmpdir(), 'raft-start-'));
  const uploads = plan.toGrade.flat().flatMap(({ files }) => files ?? []);
  const openers = uploads.map((upload) => async () => {
    try {
      return (await openUpload(upload, batch, scratchFolder.path)).submission;
    } catch (error) {
      if (isDiskFull(error)) throw error;
      // If an upload can't be opened, its row will say why.
      return undefined;
    }
  });
  await assertSomeProgramStarts(openers);
}

/** An ungraded row has null for both counts, and must not pass. */
const hasPassedAllTests = ({ passed, tests }: GradebookRow) => Boolean(tests) && passed === tests;

const formatCounts = ({ kept, toGrade, removed }: RegradingPlan): string =>
  `\nResults: ${kept.length} kept, ${toGrade.length} graded, ${removed.length} removed.\n`;

/**
 * Carries out the plan, and returns the class's rows. The process can be killed at any point,
 * because the saved rows say what is left to do: a row without a `gradingHash` is out of date.
 */
async function updateResults(plan: RegradingPlan, batch: GradingBatch): Promise<StoredRow[]> {
  const { seed, gradingHash, kept, toGrade, removed } = plan;
  const { results } = batch;

  // Until a student is graded, their row is named after their newest upload.
  const rowByName = new Map(kept.map((row) => [row.name, row]));
  for (const uploads of toGrade) {
    const work = identifyWork(uploads, [uploads[0]]);
    const row = buildUngradedRow(work.name, seed, 'Grading of this submission has not finished.');
    rowByName.set(work.name, { ...row, ...work });
  }

  // A row is obsolete if its student was removed, or has a new row under another name. It stays in
  // the saved list until its files are deleted. A replaced row loses its hash and its uploads, so
  // that it is not taken for a valid result after an interruption.
  const listObsoleteRows = () =>
    results.earlierRows
      .filter(({ name }) => !rowByName.has(name))
      .map((row) =>
        removed.includes(row) ? row : { ...row, gradingHash: undefined, uploads: undefined },
      );
  const save = () => results.saveRows([...rowByName.values(), ...listObsoleteRows()]);
  save();

  await forEachWithProgress(toGrade, save, async (uploads) => {
    const work = await findCountingWork(uploads, plan, batch);
    const {
      row,
      report,
      runs = {},
    } = 'byChapter' in work
      ? combineResults(uploads, work, seed, results)
      : buildResultForDoubt(uploads, work, seed);

    // A file may only be written under a name that a saved row has, so that it is never orphaned.
    if (row.name !== uploads[0].name) {
      rowByName.delete(uploads[0].name);
      rowByName.set(row.name, row);
      save();
    }

    // On some disks, `Ada.html` is `ada.html`. Such an obsolete result is deleted now, because
    // deleting it afterward would delete the new result.
    for (const old of listObsoleteRows()) {
      if (hasSameFiles(old, row)) results.removeResult(old.name);
    }

    if (report) results.replaceResult(row.name, report, runs);
    else results.removeResult(row.name);
    rowByName.set(row.name, { ...row, gradingHash });
  });

  const rows = [...rowByName.values()];
  for (const old of listObsoleteRows()) {
    if (!rows.some((row) => hasSameFiles(old, row))) results.removeResult(old.name);
  }

  // Sort the rows as a download lists its files: by the original name of each row's first file.
  const asItemInDownload = ({ name, originals }: StoredRow) => ({ name: originals?.[0] ?? name });
  return rows.sort((a, b) => byItemName(asItemInDownload(a), asItemInDownload(b)));
}

const hasSameFiles = (row: StoredRow, other: StoredRow) =>
  row.name.toLowerCase() === other.name.toLowerCase();

/**
 * Processes several items at a time. Meanwhile, it regularly calls `save`, and shows a line such as
 * `3 of 40 graded`. A terminal gets that line redrawn, and a log gets a new line each time. After
 * an error, it begins no further item.
 */
async function forEachWithProgress<Item>(
  items: readonly Item[],
  save: () => void,
  processItem: (item: Item) => Promise<void>,
): Promise<void> {
  const { isTTY } = process.stderr;
  let doneCount = 0;
  const formatProgress = () => `${doneCount} of ${items.length} graded`;
  const showProgress = () =>
    process.stderr.write(isTTY ? `\r${formatProgress()}` : `${formatProgress()}\n`);
  const trySave = () => {
    try {
      save();
    } catch {
      // An error in a timer would crash the process. If it lasts, the final `save` throws it.
    }
  };
  const timers = [
    setInterval(trySave, saveIntervalMs),
    setInterval(showProgress, isTTY ? progressIntervalMs.terminal : progressIntervalMs.log),
  ];

  // The loops share one iterator, so each item goes to exactly one of them.
  const queue = items.values();
  let hasFailed = false;
  const drainQueue = async () => {
    for (const item of queue) {
      if (hasFailed) return;
      await processItem(item).catch((error: unknown) => {
        hasFailed = true;
        throw error;
      });
      doneCount++;
    }
  };
  // This keeps every thread busy. All submissions at once would not fit into memory.
  const concurrency = 2 * computeThreadCount();
  const outcomes = await Promise.allSettled(Array.from({ length: concurrency }, drainQueue));

  timers.forEach(clearInterval);
  save();
  for (const outcome of outcomes) {
    if (outcome.status === 'rejected') throw outcome.reason;
  }
  if (isTTY && doneCount > 0) process.stderr.write(`\r${formatProgress()}\n`);
}

/**
 * Pairs each row with its student, and adds notes on what only the teacher can decide: whose an
 * ambiguous name is, and which of several tied submissions counts.
 */
function buildGradebookEntries(rows: readonly StoredRow[]): GradebookEntry[] {
  const attemptsById = new Map<string | undefined, number>();
  for (const { student } of rows) {
    if (student?.id) attemptsById.set(student.id, (attemptsById.get(student.id) ?? 0) + 1);
  }

  return rows.map(({ originals = [], student, ...row }) => {
    const notes = [
      ...(row.notes ?? []),
      ...describeStudentAmbiguities({ name: row.name, student }, rows),
    ];

    const attempts = attemptsById.get(student?.id) ?? 1;
    if (attempts > 1) {
      notes.push(
        `This student has ${attempts} submissions. Decide which one counts, and enter its points on your course platform.`,
      );
    }

    const possibleIds = student?.possibleIds?.join(' or ');
    if (possibleIds) {
      notes.push(
        `The file name is ambiguous: the student's Canvas ID could be ${possibleIds}. Look up who submitted the file, and enter the points in Canvas by hand.`,
      );
    }

    return [
      { originals, student },
      { ...row, notes },
    ];
  });
}
