// Builds a student's report and row from the uploads that counting-work.ts has judged. Each chapter
// comes from the upload that counts for it, and the result is named after the newest of those. Both
// the student and the teacher are told which later uploads were passed over, and why.

import { basename, join, relative, sep } from 'node:path';
import type { Report, TestResult } from '../../../lib/grader/report/report.ts';
import {
  findMainFailure,
  groupTestsByChapter,
  redactHiddenTests,
} from '../../../lib/grader/report/report.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { list } from '../../../lib/trace/format-values.ts';
import { DoubtfulChoiceError, NotRunError } from '../intake/items.ts';
import type { CountingWork, Doubt, JudgedUpload } from './counting-work.ts';
import type { StudentUploads } from './latest-work.ts';
import type { ResultsFolder, StoredRow } from './results-folder.ts';
import type { GradebookRow } from './summary.ts';
import {
  buildGradebookRow,
  buildGraderFailureRow,
  buildUngradedRow,
  listFilesRead,
  markForAnotherTry,
} from './summary.ts';
import type { UploadResult } from './upload-results.ts';
import type { KnownUpload } from './work-history.ts';
import { listOriginalNames } from './work-history.ts';

export interface StudentResult {
  readonly row: StoredRow;
  /** Undefined if an upload could not be judged. */
  readonly report?: Report;
  /** The text of each failing run, by its path below the student's folder of runs. */
  readonly runs?: UploadResult['runs'];
}

/**
 * Returns what a row says about its student's work. `shown` are the uploads that count, newest
 * first. Their files are not stored.
 */
export function identifyWork(uploads: readonly KnownUpload[], shown: StudentUploads) {
  const [{ name, owner, student }] = shown;
  return {
    name,
    owner,
    student,
    originals: [...new Set(listOriginalNames(shown))],
    contentHash: shown.map(({ contentHash }) => contentHash).join('+'),
    uploads: uploads.map(({ files: _files, ...upload }) => upload),
  };
}

export function combineResults(
  uploads: StudentUploads,
  work: CountingWork,
  seed: number,
  results: ResultsFolder,
): StudentResult {
  const { judged, byChapter } = work;
  const counting = judged.filter((each) => [...byChapter.values()].includes(each));
  // If nothing was begun, the newest upload gets the row, which says what is missing.
  const [newest = judged[0], ...older] = counting;
  if (!newest) throw new Error('expected an upload with a result');
  const { name } = newest.upload;

  const runsFolder = relative('', results.runsFolderOf(name));
  const { report, runs } = joinChapters(work, newest, runsFolder);
  const passedOver = judged.flatMap((each) => describePassingOver(each, work, uploads));
  const notes = [newest, ...older].flatMap(({ result }) => result.notes);

  const judgedUploads = uploads.map((upload) => {
    const chapters = [...byChapter].filter(([, each]) => each.upload === upload);
    return { ...upload, countsFor: chapters.map(([chapter]) => chapter) };
  });
  const row = {
    ...buildGradebookRow(name, seed, report, [...new Set([...passedOver, ...notes])]),
    ...listDependencies(judged.map(({ result }) => result)),
    ...identifyWork(judgedUploads, [newest.upload, ...older.map(({ upload }) => upload)]),
  };
  return { row, report: withNotesForStudent(report, passedOver), runs };
}

/** A row also depends on the uploads that were passed over, because one might pass next time. */
function listDependencies(results: readonly UploadResult[]): Partial<StoredRow> {
  const tests = results.flatMap(({ report }) => report.tests);
  const filesRead = listFilesRead(tests);
  const toolVersion = results.find((each) => each.toolVersion)?.toolVersion;
  return {
    ...(filesRead && { filesRead }),
    ...(toolVersion && { toolVersion }),
    ...(results.some(({ wasSandboxed }) => wasSandboxed) && { wasSandboxed: true }),
    ...markForAnotherTry(results.map(({ report }) => report)),
  };
}

/** `newest` was graded for all chapters, so it also supplies those that were never begun. */
function joinChapters({ byChapter }: CountingWork, newest: JudgedUpload, runsFolder: string) {
  const tests: TestResult[] = [];
  const files = new Map<string, string>();
  const runs = { ...newest.result.runs };
  let isEstimate = false;

  for (const chapter of groupTestsByChapter(newest.result.report).keys()) {
    const { result } = byChapter.get(chapter) ?? newest;
    const chapterTests = groupTestsByChapter(result.report).get(chapter) ?? [];
    tests.push(...chapterTests.map((test) => withRunsIn(runsFolder, test, result)));

    const file = result.report.files?.get(chapter);
    if (file !== undefined) files.set(chapter, file);
    if (result.report.isEstimate) isEstimate = true;
    if (result === newest.result) continue;

    // A chapter's runs are in a folder of its name.
    const isInChapter = (path: string) => path.startsWith(`${chapter}${sep}`);
    for (const path of Object.keys(runs).filter(isInChapter)) delete runs[path];
    for (const [path, text] of Object.entries(result.runs)) {
      if (isInChapter(path)) runs[path] = text;
    }
  }

  const report: Report = {
    ...newest.result.report,
    tests,
    files,
    ...(isEstimate && { isEstimate }),
  };
  return { report, runs };
}

