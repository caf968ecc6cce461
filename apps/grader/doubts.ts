// Finds what an instructor must know about a result in a class: what could not be read, what was not looked at, and what is copied.

import { chapterOf } from '../../lib/chapter/assignment.ts';
import type { Report } from '../../lib/grader/report/report.ts';
import { scoreOf } from '../../lib/grader/report/report.ts';
import { list } from '../../lib/trace/words.ts';
import { sayCopies } from './copies.ts';
import type { HandedIn } from './intake/class.ts';
import { contentsOf } from './intake/contents.ts';
import { isZip } from './intake/items.ts';
import { isTypedIn } from './intake/platforms.ts';
import { isSource } from './intake/sources.ts';
import type { Submission } from './submissions.ts';

/** The report as the class gets it. Where the work may be in something that could not be read, there is no grade. */
export async function inClass(
  report: Report,
  submission: Submission,
  handedIn: HandedIn,
): Promise<Report> {
  const error = await whyUngraded(report, submission, handedIn);
  const student = handedIn.student?.name || handedIn.name;
  return { ...report, student, ...(error !== undefined && { error, isUngraded: true }) };
}

async function whyUngraded(
  { error, tests }: Report,
  { exercises }: Submission,
  { originals, folder }: HandedIn,
) {
  if (error !== undefined && originals.every(isTypedIn))
    return 'It is a text entry or a link, not a file. Ask for the file, and download the submissions again.';
  if (error !== undefined) return error;
  const isZero = scoreOf(tests).points === 0;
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
  const [unopened] = (await contentsOf(folder)).problems;
  return unopened && `${unopened} The rest would get 0 points.`;
}

/** The notes on how the work was found, and on copies. If names alone have put files together, those that played no part are named, too. */
export function notesOn({ exercises }: Submission, { originals, folder }: HandedIn): string[] {
  const all = [...exercises.values()];
  const copies = [...exercises].flatMap(([assignment, { submitted }]) =>
    'files' in submitted ? sayCopies(chapterOf(assignment), submitted) : [],
  );
  const notes = [...new Set([...all.flatMap(({ notes }) => notes), ...copies])];
  if (originals.length === 1 || all.some(({ submitted }) => 'command' in submitted)) return notes;
  const used = all
    .flatMap(({ submitted }) => ('files' in submitted ? [...submitted.files.values()] : []))
    .map(({ name }) => name.split('/')[0]);
  const unused = folder
    .items()
    .filter((item) => (isSource(item.name) || isZip(item)) && !used.includes(item.name))
    .map(({ name }) => name);
  return unused.length > 0 ? [...notes, `The grade does not depend on ${list(unused)}.`] : notes;
}
