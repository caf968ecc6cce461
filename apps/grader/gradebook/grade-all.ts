// Grades a class, a few submissions at a time, and writes a result for each and the gradebook.

import { rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { listEditedRuleFiles } from '../../../lib/edited-rules.ts';
import { gradeAndCloseSubmission } from '../capstone.ts';
import { NotRunError } from '../submission/process-limits.ts';
import { prepareReportForClass, listSubmissionReviewNotes } from './review-notes.ts';
import { chooseCanvasColumn } from './canvas-column.ts';
import { describeStudentAmbiguities } from './ambiguous-students.ts';
import { recordProgramWrites } from './program-writes.ts';
import type { Download } from './downloads.ts';
import type { GradingSettings } from './fingerprints.ts';
import { listGradeChanges, describeGradeChanges } from './grade-changes.ts';
import type { StudentUpload } from '../intake/class-download.ts';
import { byItemName, NoWorkError, SubmissionRefusedError } from '../intake/items.ts';
import type { HashedUpload } from './latest-work.ts';
import { openProgramInFolder } from '../submission/programs.ts';
import type { RegradingPlan } from './regrading.ts';
import { planRegrading } from './regrading.ts';
import type { ResultsFolder, StoredRow } from './results-folder.ts';
import { gradeSetAside, formatBetterWorkReminder, describeSetAsideWork } from './set-aside.ts';
import { emptySubmission, openSubmissionInFolder } from '../submission/submissions.ts';
import type { GradebookEntry } from './summary.ts';
import {
  buildGraderFailureRow,
  buildGradebookRow,
  formatGradebookTable,
  buildUngradedRow,
} from './summary.ts';
import { computeThreadCount } from '../jobs/thread-count.ts';
import type { Workers } from '../jobs/workers.ts';

/** What a command line leads to. */
export interface GradingOutcome {
  /** For standard output. */
  readonly text: string;
  /** Whether every test passed. */
  readonly ok: boolean;
  /** Whether the grader has failed for somebody. */
  readonly isIncomplete?: boolean;
}

export interface GradingBatch extends GradingSettings {
  readonly results: ResultsFolder;
  /** Whether the submissions join the class that `results` already has, instead of replacing it. */
  readonly isContinued: boolean;
  readonly workers: Workers;
}

/** How often the rows are saved, and how often a log gets a line of progress. */
const everyMs = { save: 1000, log: 10_000 };

export async function gradeAll(
  downloads: readonly Download[],
  batch: GradingBatch,
): Promise<GradingOutcome> {
  const { results, course, isContinued } = batch;
  const plan = await planRegrading(downloads, results, batch, isContinued);
  results.assertSafeToOverwrite(plan.toGrade.map(({ name }) => name));
  results.beginGrading();
  const stored = await withSetAside(await updateResults(plan, batch), downloads, plan, batch);
  const column = chooseCanvasColumn(results.finishedRows, stored);
  results.saveRows(stored.map((row) => ({ ...row, column })));
  const changes = listGradeChanges(results.finishedRows, stored);
  const previous = changes.some(({ isOtherGrade }) => isOtherGrade) && results.keepSummary();
  const lines = withWhoseItIs(stored);
  const toUpload = await results.replaceGradebooks(lines, column);
  results.finishGrading();
  const rows = lines.map(([, row]) => row);
  const leftOut = [...new Set(downloads.flatMap((each) => each.leftOut)), ...plan.superseded];
  const text = [
    formatGradebookTable(rows, leftOut, [
      ...describeSetAsideWork(stored),
      ...course.warnings,
      ...plan.reviewNotes,
    ]),
    isContinued || results.earlierRows.length > 0 ? sayCounts(plan) : '',
    results.finishedRows.length > 0 ? describeGradeChanges(changes) : '',
    previous ? `The previous summary is now ${previous}.\n` : '',
    plan.removed.length > 0
      ? 'To get back those who were removed, name their downloads, too, oldest first.\n'
      : '',
    results.takeKeptFilesNotice(),
    toUpload,
    formatBetterWorkReminder(stored),
  ];
  return {
    text: text.join(''),
    ok: rows.every(({ passed, tests }) => passed === tests && Boolean(tests)),
    isIncomplete: rows.some(({ hasGraderFailed }) => hasGraderFailed),
  };
}

const sayCounts = ({ kept, toGrade, removed }: RegradingPlan): string =>
  `\nResults: ${kept.length} kept, ${toGrade.length} graded, ${removed.length} removed.\n`;

/** Carries out the plan, and returns the class's rows. It can be killed at any point: the saved rows say what is still to do. */
async function updateResults(plan: RegradingPlan, batch: GradingBatch): Promise<StoredRow[]> {
  const { seed, gradingHash, kept, toGrade, removed } = plan;
  const { results } = batch;
  const rows = new Map(kept.map((row) => [row.name, row]));
  const setRow = ({ folder: _folder, ...about }: HashedUpload, row: StoredRow) =>
    rows.set(row.name, { ...row, ...about });
  for (const each of toGrade) {
    setRow(each, buildUngradedRow(each.name, seed, 'The grading is not finished.'));
  }
  // These stay until the end. Those that aren't removed have a replacement under another name, which outdates them.
  const obsolete = results.earlierRows
    .filter(({ name }) => !rows.has(name))
    .map((row) => (removed.includes(row) ? row : { ...row, gradingHash: undefined }));
  const save = () => results.saveRows([...rows.values(), ...obsolete]);
  save();
  // On some disks, `Ada.html` is `ada.html`, so removing the old one later would remove the new one.
  const newNames = new Set(toGrade.map(({ name }) => name.toLowerCase()));
  const sharesFiles = ({ name }: StoredRow) => newNames.has(name.toLowerCase());
  for (const row of obsolete) if (sharesFiles(row)) results.removeResult(row.name);
  await withProgress(toGrade, 'graded', save, async (each) => {
    setRow(each, { ...(await rowFor(each, batch, seed)), gradingHash });
    if (batch.commands) await recordProgramWrites(each, toGrade, results.path);
  });
  for (const row of obsolete) if (!sharesFiles(row)) results.removeResult(row.name);
  const inDownload = ({ name, originals }: StoredRow) => ({ name: originals?.[0] ?? name });
  return [...rows.values()].sort((a, b) => byItemName(inDownload(a), inDownload(b)));
}

async function withSetAside(
  graded: readonly StoredRow[],
  downloads: readonly Download[],
  { latest }: RegradingPlan,
  batch: GradingBatch,
): Promise<StoredRow[]> {
  const { results, isContinued } = batch;
  const comparison = {
    ...batch,
    downloads,
    latest,
    earlier: isContinued ? results.earlierRows : [],
  };
  const rows = [...graded];
  const lacking = rows.filter(
    ({ points, maxPoints, needsRetry }) => !needsRetry && (points === null || points !== maxPoints),
  );
  const save = () => results.saveRows(rows);
  await withProgress(lacking, 'checked for other work', save, async (row) => {
    const setAside = await gradeSetAside(row, comparison);
    rows[graded.indexOf(row)] = { ...row, setAside: setAside.length > 0 ? setAside : undefined };
  });
  return rows;
}

async function withProgress<Work>(
  submissions: readonly Work[],
  verb: string,
  save: () => void,
  grade: (each: Work) => Promise<void>,
): Promise<void> {
  const { isTTY } = process.stderr;
  let done = 0;
  const show = (end = isTTY ? '' : '\n') =>
    process.stderr.write(`${isTTY ? '\r' : ''}${done} of ${submissions.length} ${verb}${end}`);
  const timers = [setInterval(save, everyMs.save), setInterval(show, isTTY ? 200 : everyMs.log)];
  const waiting = submissions.values();
  const work = async () => {
    for (const each of waiting) await grade(each).then(() => done++);
  };
  // Enough to keep every thread busy. All of them at once would not fit into memory.
  const outcomes = await Promise.allSettled(Array.from({ length: 2 * computeThreadCount() }, work));
  timers.forEach(clearInterval);
  save();
  for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  if (isTTY && done > 0) show('\n');
}

const withoutWork =
  'If that is all, enter 0 on your platform. If you get the work, save it in a new folder, under the same name but for the ending, and name that folder as the last download.';

async function rowFor(
  handedIn: StudentUpload,
  batch: GradingBatch,
  seed: number,
): Promise<StoredRow> {
  const { asked, commands, course, results, skipTypes, workers } = batch;
  const { name, originals, folder } = handedIn;
  const [title = name] = originals;
  const scratch = join(results.path, '.unpacked', name);
  // An interrupted grading may have left runs there.
  rmSync(scratch, { recursive: true, force: true });
  try {
    const finding = commands
      ? openProgramInFolder(title, folder, asked, commands, join(scratch, 'program'))
      : openSubmissionInFolder(title, folder, asked);
    const submission = await finding.catch((error: unknown) => {
      // One empty folder is no reason to grade nobody. Its row gets no points, and the message as advice.
      if (error instanceof NoWorkError) {
        return emptySubmission(title, asked, `${error.message} ${withoutWork}`);
      }
      if (error instanceof SubmissionRefusedError && !(error instanceof NotRunError)) {
        return emptySubmission(title, asked, error.message);
      }
      throw error;
    });
    // Students get these results, so the path starts at the course's folder, and not at the root of this computer.
    const runs = { finalFolder: relative('', results.runsOf(name)), folder: join(scratch, 'runs') };
    const report = await gradeAndCloseSubmission(submission, asked, {
      course,
      seed,
      skipTypes,
      workers,
      runs,
    });
    const result = await prepareReportForClass(report, submission, handedIn);
    results.replaceResult(name, result, runs.folder);
    const program = [...submission.exercises.values()][0]?.submitted;
    const toolVersion = !commands && program && 'command' in program && program.version;
    return {
      ...buildGradebookRow(
        name,
        seed,
        result,
        listSubmissionReviewNotes(submission, handedIn, result),
      ),
      ...(toolVersion && { toolVersion }),
    };
  } catch (error) {
    results.removeResult(name);
    const why = error instanceof Error ? error.message : String(error);
    if (error instanceof NotRunError) {
      return { ...buildUngradedRow(name, seed, why), needsRetry: true };
    }

    const [edited] = listEditedRuleFiles();
    const suspicion = edited === undefined ? '' : `Your edit of ${edited} may be the cause. `;
    return { ...buildGraderFailureRow(name, seed, suspicion + why), needsRetry: true };
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Only the instructor knows whose an ambiguous name is, and which attempt counts. Blackboard's download has them all. */
function withWhoseItIs(rows: readonly StoredRow[]): GradebookEntry[] {
  const attempts = new Map<string | undefined, number>();
  for (const { student } of rows) {
    if (student?.id) attempts.set(student.id, (attempts.get(student.id) ?? 0) + 1);
  }
  return rows.map(({ originals = [], student, ...row }) => {
    const count = attempts.get(student?.id) ?? 1;
    const ids = student?.possibleIds?.join(' or ');
    const notes = [
      ...(row.notes ?? []),
      ...describeStudentAmbiguities({ name: row.name, student }, rows),
      ...(count > 1
        ? [
            `This student has ${count} submissions. Enter the points of the one that counts on your platform.`,
          ]
        : []),
      ...(ids
        ? [
            `Its name is ambiguous: the ID in Canvas may be ${ids}. Look up whose it is, and enter the points in Canvas.`,
          ]
        : []),
    ];
    return [
      { originals, student },
      { ...row, notes },
    ];
  });
}
