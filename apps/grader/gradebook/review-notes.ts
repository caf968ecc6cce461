// Finds what a teacher must know about a class's results, beyond their points: files that could not
// be read or were not used, copies of the solution, and chapters that nobody has done. A submitted
// program has either source `files`, or a `command` if it runs as an external process.

import { gradedChapters } from '../../../chapters/chapters.ts';
import { chapterOf } from '../../../lib/chapter/assignment.ts';
import type { Report } from '../../../lib/grader/report/report.ts';
import { computeScore } from '../../../lib/grader/report/report.ts';
import { list } from '../../../lib/trace/format-values.ts';
import { describeSolutionCopies } from './copies.ts';
import type { StudentUpload } from '../intake/class-download.ts';
import { listSubmissionContents } from '../intake/contents.ts';
import { isSupportedArchive } from '../intake/items.ts';
import { isOnlineTextEntry } from '../intake/platforms.ts';
import { isScriptFileName } from '../intake/sources.ts';
import type { GradingScope } from '../submission/submissions.ts';
import type { Submission } from '../submission/types.ts';
import type { GradebookRow } from './summary.ts';

/**
 * Adds the student's name to a report. If the work may be in a file that could not be read, the
 * report is marked as ungraded.
 */
export async function prepareReportForClass(
  report: Report,
  submission: Submission,
  upload: StudentUpload,
): Promise<Report> {
  const error = await findReasonForNoGrade(report, submission, upload);
  // The course platform may give no name, or an empty one.
  const student = upload.student?.name || upload.name;

  const prepared = { ...report, student };
  return error === undefined ? prepared : { ...prepared, error, isUngraded: true };
}

async function findReasonForNoGrade(
  { error, tests }: Report,
  submission: Submission,
  { originals, folder }: StudentUpload,
): Promise<string | undefined> {
  if (error !== undefined && originals.every(isOnlineTextEntry)) {
    return 'This submission is a text entry or a link, not a file. Ask the student to submit the file, and then download the submissions again.';
  }
  if (error !== undefined) return error;

  // A file has a `problem` if it cannot be used. In the main file, that always prevents a grade.
  // In any other file, it does so only if the score is zero.
  const hasZeroPoints = computeScore(tests).points === 0;
  for (const program of listSourcePrograms(submission)) {
    for (const [modulePath, { problem }] of program.files) {
      if (problem === undefined) continue;
      const isMainFile = modulePath === program.place;
      if (isMainFile || hasZeroPoints) return `${problem}. The work needs to be resubmitted.`;
    }
  }
  if (!hasZeroPoints) return undefined;

  // The real work may be in a part of the upload that could not be opened, such as an archive.
  const [openingProblem] = (await listSubmissionContents(folder)).problems;
  return (
    openingProblem &&
    `${openingProblem} The rest of the submission would get 0 points, so no grade was recorded.`
  );
}

/** Lists the notes on how the work was found, on copied solutions, and on unused files. */
export function listSubmissionReviewNotes(submission: Submission, upload: StudentUpload): string[] {
  const intakeNotes: string[] = [];
  const copyNotes: string[] = [];
  for (const [assignment, { submitted, notes }] of submission.exercises) {
    intakeNotes.push(...notes);
    if (submitted.kind === 'script') {
      copyNotes.push(...describeSolutionCopies(chapterOf(assignment), submitted));
    }
  }

  const notes = [...new Set([...intakeNotes, ...copyNotes])];
  const unusedFiles = listUnusedFiles(submission, upload);
  if (unusedFiles.length > 0) {
    notes.push(
      `The submission also includes ${list(unusedFiles)}, which did not affect the grade.`,
    );
  }
  return notes;
}

/**
 * Several files of a download may have been joined into one submission by their names alone. This
 * lists the scripts and archives among them that played no part in the grade.
 */
function listUnusedFiles(submission: Submission, { originals, folder }: StudentUpload): string[] {
  if (originals.length === 1) return [];

  // We can't tell which files an external program uses.
  const programs = [...submission.exercises.values()];
  if (programs.some(({ submitted }) => submitted.kind === 'program')) return [];

  const usedTopLevelNames = listSourcePrograms(submission)
    .flatMap(({ files }) => [...files.values()])
    .map(({ name }) => name.split('/')[0]);
  return folder
    .items()
    .filter((item) => isScriptFileName(item.name) || isSupportedArchive(item))
    .map(({ name }) => name)
    .filter((name) => !usedTopLevelNames.includes(name));
}

/** Without `--chapter`, all chapters count, which a teacher who has assigned a few doesn't want. */
export function describeUnassignedChapters(
  asked: GradingScope,
  rows: readonly GradebookRow[],
): string[] {
  if (asked.chapters.length > 0) return [];

  // A test's ID begins with its chapter: `03-voting/safety`.
  const earned = rows.flatMap(({ byTest = {} }) => Object.keys(byTest).filter((id) => byTest[id]));
  const worked = gradedChapters
    .map(({ name }) => name)
    .filter((name) => earned.some((id) => id.startsWith(`${name}/`)));
  if (worked.length === 0 || worked.length === gradedChapters.length) return [];

  const flags = worked.map((name) => `--chapter ${name}`).join(' ');
  return [
    `These grades are for all chapters, but students earned points only in ${list(worked)}. If you assigned no others, grade again with \`${flags}\` before you return the grades.`,
  ];
}

const listSourcePrograms = ({ exercises }: Submission) =>
  [...exercises.values()]
    .map(({ submitted }) => submitted)
    .filter((program) => program.kind === 'script');
