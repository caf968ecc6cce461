// A student may begin the capstone in one language, and finish it in another. Each language's
// program is an "attempt". An upload doesn't tell which of them was saved last, so the best counts.
// Within one language, rivals.ts decides.

import type { Report } from '../../../lib/grader/report/report.ts';
import { computeScore } from '../../../lib/grader/report/report.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { formatFileList } from '../intake/choose-file.ts';
import type { LocatedFile } from '../intake/contents.ts';
import {
  createDoubt,
  NeedsRepairError,
  NotRunError,
  SubmissionRefusedError,
} from '../intake/items.ts';
import type { Attempt, Rival, Submission } from './types.ts';

interface Refusal {
  readonly attempt: Attempt;
  readonly error: SubmissionRefusedError;
}

/** Opens the first attempt that can run. It stands for all of them until they are compared. */
export async function openAttempts(attempts: readonly Attempt[]): Promise<Submission> {
  const refusals: Refusal[] = [];
  for (const attempt of attempts) {
    try {
      return { ...addNote(await attempt.open(), attempts), attempts };
    } catch (error) {
      if (!(error instanceof SubmissionRefusedError)) throw error;
      refusals.push({ attempt, error });
    }
  }
  throw chooseError(refusals);
}

/**
 * Grades the attempts, and opens the best anew. The result has a `doubt` if an attempt that can't
 * be run might earn more. `grade` must close the submission that it gets.
 */
export async function openBestAttempt(
  attempts: readonly Attempt[],
  grade: (submission: Submission) => Promise<Report>,
): Promise<Submission> {
  let best: { readonly attempt: Attempt; readonly points: number } | undefined;
  const refusals: Refusal[] = [];
  const rivals: Rival[] = [];

  for (const attempt of attempts) {
    try {
      const submission = await attempt.open();
      const { points, maxPoints } = computeScore((await grade(submission)).tests);
      if (points >= maxPoints) return addNote(await attempt.open(), attempts, attempt.found);

      rivals.push(...(submission.rivals ?? []));
      if (!best || points > best.points) best = { attempt, points };
    } catch (error) {
      if (!(error instanceof SubmissionRefusedError)) throw error;
      refusals.push({ attempt, error });
    }
  }
  if (!best) throw chooseError(refusals);

  const { found: graded, open } = best.attempt;
  const notRun = refusals.find(mayEarnPoints);
  return {
    ...addNote(await open(), attempts, graded),
    rivals: rivals.map((rival) => ({ ...rival, graded })),
    doubt: notRun && createDoubtAbout(notRun, graded),
  };
}

/** Any other refusal, such as for exceeding a limit, means 0 points. */
const mayEarnPoints = ({ error }: Refusal) => error instanceof NotRunError;

/** If no attempt has points, one that might have earned some keeps the grade from being 0. */
const chooseError = (refusals: readonly Refusal[]) =>
  (refusals.find(mayEarnPoints) ?? refusals[0])?.error ?? new Error('there is no attempt');

function createDoubtAbout({ attempt, error }: Refusal, graded: LocatedFile): NeedsRepairError {
  const name = formatFileList([attempt.found]);
  const reason = error instanceof NeedsRepairError ? error.advice : error.message;
  return createDoubt(
    `${name} could not be run, and might earn more than ${formatFileList([graded])}. If ${name} is not the work, remove it from the submission, and grade it again. The reason: ${sanitizeLine(reason, 1000)}`,
  );
}

/** Only the first stage gets the note, so that it appears once. */
function addNote(
  submission: Submission,
  attempts: readonly Attempt[],
  best?: LocatedFile,
): Submission {
  const names = formatFileList(attempts.map(({ found }) => found));
  const outcome = best
    ? `The best counts, which is ${formatFileList([best])}.`
    : 'The best counts.';
  const note = `The work was begun in several languages: ${names}. ${outcome}`;

  const exercises = new Map(submission.exercises);
  const [first] = exercises;
  if (first) {
    const [stage, program] = first;
    exercises.set(stage, { ...program, notes: [note, ...program.notes] });
  }
  return { ...submission, exercises };
}
