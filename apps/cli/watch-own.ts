// Grades an exercise on top of the student's earlier ones, and finds the chapter that makes it fail.

import { gradedChapters } from '../../chapters/chapters.ts';
import { chapterNumber } from '../../lib/chapter/files.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { formatChapterNumbers, describeStudentShare } from '../../lib/exercise/share.ts';
import type { Report } from '../../lib/grader/report/report.ts';
import { mainFailureOf } from '../../lib/grader/report/report.ts';
import type { OwnRaft } from '../grader/carried.ts';
import { openingOf } from '../grader/own-runs.ts';
import type { Submission } from '../grader/submissions.ts';
import type { Finding } from './watch-answer.ts';
import { aboutFailure, problemOf, saying } from './watch-answer.ts';
import { withHints } from './watch-exercise.ts';

/** Each call has the same seed. */
export type Regrade = (submission: Submission, options: { writesRun: boolean }) => Promise<Report>;

const failureIn = ({ tests }: Report) => mainFailureOf(tests.filter((each) => !each.waitsForTodo));

/**
 * The failure in a report, if an earlier exercise brings it in. A rule may have parts from five chapters, so its name doesn't tell
 * which. This bisects for the first exercise with which the node fails.
 */
export async function earlierMistake(
  chapter: Chapter,
  own: OwnRaft,
  report: Report,
  regrade: Regrade,
): Promise<Finding | undefined> {
  const withAll = failureIn(report);
  if (!withAll) return undefined;
  let [passing, failing, first] = [-1, own.carried.length, withAll];
  while (failing - passing > 1) {
    // Most mistakes are in the chapter at hand, so the first try is without any earlier one.
    const count = passing < 0 ? 0 : Math.floor((passing + failing) / 2);
    const failure = failureIn(await regrade(own.onFirst(count), { writesRun: false }));
    if (failure) [failing, first] = [count, failure];
    else passing = count;
  }
  const exercise = own.carried[failing - 1];
  const earlier = gradedChapters.find(({ name }) => name === exercise?.chapter);
  if (!exercise || !earlier) return undefined;
  // With mistakes in two chapters, the report may be about the later one.
  const isSame = first.finding?.rule === withAll.finding?.rule;
  const shown = isSame ? own.submission : own.onFirst(failing);
  const test = isSame ? withAll : (failureIn(await regrade(shown, { writesRun: true })) ?? first);
  const problem = problemOf(test);
  const its = problem.code.filter(({ file }) => file === exercise.name);
  const where = its.length > 0 ? '' : `, ${exercise.name}`;
  const finding = {
    ...aboutFailure(test, async () => (await openingOf(chapter, shown)).exercise),
    problem: {
      ...problem,
      says: `It fails with your chapter ${chapterNumber(earlier.name)}${where}. ${problem.says}`,
      code: [...new Set([...its, ...problem.code])],
    },
  };
  return withHints(finding, [test.finding?.rule ?? []].flat(), earlier);
}

/** What there is to add once a chapter is solved. Undefined if no earlier exercise is begun. */
export async function triedOnOwn(
  chapter: Chapter,
  own: OwnRaft,
  regrade: Regrade,
): Promise<Finding | undefined> {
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
