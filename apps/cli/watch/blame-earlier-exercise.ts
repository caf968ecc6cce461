// An exercise normally builds on our solutions of the earlier chapters. A `StudentRaft` is the same
// exercise on top of the student's own earlier exercises, so a failure may be caused by any of
// them. This file finds out which, by grading again with fewer of them, and words the result as an
// answer of `watch` (answer.ts).

import { isDeepStrictEqual } from 'node:util';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import {
  blameExercise,
  findChapterAtFault,
  findFaultyExercise,
  showsCodeFromExercises,
} from '../../../lib/exercise/faulty-exercise.ts';
import { formatChapterNumbers, describeAuthorship } from '../../../lib/exercise/authorship.ts';
import type { Report, TestResult } from '../../../lib/grader/report/report.ts';
import { findFailingTest } from '../../../lib/grader/exercise-status.ts';
import type { StudentRaft } from '../../grader/submission/build-on-own-exercises.ts';
import { buildSubmissionOpening } from '../../grader/student-runs.ts';
import type { Submission } from '../../grader/submission/types.ts';
import type { WatchAnswerBody } from './answer.ts';
import { buildFailureAnswer, buildTestProblem, buildPlainProblem } from './answer.ts';
import { withRuleHints } from './exercise.ts';

/** Grades with the same seed on each call. With `writesRun`, the failing run is saved to a file. */
export type Regrade = (submission: Submission, options: { writesRun: boolean }) => Promise<Report>;

/** A test that fails only because of an unwritten rule (a todo) doesn't count. */
const findFailure = ({ tests }: Report) => findFailingTest(tests, { excusesTodos: true });

/**
 * Returns a failure to show in place of the report's, in two cases: an earlier exercise causes the
 * failure, or the report quotes an earlier exercise although the node fails without it, too.
 */
export async function findEarlierMistake(
  chapter: Chapter,
  studentRaft: StudentRaft,
  report: Report,
  regrade: Regrade,
): Promise<WatchAnswerBody | undefined> {
  const originalFailure = findFailure(report);
  if (!originalFailure) return undefined;

  const { earlierExercises, source } = studentRaft;
  const originalProblem = buildTestProblem(originalFailure);

  // The search gives the `exercise` at fault, if there is one, and a `problem` that the node has
  // when it is built on just the earlier exercises in `carried`.
  const fault = await findFaultyExercise(earlierExercises, originalProblem, async (subset) => {
    const subsetReport = await regrade(studentRaft.withExercises(subset), { writesRun: false });
    const failure = findFailure(subsetReport);
    return failure && buildTestProblem(failure);
  });
  const { exercise } = fault;
  if (!exercise && !showsCodeFromExercises(earlierExercises, originalProblem)) return undefined;

  // The search saved no runs. If it has found another problem, grade once more to save that run.
  let submission = studentRaft.submission;
  let failure: TestResult | undefined = originalFailure;
  if (!isDeepStrictEqual(fault.problem, originalProblem)) {
    submission = studentRaft.withExercises(fault.carried);
    failure = findFailure(await regrade(submission, { writesRun: true }));
  }
  if (!failure) return undefined;

  const problem = exercise ? blameExercise(exercise, fault.problem, source) : fault.problem;
  const loadExercise = async () => (await buildSubmissionOpening(chapter, submission)).exercise;
  const answer = { ...buildFailureAnswer(failure, { loadExercise }), problem };

  // The hints come from the chapter with the mistake, which by default is the watched chapter.
  const blamedRule = failure.finding?.rule;
  const chapterForHints =
    findChapterAtFault({ exercise, problem }, source, gradedChapters) ?? chapter;
  return withRuleHints(answer, blamedRule === undefined ? [] : [blamedRule], chapterForHints);
}

/**
 * Tries a solved exercise on top of the student's earlier ones, and returns what there is to add to
 * the answer. That is undefined if no earlier exercise is begun.
 */
export async function checkWithEarlierExercises(
  chapter: Chapter,
  studentRaft: StudentRaft,
  regrade: Regrade,
): Promise<WatchAnswerBody | undefined> {
  const { authorship, earlierExercises } = studentRaft;
  const whoseRules = describeAuthorship(authorship);

  if (earlierExercises.length === 0) {
    // `standIns` says where our solution is used, and why. If the student has begun an exercise
    // that can't be used, that deserves an explanation.
    const isAnyBegun = authorship.standIns.some(({ why }) => why !== 'unwritten');
    if (!isAnyBegun) return undefined;
    return { kind: 'solved', problem: buildPlainProblem(whoseRules.join(' ')) };
  }

  const report = await regrade(studentRaft.submission, { writesRun: true });
  if (!findFailure(report)) {
    const chapters = formatChapterNumbers(earlierExercises.map((each) => each.chapter));
    const problem = buildPlainProblem(
      `Your node also works with your code from ${chapters}.`,
      ...whoseRules,
    );
    return { kind: 'solved', problem };
  }

  const mistake = await findEarlierMistake(chapter, studentRaft, report, regrade);
  const reassurance = `Chapter ${parseChapterNumber(chapter.name)} is solved, and the problem below costs no points.`;
  return mistake && { ...mistake, note: [reassurance, ...whoseRules].join(' ') };
}