/** Changes the command that opens a test's run, for a run that moves into this folder. */
function withRunsIn(folder: string, test: TestResult, { runs, runsFolder }: UploadResult) {
  let { command } = test;
  if (command === undefined || folder === runsFolder) return test;

  for (const path of Object.keys(runs)) {
    const newPath = quoteForShell(join(folder, path));
    command = command.replace(quoteForShell(join(runsFolder, path)), () => newPath);
  }
  return { ...test, command };
}

/** Returns a note for each reason why older work counts instead of this upload. */
function describePassingOver(
  passed: JudgedUpload,
  { judged, byChapter }: CountingWork,
  uploads: StudentUploads,
): string[] {
  const chaptersByEnding = new Map<string, string[]>();
  for (const [chapter, counting] of byChapter) {
    if (judged.indexOf(counting) <= judged.indexOf(passed)) continue;

    const reason = explainPassingOver(passed.result, chapter);
    const ending = `in favor of the earlier upload ${formatUpload(counting.upload, uploads)}. ${reason}`;
    chaptersByEnding.getOrInsert(ending, []).push(chapter);
  }

  const chapterCount = groupTestsByChapter(judged[0]?.result.report ?? passed.result.report).size;
  return [...chaptersByEnding].map(([ending, chapters]) => {
    const scope = chapters.length < chapterCount ? ` for ${list(chapters)}` : '';
    return `The upload ${formatUpload(passed.upload, uploads)} was passed over${scope} ${ending}`;
  });
}

const maxCharactersInReason = 400;

function explainPassingOver({ report, begun, refusal }: UploadResult, chapter: string): string {
  if (refusal !== undefined) return sanitizeLine(refusal, maxCharactersInReason);
  if (!begun.includes(chapter)) {
    return report.files?.has(chapter)
      ? 'No code has been added to the exercise in the later upload.'
      : 'The later upload has no file for that part.';
  }

  // The student reads this, too.
  const { tests } = redactHiddenTests(report);
  // All stages of the capstone get the reason of the stage that holds back the others.
  const blamed = report.mainChapter ?? chapter;
  const verdict = findMainFailure(tests.filter((test) => test.chapter === blamed))?.verdict;
  if (!verdict) return 'The later upload passes no test.';

  const sentence = sanitizeLine(verdict, maxCharactersInReason).replace(/:?(?<![.?!…])$/, '.');
  return `The later upload passes no test: ${sentence}`;
}

/** Names an upload by its files, and also by its download if another has the same names. */
function formatUpload(upload: KnownUpload, uploads: StudentUploads): string {
  const names = list(upload.originals);
  const hasNamesake = uploads.some((each) => each !== upload && list(each.originals) === names);
  const place = hasNamesake && upload.download ? ` (in ${basename(upload.download)})` : '';
  return sanitizeLine(`${names}${place}`, 250);
}

/** A report has no place for notes on the whole work, so they go to its first visible test. */
function withNotesForStudent(report: Report, notes: readonly string[]): Report {
  if (notes.length === 0) return report;

  const first = report.tests.find(({ visibility, status }) => !visibility && status !== 'missing');
  const tests = report.tests.map((test) =>
    test === first ? { ...test, notes: [...notes, ...(test.notes ?? [])] } : test,
  );
  return { ...report, tests };
}

/** Builds a result without points. The uploads still say what they counted for before. */
export function buildResultForDoubt(
  uploads: StudentUploads,
  doubt: Doubt,
  seed: number,
): StudentResult {
  const [newest] = uploads;
  const work = identifyWork(uploads, [newest]);

  let context = '';
  if (uploads.length > 1) {
    const label = formatUpload(doubt.upload, uploads);
    context =
      doubt.upload === newest
        ? `The upload ${label} could not be judged, and no earlier upload counts in its place. `
        : `The earlier upload ${label} may count, because the later work passes no test in some part, or lacks it. But that upload could not be judged. `;
  }

  if ('error' in doubt) {
    const row = buildRowForError(work.name, seed, context, doubt.error);
    return { row: { ...row, needsRetry: true, ...work } };
  }
  const report = { ...doubt.result.report, error: `${context}${doubt.result.report.error}` };
  return { row: { ...buildGradebookRow(work.name, seed, report, []), ...work }, report, runs: {} };
}

function buildRowForError(
  name: string,
  seed: number,
  context: string,
  error: unknown,
): GradebookRow {
  const reason = `${context}${error instanceof Error ? error.message : String(error)}`;
  if (error instanceof DoubtfulChoiceError && error.forTeacher !== undefined) {
    return buildUngradedRow(name, seed, `${reason} ${error.forTeacher}`);
  }
  if (error instanceof NotRunError) return buildUngradedRow(name, seed, reason);
  return buildGraderFailureRow(name, seed, reason);
}
