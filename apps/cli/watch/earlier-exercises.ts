// Grades an exercise on top of the student's earlier ones, and finds the chapter that makes it fail.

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
import type { Report } from '../../../lib/grader/report/report.ts';
import { findFailingTest } from '../../../lib/grader/exercise-status.ts';
import type { StudentRaft } from '../../grader/submission/earlier-exercises.ts';
import { buildSubmissionOpening } from '../../grader/student-runs.ts';
import type { Submission } from '../../grader/submission/submissions.ts';
import type { WatchAnswerBody } from './answer.ts';
import { buildFailureAnswer, buildTestProblem, buildPlainProblem } from './answer.ts';
import { withRuleHints } from './exercise.ts';

/** Each call has the same seed. */
export type Regrade = (submission: Submission, options: { writesRun: boolean }) => Promise<Report>;

const failureIn = ({ tests }: Report) => findFailingTest(tests, { excusesTodos: true });

/** The failure to tell in place of a report's, if an earlier exercise brings it in, or if the report blames one without proof. */
export async function findEarlierMistake(
  chapter: Chapter,
  own: StudentRaft,
  report: Report,
  regrade: Regrade,
): Promise<WatchAnswerBody | undefined> {
  const withAll = failureIn(report);
  if (!withAll) return undefined;
  const { exercise, carried, problem } = await findFaultyExercise(
    own.earlierExercises,
    buildTestProblem(withAll),
    async (some) => {
      const failure = failureIn(await regrade(own.withExercises(some), { writesRun: false }));
      return failure && buildTestProblem(failure);
    },
  );
  if (!exercise && !showsCodeFromExercises(own.earlierExercises, buildTestProblem(withAll))) {
    return undefined;
  }
  const shown = own.withExercises(carried);
  const isSame = isDeepStrictEqual(problem, buildTestProblem(withAll));
  const test = isSame ? withAll : failureIn(await regrade(shown, { writesRun: true }));
  if (!test) return undefined;
  const told = exercise ? blameExercise(exercise, problem, own.source) : problem;
  const finding = {
    ...buildFailureAnswer(
      test,
      async () => (await buildSubmissionOpening(chapter, isSame ? own.submission : shown)).exercise,
    ),
    problem: told,
  };
  const faulty =
    findChapterAtFault({ exercise, problem: told }, own.source, gradedChapters) ?? chapter;
  return withRuleHints(finding, [test.finding?.rule ?? []].flat(), faulty);
}

/** What there is to add once a chapter is solved. Undefined if no earlier exercise is begun. */
export async function checkWithEarlierExercises(
  chapter: Chapter,
  own: StudentRaft,
  regrade: Regrade,
): Promise<WatchAnswerBody | undefined> {
  const share = describeAuthorship(own.authorship);
  if (own.earlierExercises.length === 0) {
    const isBegun = own.authorship.standIns.some(({ why }) => why !== 'unwritten');
    return isBegun ? { kind: 'solved', problem: buildPlainProblem(share.join(' ')) } : undefined;
  }
  const report = await regrade(own.submission, { writesRun: true });
  if (!failureIn(report)) {
    const yours = formatChapterNumbers(own.earlierExercises.map((each) => each.chapter));
    return {
      kind: 'solved',
      problem: buildPlainProblem(`It also works on your ${yours}.`, ...share),
    };
  }
  const mistake = await findEarlierMistake(chapter, own, report, regrade);
  const solved = `Chapter ${parseChapterNumber(chapter.name)} is solved, and what follows costs no points.`;
  return mistake && { ...mistake, note: [solved, ...share].join(' ') };
}
