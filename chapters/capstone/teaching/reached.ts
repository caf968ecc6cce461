// Decides how far a student has come in the capstone, which is Raft from a blank file, graded in
// stages (milestones). This file decides which stages are graded, which of them earn points, and
// which one the student should look at first.

import { safetyTest, listGradedTests } from '../../../lib/grader/score/score.ts';
import type { Report, TestResult, UnscoredResult } from '../../../lib/grader/report/report.ts';
import { isPassed } from '../../../lib/grader/report/report.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';

type Results = readonly UnscoredResult[];

const passes = (stage: Assignment, testName: string, results: Results) =>
  results.some((test) => test.id === `${stage.name}/${testName}` && isPassed(test));

/**
 * Whether the stage is reached, so that the student can move on. Its safety test decides, which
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
 * Finds a goal that measures the stage's new idea, and that the node has not passed. A course
 * waives such a goal by giving no points for it.
 */
const findMissedMainGoal = (stage: Assignment, tests: readonly TestResult[]) =>
  stage.rubric.idea.find(({ name }) =>
    tests.some(
      (test) => test.id === `${stage.name}/${name}` && !isPassed(test) && test.maxPoints > 0,
    ),
  );

/**
 * Whether the grading goes on after this stage. It does even if the node is unsafe, or else a whole
 * Raft with one slip in its elections would earn less than a node that only elects.
 */
export const allowsNextStage = (stage: Assignment, tests: readonly TestResult[]): boolean =>
  findMissedMainGoal(stage, tests) === undefined;

/**
 * Completes a report on all stages, in which those that were not graded have `missing` tests. The
 * result points to the stage to work on, and has points only for the stages that count.
 */
export function inStages(stages: readonly Assignment[], report: Report): Report {
  const next = nextOf(stages, report.tests);
  if (!next) return report;

  // For a capstone, a test's `chapter` is the name of its stage.
  const wasGraded = ({ name }: Assignment) =>
    report.tests.some(({ chapter, status }) => chapter === name && status !== 'missing');
  const lastGraded = stages.findLast((stage) => stage === next || wasGraded(stage)) ?? next;
  const ungraded = stages.slice(stages.indexOf(lastGraded) + 1);

  // A stage repeats the goals of earlier ones. So beyond a stage that is not reached, it counts
  // only with its main goal. Otherwise, a node without a disk would earn points for Restart.
  const missedGoal = lastGraded !== next && findMissedMainGoal(lastGraded, report.tests);

  const tests = report.tests.map((test) => {
    if (ungraded.some(({ name }) => name === test.chapter)) {
      return { ...test, verdict: `never ran; ${lastGraded.title} comes first` };
    }
    return missedGoal && test.chapter === lastGraded.name
      ? discardResult(test, `not counted until it passes "${missedGoal.title}"`)
      : test;
  });
  return { ...report, tests, mainChapter: next.name };
}

/** A timeout stays on record, because a faster machine might have let the stage count. */
function discardResult(test: TestResult, verdict: string): TestResult {
  const { id, name, chapter, maxPoints, milliseconds, visibility, filesRead } = test;
  const { doubt, wasTooSlow } = test;
  const result = { status: 'missing', points: 0, maxPoints, verdict, details: '' } as const;
  return {
    id,
    name,
    chapter,
    ...result,
    milliseconds,
    ...(visibility && { visibility }),
    ...(filesRead && { filesRead }),
    ...(doubt !== undefined && { doubt }),
    ...(wasTooSlow && { wasTooSlow }),
  };
}
