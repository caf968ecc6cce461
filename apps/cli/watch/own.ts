// Grades an exercise on top of the student's earlier ones, and finds the chapter that makes it fail.

import { isDeepStrictEqual } from 'node:util';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { chapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import {
  blameExercise,
  chapterAtFault,
  findFaultyExercise,
  showsCodeOf,
} from '../../../lib/exercise/faulty-exercise.ts';
import { formatChapterNumbers, describeStudentShare } from '../../../lib/exercise/share.ts';
import type { Report } from '../../../lib/grader/report/report.ts';
import { failingTestIn } from '../../../lib/grader/exercise-status.ts';
import type { OwnRaft } from '../../grader/submission/earlier-exercises.ts';
import { openingOf } from '../../grader/own-runs.ts';
import type { Submission } from '../../grader/submission/submissions.ts';
import type { AnswerBody } from './answer.ts';
import { aboutFailure, problemOf, saying } from './answer.ts';
import { withHints } from './exercise.ts';

/** Each call has the same seed. */
export type Regrade = (submission: Submission, options: { writesRun: boolean }) => Promise<Report>;

const failureIn = ({ tests }: Report) => failingTestIn(tests, { excusesTodos: true });

/** The failure to tell in place of a report's, if an earlier exercise brings it in, or if the report blames one without proof. */
export async function earlierMistake(
  chapter: Chapter,
  own: OwnRaft,
  report: Report,
  regrade: Regrade,
): Promise<AnswerBody | undefined> {
  const withAll = failureIn(report);
  if (!withAll) return undefined;
  const { exercise, carried, problem } = await findFaultyExercise(
    own.carried,
    problemOf(withAll),
    async (some) => {
      const failure = failureIn(await regrade(own.on(some), { writesRun: false }));
      return failure && problemOf(failure);
    },
  );
  if (!exercise && !showsCodeOf(own.carried, problemOf(withAll))) return undefined;
  const shown = own.on(carried);
  const isSame = isDeepStrictEqual(problem, problemOf(withAll));
  const test = isSame ? withAll : failureIn(await regrade(shown, { writesRun: true }));
  if (!test) return undefined;
  const told = exercise ? blameExercise(exercise, problem, own.source) : problem;
  const finding = {
    ...aboutFailure(
      test,
      async () => (await openingOf(chapter, isSame ? own.submission : shown)).exercise,
    ),
    problem: told,
  };
  const faulty = chapterAtFault({ exercise, problem: told }, own.source, gradedChapters) ?? chapter;
  return withHints(finding, [test.finding?.rule ?? []].flat(), faulty);
}

/** What there is to add once a chapter is solved. Undefined if no earlier exercise is begun. */
export async function triedOnOwn(
  chapter: Chapter,
  own: OwnRaft,
  regrade: Regrade,
): Promise<AnswerBody | undefined> {
  const share = describeStudentShare(own.share);
  if (own.carried.length === 0) {
    const isBegun = own.share.standIns.some(({ why }) => why !== 'unwritten');
    return isBegun ? { kind: 'solved', problem: saying(share.join(' ')) } : undefined;
  }
  const report = await regrade(own.submission, { writesRun: true });
  if (!failureIn(report)) {
    const yours = formatChapterNumbers(own.carried.map((each) => each.chapter));
    return { kind: 'solved', problem: saying(`It also works on your ${yours}.`, ...share) };
  }
  const mistake = await earlierMistake(chapter, own, report, regrade);
  const solved = `Chapter ${chapterNumber(chapter.name)} is solved, and what follows costs no points.`;
  return mistake && { ...mistake, note: [solved, ...share].join(' ') };
}
