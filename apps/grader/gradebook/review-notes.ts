// Finds what a teacher must know about one result in a class, beyond its points: files that could
// not be read or were not used, copies of the solution, and attacks that the points don't reflect.
//
// An "attack" is a scripted test of one rule of an exercise, and by default it earns no points. A
// test's `doubt` is a note for the teacher. A submitted program has either source `files`, or a
// `command` if it runs as an external process.

import { chapterOf } from '../../../lib/chapter/assignment.ts';
import { hasAttacks } from '../../../lib/grader/judge/attacks.ts';
import type { Report, TestResult } from '../../../lib/grader/report/report.ts';
import { isPassed, computeScore } from '../../../lib/grader/report/report.ts';
import { safetyTest } from '../../../lib/grader/score/score.ts';
import { list } from '../../../lib/trace/format-values.ts';
import { describeSolutionCopies } from './copies.ts';
import type { StudentUpload } from '../intake/class-download.ts';
import { listSubmissionContents } from '../intake/contents.ts';
import { isSupportedArchive } from '../intake/items.ts';
import { isOnlineTextEntry } from '../intake/platforms.ts';
import { isScriptFileName } from '../intake/sources.ts';
import type { Submission } from '../submission/submissions.ts';

/**
 * Adds the student's name and the notes on attacks to a report. If the work may be in a file that
 * could not be read, the report is marked as ungraded.
 */
export async function prepareReportForClass(
  report: Report,
  submission: Submission,
  upload: StudentUpload,
): Promise<Report> {
  const error = await findReasonForNoGrade(report, submission, upload);
  // The course platform may give no name, or an empty one.
  const student = upload.student?.name || upload.name;
  const tests = addAttackNotes(report.tests, submission);

  const prepared = { ...report, tests, student };
  return error === undefined ? prepared : { ...prepared, error, isUngraded: true };
}

/** Attaches each chapter's note on attacks to that chapter's safety test. */
function addAttackNotes(tests: readonly TestResult[], { exercises }: Submission) {
  const noteByTestId = new Map<string, string | undefined>();
  for (const [assignment, { submitted }] of exercises) {
    if (!hasAttacks(assignment) || 'command' in submitted) continue;

    const { name } = assignment;
    const chapterTests = tests.filter(({ chapter }) => chapter === name);
    noteByTestId.set(`${name}/${safetyTest.name}`, describeAttacks(name, chapterTests));
  }

  return tests.map((test) => {
    const note = noteByTestId.get(test.id);
    return note === undefined ? test : { ...test, doubt: note };
  });
}

const attacksHelp = 'See "Make the attacks count" in node_modules/raft-notebook/docs/grader.md.';

/** Warns if the node faced no attacks, or if it has full marks although it lost some. */
function describeAttacks(chapter: string, tests: readonly TestResult[]): string | undefined {
  // A failed test with a note already gets the teacher's attention. For example, a file from the
  // wrong chapter has such a note, and faces no attacks either.
  if (tests.some((test) => test.doubt !== undefined && !isPassed(test))) return undefined;

  const attacks = tests.flatMap((test) => test.attacks ?? []);
  // A node that never ran, say because it does not load, needs no note on its missing attacks. It
  // has run if it passes a test, has a main (first shown) failure, or reaches an unwritten rule.
  const hasNodeRun = tests.some((test) => isPassed(test) || test.isMain || test.waitsForTodo);
  if (attacks.length === 0 && hasNodeRun) {
    return `No attacks were run on this submission in ${chapter}, because its exported node doesn't expose any of the rules targeted by the attacks. As a result, this student's score is not comparable to the other students' scores. ${attacksHelp}`;
  }

  // The node "loses" an attack if it fails that test.
  const lost = attacks.filter(({ status }) => status === 'lost');
  const { points, maxPoints } = computeScore(tests);
  if (lost.length === 0 || points < maxPoints) return undefined;

  const rules = list([...new Set(lost.map(({ rule }) => rule))]);
  return `This submission gets full credit in ${chapter}, even though it fails ${lost.length} of ${attacks.length} attacks. The failures come from attacking ${rules}. ${attacksHelp}`;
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
export function listSubmissionReviewNotes(
  submission: Submission,
  upload: StudentUpload,
  { tests }: Report,
): string[] {
  const { points, maxPoints } = computeScore(tests);
  const intakeNotes: string[] = [];
  const copyNotes: string[] = [];
  for (const [assignment, { submitted, notes, backupNote }] of submission.exercises) {
    // The note that names backup files is dropped at full marks, which a backup can't improve on.
    intakeNotes.push(...notes.filter((note) => points < maxPoints || note !== backupNote));
    if ('files' in submitted) {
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
  if (programs.some(({ submitted }) => 'command' in submitted)) return [];

  const usedTopLevelNames = listSourcePrograms(submission)
    .flatMap(({ files }) => [...files.values()])
    .map(({ name }) => name.split('/')[0]);
  return folder
    .items()
    .filter((item) => isScriptFileName(item.name) || isSupportedArchive(item))
    .map(({ name }) => name)
    .filter((name) => !usedTopLevelNames.includes(name));
}

const listSourcePrograms = ({ exercises }: Submission) =>
  [...exercises.values()].map(({ submitted }) => submitted).filter((program) => 'files' in program);
