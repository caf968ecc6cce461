// Finds what an instructor must know about a result in a class: what could not be read, what was not looked at, what is copied,
// and what the points don't say about the attacks.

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

/** The report as the class gets it. Where the work may be in something that could not be read, there is no grade. */
export async function prepareReportForClass(
  report: Report,
  submission: Submission,
  handedIn: StudentUpload,
): Promise<Report> {
  const error = await whyUngraded(report, submission, handedIn);
  const student = handedIn.student?.name || handedIn.name;
  const tests = withDoubtsOnAttacks(report.tests, submission);
  return { ...report, tests, student, ...(error !== undefined && { error, isUngraded: true }) };
}

function withDoubtsOnAttacks(tests: readonly TestResult[], { exercises }: Submission) {
  const doubts = new Map<string, string | undefined>();
  for (const [assignment, { submitted }] of exercises) {
    if (!hasAttacks(assignment) || 'command' in submitted) continue;
    const { name } = assignment;
    const ofChapter = tests.filter(({ chapter }) => chapter === name);
    doubts.set(`${name}/${safetyTest.name}`, doubtOnAttacks(name, ofChapter));
  }
  return tests.map((test) => {
    const doubt = doubts.get(test.id);
    return doubt === undefined ? test : { ...test, doubt };
  });
}

const howToCount = 'See "Make the attacks count" in node_modules/raft-notebook/docs/grader.md.';

function doubtOnAttacks(chapter: string, tests: readonly TestResult[]): string | undefined {
  // Another chapter's file faces no attacks either, but it is listed already.
  if (tests.some((test) => test.doubt !== undefined && !isPassed(test))) return undefined;
  const attacks = tests.flatMap((test) => test.attacks ?? []);
  const hasRun = tests.some((test) => isPassed(test) || test.isMain || test.waitsForTodo);
  if (attacks.length === 0 && hasRun) {
    return `It faces no attacks in ${chapter}, because the node that it exports shows none of the rules that they test. So its points don't compare with the others'. ${howToCount}`;
  }
  const lost = attacks.filter(({ status }) => status === 'lost');
  const { points, maxPoints } = computeScore(tests);
  if (lost.length === 0 || points < maxPoints) return undefined;
  const rules = list([...new Set(lost.map(({ rule }) => rule))]);
  return `It has full marks in ${chapter}, but loses ${lost.length} of ${attacks.length} attacks, in ${rules}. ${howToCount}`;
}

async function whyUngraded(
  { error, tests }: Report,
  { exercises }: Submission,
  { originals, folder }: StudentUpload,
) {
  if (error !== undefined && originals.every(isOnlineTextEntry)) {
    return 'It is a text entry or a link, not a file. Ask for the file, and download the submissions again.';
  }
  if (error !== undefined) return error;
  const isZero = computeScore(tests).points === 0;
  const unread = [...exercises.values()].flatMap(({ submitted }) =>
    'files' in submitted
      ? [...submitted.files].flatMap(([place, { problem }]) =>
          problem !== undefined && (isZero || place === submitted.place)
            ? `${problem}. Hand it in again.`
            : [],
        )
      : [],
  );
  if (unread.length > 0 || !isZero) return unread[0];
  const [unopened] = (await listSubmissionContents(folder)).problems;
  return unopened && `${unopened} The rest would get 0 points.`;
}

/** The notes on how the work was found, and on copies. If names alone have put files together, those that played no part are named, too. */
export function listSubmissionReviewNotes(
  { exercises }: Submission,
  { originals, folder }: StudentUpload,
  { tests }: Report,
): string[] {
  const all = [...exercises.values()];
  const copies = [...exercises].flatMap(([assignment, { submitted }]) =>
    'files' in submitted ? describeSolutionCopies(chapterOf(assignment), submitted) : [],
  );
  const { points, maxPoints } = computeScore(tests);
  const found = all.flatMap(({ notes, backupNote }) =>
    notes.filter((note) => points < maxPoints || note !== backupNote),
  );
  const notes = [...new Set([...found, ...copies])];
  if (originals.length === 1 || all.some(({ submitted }) => 'command' in submitted)) return notes;
  const used = all
    .flatMap(({ submitted }) => ('files' in submitted ? [...submitted.files.values()] : []))
    .map(({ name }) => name.split('/')[0]);
  const unused = folder
    .items()
    .filter(
      (item) =>
        (isScriptFileName(item.name) || isSupportedArchive(item)) && !used.includes(item.name),
    )
    .map(({ name }) => name);
  return unused.length > 0 ? [...notes, `The grade does not depend on ${list(unused)}.`] : notes;
}
