// Splits a "hand-in", which is all that one student has in one download, into the student's
// uploads, and puts them in order. Usually there is just one. But Blackboard exports every attempt,
// and a teacher may copy several downloads from Canvas into one folder.

import { resolve } from 'node:path';
import { restoreUploadName } from '../intake/canvas.ts';
import { isChapterName } from '../intake/choose-exercise.ts';
import type { ChosenFile } from '../intake/choose-file.ts';
import type { StudentUpload } from '../intake/class-download.ts';
import type { IntakeFile } from '../intake/items.ts';
import {
  byLatestUpload,
  isSupportedArchive,
  NotRunError,
  SubmissionRefusedError,
} from '../intake/items.ts';
import { isOnlineTextEntry } from '../intake/platforms.ts';
import { openSubmissionInFolder } from '../submission/submissions.ts';
import type { Download } from './downloads.ts';
import type { GradingSettings } from './fingerprints.ts';
import { hashContent } from './fingerprints.ts';
import type { KnownUpload } from './work-history.ts';

export interface HandIn {
  readonly download: Download;
  readonly submissions: readonly StudentUpload[];
}

/** Lists the uploads, newest first. Those whose order can't be told are marked as tied. */
export async function listUploadsInHandIn(
  { download, submissions }: HandIn,
  settings: GradingSettings,
): Promise<KnownUpload[]> {
  const uploads: KnownUpload[] = [];
  for (const submission of submissions) {
    for (const files of await splitAtResubmissions(submission, download, settings)) {
      const { name, originals, owner, student } = files;
      uploads.push({
        name,
        originals,
        owner,
        student,
        contentHash: await hashContent([files]),
        download: resolve(download.path),
        sequence: findSequence(files),
        files,
      });
    }
  }

  const hasOrder = uploads.every(({ sequence }) => sequence !== undefined);
  if (hasOrder || uploads.length === 1) return uploads.sort(byNewest);

  // An upload with nothing to grade, such as `ada.pdf` beside `ada.ts`, can go anywhere.
  const empty: KnownUpload[] = [];
  const withWork: KnownUpload[] = [];
  for (const upload of uploads) {
    const isEmpty = upload.files && (await hasNothingToGrade(upload.files, settings));
    (isEmpty ? empty : withWork).push(upload);
  }

  const isTied = withWork.length > 1 && withWork.some(({ sequence }) => sequence === undefined);
  if (isTied) return [...withWork.map((upload) => ({ ...upload, isTied })), ...empty];
  return [...empty, ...withWork.sort(byNewest)];
}

const byNewest = (one: KnownUpload, other: KnownUpload) =>
  (other.sequence ?? 0) - (one.sequence ?? 0);

/**
 * Returns a number that is higher for a student's later upload, if the platform gives one. That is
 * the highest ID of its files in Canvas, or the time in Blackboard: 20261001120000 for
 * `attempt_2026-10-01-12-00-00`.
 */
function findSequence(upload: StudentUpload): number | undefined {
  const { student, originals } = upload;
  if (student?.attachment !== undefined) {
    const attachments = listLooseFiles(upload).map(({ attachment = 0 }) => attachment);
    return Math.max(Number(student.attachment), ...attachments);
  }

  const time = student && /_attempt_(\d{4}(?:-\d\d){5})/.exec(originals[0] ?? '')?.[1];
  return time ? Number(time.replaceAll('-', '')) : undefined;
}

const listLooseFiles = ({ folder }: StudentUpload) =>
  folder.items().filter((item) => item.kind === 'file');

/**
 * Canvas's names don't say which files were handed in together, so the intake joins all files of a
 * student. But `exercise.ts` and a later `exercise-1.ts` are two uploads. Each of them keeps the
 * helpers that it may need.
 */
async function splitAtResubmissions(
  submission: StudentUpload,
  download: Download,
  settings: GradingSettings,
): Promise<StudentUpload[]> {
  if (submission.student?.attachment === undefined) return [submission];

  const files = listLooseFiles(submission);
  const mainFiles = files.filter((file) => isMainFile(file, settings));
  const replaced = mainFiles.filter((old) => mainFiles.some((file) => replaces(file, old)));
  if (replaced.length === 0) return [submission];

  const latest = files.filter((file) => !replaced.includes(file));
  const replacements = latest.filter((file) => replaced.some((old) => replaces(file, old)));
  const isFromBefore = (file: IntakeFile) =>
    replacements.every((replacement) => byLatestUpload(replacement, file) < 0);

  const select = (wanted: readonly IntakeFile[]) =>
    download.selectUploads(
      submission.originals.filter((original) =>
        wanted.some(({ attachment, name }) => original.endsWith(`_${attachment}_${name}`)),
      ),
    );
  const uploads = await select(latest);
  for (const earlier of await select([...replaced, ...latest.filter(isFromBefore)])) {
    uploads.push(...(await splitAtResubmissions(earlier, download, settings)));
  }
  return uploads;
}

const replaces = (file: IntakeFile, old: IntakeFile) =>
  byLatestUpload(file, old) < 0 && restoreUploadName(file.name) === restoreUploadName(old.name);

/** Other names say nothing: `part-1.py` and `part-2.py` may be two helpers of one program. */
function isMainFile(file: IntakeFile, { commands }: GradingSettings): boolean {
  if (isSupportedArchive(file)) return true;

  const name = restoreUploadName(file.name);
  if (commands) return `${commands.command} ${commands.build ?? ''}`.split(' ').includes(name);

  const [stem = ''] = name.toLowerCase().split('.');
  return stem === 'exercise' || stem === 'raft' || isChapterName(stem);
}

/** Whether the upload has no begun work. It runs no student code. */
async function hasNothingToGrade(
  { name, originals, folder }: StudentUpload,
  { asked, commands }: GradingSettings,
): Promise<boolean> {
  if (originals.every(isOnlineTextEntry)) return true;
  // With `--exec`, any file may be the program.
  if (commands) return false;

  const checkChoice = async ({ isUntouched }: ChosenFile) => {
    if (!isUntouched) throw new NotRunError('There is no need to open the work.');
  };
  try {
    const { close } = await openSubmissionInFolder(name, folder, { ...asked, checkChoice });
    await close?.();
    return true;
  } catch (error) {
    // After any other error, the upload may have work, and grading it reports the error.
    return error instanceof SubmissionRefusedError && !(error instanceof NotRunError);
  }
}
