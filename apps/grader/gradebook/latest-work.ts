// Decides which work counts for each student: the work in the last download in which they have any.
//
// A "download" is a folder or zip file of submissions, and a "hand-in" is all that one student has
// in one download. A submission's `originals` are the names of its files there. A "row" is a stored
// result of an earlier grading, which also remembers the work that the student has replaced.

import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { list } from '../../../lib/trace/format-values.ts';
import type { Download } from './downloads.ts';
import type { GradingSettings } from './fingerprints.ts';
import { hashContent } from './fingerprints.ts';
import { restoreUploadName } from '../intake/canvas.ts';
import type { ChosenFile } from '../intake/choose-file.ts';
import { languageOf } from '../intake/choose-program.ts';
import type { StudentUpload } from '../intake/class-download.ts';
import { listSubmissionContents, unsupportedArchivePattern } from '../intake/contents.ts';
import { NoWorkError, SubmissionRefusedError, NotRunError } from '../intake/items.ts';
import { isScriptFileName } from '../intake/sources.ts';
import type { StoredRow, StudentWork } from './results-folder.ts';
import { openSubmissionInFolder } from '../submission/submissions.ts';
import {
  buildWorkHistory,
  isSameStudent,
  listOriginalNames,
  describeReplacedWork,
  withoutReplacedFiles,
  listWorkBefore,
} from './work-history.ts';

/** A submission, with the hash of the student's work and the list of the work that it replaces. */
export type HashedUpload = StudentUpload & Required<Pick<StoredRow, 'contentHash' | 'replaced'>>;

export interface LatestWork {
  readonly latest: readonly HashedUpload[];
  /** A line for each piece of work that is left out because it has been replaced. */
  readonly superseded: readonly string[];
  /** A line for each choice that the teacher should check. */
  readonly reviewNotes: readonly string[];
}

interface HandIn {
  /** The path of the download. */
  readonly path: string;
  readonly submissions: readonly StudentUpload[];
}

interface HandInChoice {
  /** Undefined if the work of an earlier grading still counts. */
  readonly counting: HandIn | undefined;
  /** The hand-ins before the counting hand-in, oldest first. */
  readonly older: readonly HandIn[];
  readonly warnings: readonly string[];
}

/**
 * `downloads` must be oldest first. A single download implies no order, so in that case the history
 * in `earlierRows` says which work is old.
 */
export async function findLatestWork(
  downloads: readonly Download[],
  earlierRows: readonly StoredRow[],
  settings: GradingSettings,
): Promise<LatestWork> {
  const latest: HashedUpload[] = [];
  const superseded: string[] = [];
  const reviewNotes: string[] = [];

  const onlyDownload = downloads.length === 1 ? downloads[0] : undefined;
  let downloadsToSearch = downloads;
  if (onlyDownload) {
    const filtered = await withoutReplacedFiles(onlyDownload, earlierRows);
    downloadsToSearch = [{ ...onlyDownload, handedIn: filtered.handedIn }];
    superseded.push(...filtered.superseded);
  }

  for (const handIns of groupByStudent(downloadsToSearch)) {
    const uploads = handIns.flatMap(({ submissions }) => submissions);
    const row = earlierRows.find((each) => uploads.some((upload) => isSameStudent(each, upload)));
    // A student without a row is new, and has neither a history nor graded work.
    const history = row && buildWorkHistory(row, earlierRows);
    const gradedWork = row && mayHaveWork(row) ? history?.current : undefined;

    const { counting, older, warnings } = await chooseHandIn(handIns, gradedWork, settings);
    reviewNotes.push(...warnings);
    // If the new hand-ins have nothing to grade, the earlier row stays.
    if (!counting) continue;

    // In a single download, work that the student is known to have replaced does not count again.
    const { contentHash, originals } = await hashHandIn(counting);
    if (onlyDownload && history?.replaced.some((work) => work.contentHash === contentHash)) {
      superseded.push(describeReplacedWork(originals, history.current));
      continue;
    }

    const replacedEarlier = history ? listWorkBefore(contentHash, history) : [];
    const replacement = await replaceOlderHandIns(older, counting, contentHash, replacedEarlier);
    superseded.push(...replacement.superseded);
    reviewNotes.push(...replacement.warnings);

    for (const upload of counting.submissions) {
      const { student, owner } = identifyStudent(upload, uploads, row);
      latest.push({ ...upload, student, owner, contentHash, replaced: replacement.replaced });
    }
  }
  return { latest, superseded, reviewNotes };
}

