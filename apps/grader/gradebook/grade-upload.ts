// Opens and grades one upload of a student in a class. It leaves nothing in the results folder,
// because only counting-work.ts knows whether the upload counts.

import { readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { chooseBestLanguage, gradeAndCloseSubmission } from '../capstone.ts';
import type { ChosenFile } from '../intake/choose-file.ts';
import type { StudentUpload } from '../intake/class-download.ts';
import { NoWorkError, NotRunError, SubmissionRefusedError } from '../intake/items.ts';
import type { Workers } from '../jobs/workers.ts';
import { openProgramInFolder } from '../submission/programs.ts';
import type { Submission } from '../submission/types.ts';
import { emptySubmission, openSubmissionInFolder } from '../submission/submissions.ts';
import type { GradingSettings } from './fingerprints.ts';
import type { ResultsFolder } from './results-folder.ts';
import { listSubmissionReviewNotes, prepareReportForClass } from './review-notes.ts';
import type { UploadResult } from './upload-results.ts';
import { listRegularFilesBelow } from './written-files.ts';

export interface GradingBatch extends GradingSettings {
  readonly results: ResultsFolder;
  /** Whether the submissions join the class that `results` already has, instead of replacing it. */
  readonly isContinued: boolean;
  readonly workers: Workers;
}

/**
 * Of an error on another thread, only the message arrives. Node.js begins it with the code. A full
 * quota is EDQUOT, which Node.js knows only by its number on Linux.
 */
export function isDiskFull(error: unknown): error is Error {
  if (!(error instanceof Error)) return false;
  // The grader's own check of free space throws an error with this code, too.
  if ('code' in error && error.code === 'ENOSPC') return true;
  return /^(ENOSPC|EDQUOT|Unknown system error -122): /.test(error.message);
}

/**
 * Grades an upload for these chapters. Throws NotRunError if it can't be judged, through no fault
 * of the student.
 */
export async function gradeUpload(
  upload: StudentUpload,
  chapters: readonly string[],
  batch: GradingBatch,
  { seed, gradingHash }: { readonly seed: number; readonly gradingHash: string },
): Promise<UploadResult> {
  const { asked, commands, course, results, skipTypes, workers } = batch;
  const scratchFolder = join(results.path, '.unpacked', upload.name);
  // An interrupted grading may have left files there.
  rmSync(scratchFolder, { recursive: true, force: true });

  try {
    const opened = await openUpload(upload, batch, scratchFolder);
    // The notes and the tool's version must be those of the program that counts.
    const best = await chooseBestLanguage(opened.submission, asked, { course, seed, workers });
    const submission = narrowToChapters(best, chapters);
    // Failing simulation runs are saved for replay. Students see their path in the report, so it
    // starts at the course's folder, and not at the root of this computer.
    const runs = {
      finalFolder: relative('', results.runsFolderOf(upload.name)),
      folder: join(scratchFolder, 'runs'),
    };
    const options = { course, seed, skipTypes, workers, runs };
    const report = await gradeAndCloseSubmission(submission, asked, options);

    const isBegun = (chapter: string) => !opened.untouchedFiles.has(report.files?.get(chapter));
    const runTexts = listRegularFilesBelow(runs.folder).map(
      (file) => [relative(runs.folder, file), readFileSync(file, 'utf8')] as const,
    );
    return {
      report: await prepareReportForClass(report, submission, upload),
      begun: [...submission.exercises.keys()].map(({ name }) => name).filter(isBegun),
      refusal: opened.refusal,
      notes: listSubmissionReviewNotes(submission, upload),
      runs: Object.fromEntries(runTexts),
      runsFolder: runs.finalFolder,
      gradingHash,
      // With `--exec`, the teacher's command decides what runs, so the grader has chosen no tool.
      toolVersion: commands ? undefined : findToolVersion(submission),
      wasSandboxed: [...submission.exercises.values()].some(({ sandboxing }) => sandboxing),
    };
  } finally {
    rmSync(scratchFolder, { recursive: true, force: true });
  }
}

interface OpenedUpload {
  readonly submission: Submission;
  /** The paths of the chosen files to which the student has added no code. */
  readonly untouchedFiles: ReadonlySet<string | undefined>;
  /** Why there is nothing to grade. */
  readonly refusal?: string;
}

const missingWorkAdvice =
  'If the student submitted nothing else, enter 0 on your course platform. If they send you their work, save it in a new folder under the same name as this submission (the file extension can differ). Then run this command again, with the new folder added after the other downloads.';

/**
 * One unusable upload is no reason to stop grading the class. It becomes an empty submission, whose
 * row gets no points, and the reason as advice.
 */
export async function openUpload(
  { name, originals, folder }: StudentUpload,
  { asked, commands }: GradingSettings,
  scratchFolder: string,
): Promise<OpenedUpload> {
  const title = originals[0] ?? name;
  const untouchedFiles = new Set<string>();
  const checkChoice = async ({ found, isUntouched }: ChosenFile) => {
    if (isUntouched) untouchedFiles.add(found.path.join('/'));
  };

  try {
    const submission = commands
      ? await openProgramInFolder(title, folder, asked, commands, join(scratchFolder, 'program'))
      : await openSubmissionInFolder(title, folder, { ...asked, checkChoice });
    return { submission, untouchedFiles };
  } catch (error) {
    // A NotRunError is a refusal that is not the student's fault, so the row must await a retry.
    const isStudentsFault =
      error instanceof SubmissionRefusedError && !(error instanceof NotRunError);
    if (!isStudentsFault || isDiskFull(error as unknown)) throw error;

    const refusal = error.message;
    const problem = error instanceof NoWorkError ? `${refusal} ${missingWorkAdvice}` : refusal;
    return { submission: emptySubmission(title, asked, problem), untouchedFiles, refusal };
  }
}

/**
 * An upload is opened for all chapters, and narrowed only afterward. If it were opened for a single
 * chapter, the file of another chapter could be taken for that one's.
 */
function narrowToChapters(submission: Submission, names: readonly string[]): Submission {
  const isWanted = ({ name }: { name: string }) => names.includes(name);
  const { chapters, exercises, rivals = [] } = submission;
  return {
    ...submission,
    chapters: chapters.filter(isWanted),
    exercises: new Map([...exercises].filter(([chapter]) => isWanted(chapter))),
    rivals: rivals.filter(({ assignments }) => assignments.some(isWanted)),
  };
}

/** Returns the version of Python or Go that runs the submission, if it is such a program. */
function findToolVersion({ exercises }: Submission): string | undefined {
  const program = [...exercises.values()][0]?.submitted;
  return program?.kind === 'program' ? program.version : undefined;
}
