// Decides how far a student has come in the capstone, which is Raft from a blank file, graded in
// stages (milestones). A stage is graded only if the previous one is reached. This file finds the
// stage that holds back the rest, and the stage that the student should look at first.

import { safetyTest, listGradedTests } from '../../../lib/grader/score/score.ts';
import type { UnscoredResult } from '../../../lib/grader/report/manifest.ts';
import type { Report } from '../../../lib/grader/report/report.ts';
import { isPassed } from '../../../lib/grader/report/report.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';

type Results = readonly UnscoredResult[];

const passes = (stage: Assignment, testName: string, results: Results) =>
  results.some((test) => test.id === `${stage.name}/${testName}` && isPassed(test));

/**
 * Whether the stage is reached, so that the next one is graded. Its safety test decides, which
 * requires a node that is safe, has the stage's new idea, and keeps working. If any other test
 * could hold a node back, a harmless mistake in an early stage would cost more than losing data in
 * a late one.
 */
export const isReached = (stage: Assignment, results: Results): boolean =>
  passes(stage, safetyTest.name, results);

/**
 * Whether all of the stage's built-in tests pass. Tests that a course adds don't count, because a
 * student may never have seen them.
 */
export const isFlawless = (stage: Assignment, results: Results): boolean =>
  listGradedTests(stage).every(({ name }) => passes(stage, name, results));

/**
 * Finds the stage to work on: the first that is not reached, or else the first with a failed test.
 */
export const nextOf = (stages: readonly Assignment[], results: Results): Assignment | undefined =>
  stages.find((stage) => !isReached(stage, results)) ??
  stages.find((stage) => !isFlawless(stage, results));

/**
 * Makes a report on all stages point to the stage to work on, and say why later tests never ran.
 */
export function inStages(stages: readonly Assignment[], report: Report): Report {
  const next = nextOf(stages, report.tests);
  if (!next) return report;

  const isBlocking = !isReached(next, report.tests);
  const blockedStages = isBlocking ? stages.slice(stages.indexOf(next) + 1) : [];
  const tests = report.tests.map((test) => {
    // For a capstone, a test's `chapter` is the name of its stage.
    const isBlocked = blockedStages.some(({ name }) => name === test.chapter);
    return isBlocked ? { ...test, verdict: `never ran; ${next.title} comes first` } : test;
  });
  return { ...report, tests, mainChapter: next.name };
}
