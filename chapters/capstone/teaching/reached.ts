// How far a capstone gets: which failure holds back the later milestones, and which one to look at first.

import { safetyTest, listGradedTests } from '../../../lib/grader/score/score.ts';
import type { UnscoredResult } from '../../../lib/grader/report/manifest.ts';
import type { Report } from '../../../lib/grader/report/report.ts';
import { isPassed } from '../../../lib/grader/report/report.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';

type Results = readonly UnscoredResult[];

const passes = (stage: Assignment, name: string, results: Results) =>
  results.some((test) => test.id === `${stage.name}/${name}` && isPassed(test));

/**
 * Whether the next stage is graded. The points for safety take a node that is safe, has the stage's new idea, and keeps working.
 * If any other test could hold a node back, a harmless mistake in an early stage would cost more than losing data in a late one.
 */
export const isReached = (stage: Assignment, results: Results): boolean =>
  passes(stage, safetyTest.name, results);

/** Only our tests decide, because a student may never have seen those of a course. */
export const isFlawless = (stage: Assignment, results: Results): boolean =>
  listGradedTests(stage).every(({ name }) => passes(stage, name, results));

/** The stage to work on: the one that holds back the rest, or else the first in which a test fails. */
export const nextOf = (stages: readonly Assignment[], results: Results): Assignment | undefined =>
  stages.find((stage) => !isReached(stage, results)) ??
  stages.find((stage) => !isFlawless(stage, results));

/** The report on all stages, which says where to begin, and why some never ran. */
export function inStages(stages: readonly Assignment[], report: Report): Report {
  const next = nextOf(stages, report.tests);
  if (!next) return report;
  const later = isReached(next, report.tests) ? [] : stages.slice(stages.indexOf(next) + 1);
  const tests = report.tests.map((test) =>
    later.some(({ name }) => name === test.chapter)
      ? { ...test, verdict: `never ran; ${next.title} comes first` }
      : test,
  );
  return { ...report, tests, mainChapter: next.name };
}