/** Adds the older hand-ins to the list of replaced work, and describes them for the teacher. */
async function replaceOlderHandIns(
  older: readonly HandIn[],
  counting: HandIn,
  countingHash: string,
  replacedEarlier: readonly StudentWork[],
) {
  const replaced = [...replacedEarlier];
  const superseded: string[] = [];
  const warnings: string[] = [];

  for (const handIn of older) {
    const work = await hashHandIn(handIn);
    if (work.contentHash === countingHash) continue;

    if (!replaced.some((known) => known.contentHash === work.contentHash)) replaced.push(work);
    superseded.push(`${formatHandIn(handIn)}: replaced by ${formatHandIn(counting)}`);
    if (hasHigherAttachmentId(handIn.submissions, counting.submissions)) {
      warnings.push(
        `The grade is based on ${formatHandIn(counting)}, but ${formatHandIn(handIn)} seems to be newer: it has a higher attachment ID in Canvas. Check that you listed the downloads oldest first.`,
      );
    }
  }
  return { replaced, superseded, warnings };
}

/**
 * A folder that was copied out of Gradescope's export does not say whose it is. Such an upload
 * borrows the identity from the student's other uploads, or from their row.
 */
function identifyStudent(
  upload: StudentUpload,
  studentUploads: readonly StudentUpload[],
  row: StoredRow | undefined,
): Pick<StudentUpload, 'student' | 'owner'> {
  if (upload.student) return upload;

  const identified = [...studentUploads, row].find((each) => each?.student);
  if (!identified) return upload;
  return { student: identified.student, owner: identified.owner ?? upload.owner };
}

/** Returns a list of hand-ins for each student, oldest first. */
function groupByStudent(downloads: readonly Download[]): HandIn[][] {
  const groups: HandIn[][] = [];
  for (const { path, handedIn } of downloads) {
    // `owner` is the student's ID, or else the name of the upload without its extension.
    const uploadsByOwner = new Map<string, StudentUpload[]>();
    for (const upload of handedIn) {
      uploadsByOwner.set(upload.owner, [...(uploadsByOwner.get(upload.owner) ?? []), upload]);
    }

    const groupsFromEarlierDownloads = [...groups];
    for (const submissions of uploadsByOwner.values()) {
      const isFromSameStudent = (handIn: HandIn) =>
        handIn.submissions.some((old) => submissions.some((each) => isSameStudent(old, each)));
      const group = groupsFromEarlierDownloads.find((handIns) => handIns.some(isFromSameStudent));
      if (group) group.push({ path, submissions });
      else groups.push([{ path, submissions }]);
    }
  }
  return groups;
}

/**
 * Chooses the student's last hand-in that has something to grade. If none has, `gradedWork` from
 * the earlier grading stays. Without that, the last hand-in is chosen, so that it gets a row.
 */
async function chooseHandIn(
  handIns: readonly HandIn[],
  gradedWork: StudentWork | undefined,
  settings: GradingSettings,
): Promise<HandInChoice> {
  const last = handIns.at(-1);
  const lastAttempts = dropOutdatedAttempts(last?.submissions ?? []);
  const choiceOfLast = {
    counting: last && { path: last.path, submissions: lastAttempts.newest },
    older: handIns.slice(0, -1),
    warnings: lastAttempts.warnings,
  };

  // If the graded work is among the hand-ins, it competes with them as in a fresh grading.
  const fallbackWork =
    gradedWork && !(await includesWork(handIns, gradedWork)) ? gradedWork : undefined;

  // Looking for work unpacks archives, so it is skipped if there is nothing to choose from.
  const hasOneSubmission = handIns.length === 1 && last?.submissions.length === 1;
  if (hasOneSubmission && !fallbackWork) return choiceOfLast;

  const skipReasons = new Set<string>();
  const describeSkipped = (countingNames: readonly string[]) =>
    [...skipReasons].map(
      (reason) =>
        `${reason} That submission was skipped, and does not replace the work in ${list(countingNames)}.`,
    );

  for (const [position, { path, submissions }] of [...handIns.entries()].reverse()) {
    const gradable: StudentUpload[] = [];
    for (const upload of submissions) {
      const reason = await explainMissingWork(upload, settings);
      if (reason === undefined) gradable.push(upload);
      else skipReasons.add(handIns.length > 1 ? `In the download ${path}: ${reason}` : reason);
    }
    if (gradable.length === 0) continue;

    const { newest, warnings } = dropOutdatedAttempts(gradable);
    return {
      counting: { path, submissions: newest },
      older: handIns.slice(0, position),
      warnings: [...describeSkipped(listOriginalNames(newest)), ...warnings],
    };
  }

  if (!fallbackWork) return choiceOfLast;
  return { counting: undefined, older: [], warnings: describeSkipped(fallbackWork.originals) };
}

/** Whether the work is one of the hand-ins, or one of several attempts in a hand-in. */
async function includesWork(handIns: readonly HandIn[], work: StudentWork): Promise<boolean> {
  for (const { submissions } of handIns) {
    const attempts = submissions.length > 1 ? submissions.map((each) => [each]) : [];
    for (const uploads of [submissions, ...attempts]) {
      if ((await hashContent(uploads)) === work.contentHash) return true;
    }
  }
  return false;
}

/**
 * Canvas marks a late attempt in its file name, so one folder can hold a student's late attempt and
 * on-time attempt as two submissions. The attempt that was uploaded last counts.
 */
