// Carries out `grade --all`: grades a class, a few submissions at a time, and writes a report for
// each submission and a gradebook for the teacher.
//
// A "download" is a folder or zip file of submissions, as a course platform exports it. A "row" is
// the stored result of one submission. Read this file first, and then follow the phases:
// 1. downloads.ts opens the downloads.
// 2. regrading.ts plans what to grade. It asks latest-work.ts which work of each student counts.
// 3. results-folder.ts stores the results, and written-files.ts protects the teacher's edits.
// 4. summary.ts, platform-exports.ts, and grade-changes.ts write what the teacher gets.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { gradeAndCloseSubmission } from '../capstone.ts';
import { prepareReportForClass, listSubmissionReviewNotes } from './review-notes.ts';
import { chooseCanvasColumn } from './canvas-column.ts';
import { describeStudentAmbiguities } from './ambiguous-students.ts';
import { recordProgramWrites } from './program-writes.ts';
import type { Download } from './downloads.ts';
import type { GradingSettings } from './fingerprints.ts';
import { listGradeChanges, describeGradeChanges } from './grade-changes.ts';
import type { StudentUpload } from '../intake/class-download.ts';
import {
  byItemName,
  DoubtfulChoiceError,
  NoWorkError,
  SubmissionRefusedError,
  NotRunError,
} from '../intake/items.ts';
import type { HashedUpload } from './latest-work.ts';
import { openProgramInFolder } from '../submission/programs.ts';
import { assertSomeProgramStarts } from '../submission/sandbox-trial.ts';
import type { RegradingPlan } from './regrading.ts';
import { planRegrading } from './regrading.ts';
import type { ResultsFolder, StoredRow } from './results-folder.ts';
import type { Submission } from '../submission/submissions.ts';
import { emptySubmission, openSubmissionInFolder } from '../submission/submissions.ts';
import type { GradebookEntry, GradebookRow } from './summary.ts';
import {
  buildGraderFailureRow,
  buildGradebookRow,
  formatGradebookTable,
  buildUngradedRow,
} from './summary.ts';
import { computeThreadCount } from '../jobs/thread-count.ts';
import type { Workers } from '../jobs/workers.ts';

/** The outcome of a `grade` command. */
export interface GradingOutcome {
  /** The text for standard output. */
  readonly text: string;
  /** Whether every test passed. */
  readonly ok: boolean;
  /** Whether the grader itself failed on some submission. */
  readonly isIncomplete?: boolean;
}