function dropOutdatedAttempts(attempts: readonly StudentUpload[]) {
  // An attempt is outdated if any other has a higher attachment ID, and so was uploaded later.
  const outdated = attempts.filter((attempt) => hasHigherAttachmentId(attempts, [attempt]));
  const newest = attempts.filter((attempt) => !outdated.includes(attempt));
  if (outdated.length === 0) return { newest, warnings: [] };

  const warning = `It is unclear which of a student's submissions should count. The grader chose ${list(listOriginalNames(newest))} over ${list(listOriginalNames(outdated))}, because a higher attachment ID in Canvas indicates a later upload.`;
  return { newest, warnings: [warning] };
}

/**
 * Canvas gives each uploaded file an attachment ID, and counts upward, so a higher ID means a later
 * upload. The result is false if any of the submissions has no such ID.
 */
function hasHigherAttachmentId(
  submissions: readonly StudentUpload[],
  others: readonly StudentUpload[],
): boolean {
  return (
    Math.max(...submissions.map(highestAttachmentId)) > Math.max(...others.map(highestAttachmentId))
  );
}

/**
 * A submission with several files has several IDs. Returns NaN if it has none, which makes every
 * comparison false.
 */
function highestAttachmentId({ student, folder }: StudentUpload): number {
  if (student?.attachment === undefined) return NaN;
  const files = folder.items().filter((item) => item.kind === 'file');
  return Math.max(Number(student.attachment), ...files.map(({ attachment = 0 }) => attachment));
}

const hashHandIn = async ({ submissions }: HandIn): Promise<StudentWork> => ({
  originals: listOriginalNames(submissions),
  contentHash: await hashContent(submissions),
});

const formatHandIn = ({ path, submissions }: HandIn) =>
  `${list(listOriginalNames(submissions))} in ${path}`;

/** True if the row has points, or may still get some because it is unfinished or awaits a retry. */
function mayHaveWork({ points, needsRetry, contentHash, gradingHash }: StoredRow): boolean {
  // A row gets its `contentHash` before it is graded, and its `gradingHash` afterward.
  const isUnfinished = contentHash !== undefined && !gradingHash;
  return points !== null || needsRetry === true || isUnfinished;
}

const documentExtension = /\.(txt|md|pdf|docx?|odt|rtf|html?|png|jpe?g)$/i;

/** Such a program always counts as work, so there is no need to prepare it to run. */
async function stopAtPythonOrGo({ found }: ChosenFile): Promise<void> {
  if (!isScriptFileName(found.file.name)) throw new NotRunError('The program was not opened.');
}

/** Says why an upload has nothing to grade, or returns undefined. It runs no student code. */
async function explainMissingWork(
  { name, originals, folder }: StudentUpload,
  { asked, commands }: GradingSettings,
): Promise<string | undefined> {
  const title = sanitizeLine(originals[0] ?? name);
  try {
    if (commands) {
      // With `--exec`, we don't know the language, so any file may be the program, except a
      // document or an archive that we can't open.
      const { files } = await listSubmissionContents(folder);
      const hasNoProgram = files.every(
        ({ file }) =>
          documentExtension.test(file.name) || unsupportedArchivePattern.test(file.name),
      );
      if (hasNoProgram) return `The submission ${title} does not contain a program.`;

      // Without the `raft.py` of `python3 raft.py`, the upload has only helpers.
      const mainFiles = (commands.build ?? commands.command)
        .split(' ')
        .filter((word) => /^[\w.-]+$/.test(word) && languageOf(word) !== undefined);
      const names = files.flatMap(({ file }) => [file.name, restoreUploadName(file.name)]);
      const lacksMainFile = mainFiles.length > 0 && !mainFiles.some((each) => names.includes(each));
      return lacksMainFile
        ? `The submission ${title} does not contain ${list(mainFiles)}.`
        : undefined;
    }

    // The grader chooses one file for each chapter that the upload has.
    const choices: ChosenFile[] = [];
    const checkChoice = (choice: ChosenFile) => {
      choices.push(choice);
      return stopAtPythonOrGo(choice);
    };
    const scope = { ...asked, checkChoice };
    const { possibleHelper } = await openSubmissionInFolder(title, folder, scope);
    if (choices.every(({ isUntouched }) => isUntouched)) {
      return `No code has been added to the exercise in ${title}.`;
    }

    // A file such as `ada.ts` is no helper, because it is named after its student.
    if (possibleHelper === undefined || originals.includes(possibleHelper)) return undefined;
    return `The submission ${title} has only ${sanitizeLine(possibleHelper)}, which defines no node.`;
  } catch (error) {
    // If the student is not at fault, the upload counts as work, and grading it reports the error.
    const isStudentsFault =
      error instanceof SubmissionRefusedError && !(error instanceof NotRunError);
    if (!isStudentsFault) return undefined;

    return error instanceof NoWorkError
      ? error.message
      : `The submission ${title} cannot be graded. ${error.message}`;
  }
}