export interface GradingBatch extends GradingSettings {
  readonly results: ResultsFolder;
  /** Whether the submissions join the class that `results` already has, instead of replacing it. */
  readonly isContinued: boolean;
  readonly workers: Workers;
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

/**
 * Of an error on another thread, only the message arrives. Node.js begins it with the code. A full
 * quota is EDQUOT, which Node.js knows only by its number on Linux.
 */
const isDiskFull = (error: unknown): error is Error =>
  error instanceof Error && /^(ENOSPC|EDQUOT|Unknown system error -122): /.test(error.message);

async function gradeIntoFolder(
  downloads: readonly Download[],
  batch: GradingBatch,
): Promise<GradingOutcome> {
  const { results, course, isContinued } = batch;

  // `results.earlierRows` are the rows as this grading found them. `results.finishedRows` are those
  // of the last grading that was not interrupted, and so the grades that the teacher has seen.
  const plan = await planRegrading(downloads, results, batch, isContinued);
  results.assertSafeToOverwrite(plan.toGrade.map(({ name }) => name));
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

  const rows = entries.map(([, row]) => row);
  const leftOut = [...new Set(downloads.flatMap((each) => each.leftOut)), ...plan.superseded];
  const classNotes = [...course.warnings, ...plan.reviewNotes];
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

/** Throws UsageError if the commands of `--exec` work for nobody in the sandbox. */
async function assertSomeUploadStarts(
  { kept, toGrade }: RegradingPlan,
  batch: GradingBatch,
): Promise<void> {
  // The same commands have passed this check before, so a late program that fails is at fault.
  if (kept.some(({ wasSandboxed }) => wasSandboxed)) return;

  const scratchFolder = mkdtempSync(join(tmpdir(), 'raft-start-'));
  // If an upload can't be opened, its row will say why.
  const openers = toGrade.map(
    (upload) => () => openUpload(upload, batch, scratchFolder).catch(() => undefined),
  );
  try {
    await assertSomeProgramStarts(openers);
  } finally {
    rmSync(scratchFolder, { recursive: true, force: true });
  }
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

  // A row is stored with everything that is known about its upload, except the files.
  const rowByName = new Map(kept.map((row) => [row.name, row]));
  const setRow = ({ folder: _folder, ...metadata }: HashedUpload, row: StoredRow) =>
    rowByName.set(row.name, { ...row, ...metadata });
  for (const upload of toGrade) {
    setRow(
      upload,
      buildUngradedRow(upload.name, seed, 'Grading of this submission has not finished.'),
    );
  }

  // A row is obsolete if its student was removed, or has new work under another name. It stays in
  // the saved list until its files are deleted. A replaced row loses its hash, so that it is not
  // taken for a valid result after an interruption.
  const obsoleteRows = results.earlierRows
    .filter(({ name }) => !rowByName.has(name))
    .map((row) => (removed.includes(row) ? row : { ...row, gradingHash: undefined }));
  const save = () => results.saveRows([...rowByName.values(), ...obsoleteRows]);
  save();

  // On some disks, `Ada.html` is `ada.html`. Such an obsolete result is deleted before the grading,
  // because deleting it afterward would delete the new result.
  const newNames = new Set(toGrade.map(({ name }) => name.toLowerCase()));
  const collidesWithNewRow = ({ name }: StoredRow) => newNames.has(name.toLowerCase());
  for (const row of obsoleteRows) {
    if (collidesWithNewRow(row)) results.removeResult(row.name);
  }

  await forEachWithProgress(toGrade, save, async (upload) => {
    const row = await gradeUpload(upload, batch, seed);
    setRow(upload, { ...row, gradingHash });
    // Outside the sandbox, `--exec` and `--build` run in the student's folder, and may write there.
    const runsInPlace = batch.commands && !batch.asked.sandboxesCommands;
    if (runsInPlace) await recordProgramWrites(upload, toGrade, results.path);
  });

  for (const row of obsoleteRows) {
    if (!collidesWithNewRow(row)) results.removeResult(row.name);
  }

  // Sort the rows as a download lists its files: by the original name of each row's first file.
  const asItemInDownload = ({ name, originals }: StoredRow) => ({ name: originals?.[0] ?? name });
  return [...rowByName.values()].sort((a, b) =>
    byItemName(asItemInDownload(a), asItemInDownload(b)),
  );
}

/**
 * Processes several items at a time. Meanwhile, it regularly calls `save`, and shows a line such as
 * `3 of 40 graded`. A terminal gets that line redrawn, and a log gets a new line each time.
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
  const drainQueue = async () => {
    for (const item of queue) {
      await processItem(item);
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

const missingWorkAdvice =
  'If the student submitted nothing else, enter 0 on your course platform. If they send you their work, save it in a new folder under the same name as this submission (the file extension can differ). Then run this command again, with the new folder added after the other downloads.';

/** Grades one submission, writes its report files, and returns its row. */
async function gradeUpload(
  upload: StudentUpload,
  batch: GradingBatch,
  seed: number,
): Promise<StoredRow> {
  const { asked, commands, course, results, skipTypes, workers } = batch;
  const { name } = upload;
  const scratchFolder = join(results.path, '.unpacked', name);
  // An interrupted grading may have left files there.
  rmSync(scratchFolder, { recursive: true, force: true });

  try {
    const submission = await openUpload(upload, batch, scratchFolder);
    // Failing simulation runs are saved for replay. Students see their path in the report, so it
    // starts at the course's folder, and not at the root of this computer.
    const runs = {
      finalFolder: relative('', results.runsFolderOf(name)),
      folder: join(scratchFolder, 'runs'),
    };
    const options = { course, seed, skipTypes, workers, runs };
    const rawReport = await gradeAndCloseSubmission(submission, asked, options);
    const report = await prepareReportForClass(rawReport, submission, upload);
    results.replaceResult(name, report, runs.folder);

    const notes = listSubmissionReviewNotes(submission, upload);
    const row = buildGradebookRow(name, seed, report, notes);
    // With `--exec`, the teacher's command decides what runs, so the grader has chosen no tool.
    const toolVersion = commands ? undefined : findToolVersion(submission);
    const wasSandboxed = [...submission.exercises.values()].some(({ sandboxing }) => sandboxing);
    return { ...row, ...(toolVersion && { toolVersion }), ...(wasSandboxed && { wasSandboxed }) };
  } catch (error) {
    // The other students would fail in the same way.
    if (isDiskFull(error)) throw error;

    results.removeResult(name);
    return { ...buildRowForError(name, seed, error), needsRetry: true };
  } finally {
    rmSync(scratchFolder, { recursive: true, force: true });
  }
}

/**
 * One unusable upload is no reason to stop grading the class. It becomes an empty submission, whose
 * row gets no points, and the reason as advice.
 */
function openUpload(
  { name, originals, folder }: StudentUpload,
  { asked, commands }: GradingSettings,
  scratchFolder: string,
): Promise<Submission> {
  const title = originals[0] ?? name;
  const opening = commands
    ? openProgramInFolder(title, folder, asked, commands, join(scratchFolder, 'program'))
    : openSubmissionInFolder(title, folder, asked);

  return opening.catch((error: unknown) => {
    if (error instanceof NoWorkError) {
      return emptySubmission(title, asked, `${error.message} ${missingWorkAdvice}`);
    }
    // A NotRunError is a refusal that is not the student's fault, so the row must await a retry.
    if (error instanceof SubmissionRefusedError && !(error instanceof NotRunError)) {
      return emptySubmission(title, asked, error.message);
    }
    throw error;
  });
}

/** Returns the version of Python or Go that runs the submission, if it is such a program. */
function findToolVersion({ exercises }: Submission): string | undefined {
  const program = [...exercises.values()][0]?.submitted;
  return program && 'command' in program ? program.version : undefined;
}

function buildRowForError(name: string, seed: number, error: unknown): GradebookRow {
  const reason = error instanceof Error ? error.message : String(error);
  if (error instanceof DoubtfulChoiceError && error.forTeacher !== undefined) {
    return buildUngradedRow(name, seed, `${reason} ${error.forTeacher}`);
  }
  if (error instanceof NotRunError) return buildUngradedRow(name, seed, reason);
  return buildGraderFailureRow(name, seed, reason);
}

/**
 * Pairs each row with its student, and adds notes on what only the teacher can decide: whose an
 * ambiguous name is, and which attempt counts. (Blackboard's download has all attempts.)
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
