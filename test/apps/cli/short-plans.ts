// Makes gradings fast by patching the grader from outside, since the product has no such option.
// A "plan" is the script and the seed of one run. This file must be loaded before the grader, so
// tools/run-tests.ts imports it, and short-gradings.ts has other processes preload it.

import type { Assignment } from '../../../lib/chapter/assignment.ts';
import type { Plan } from '../../../lib/grader/judge/plan.ts';
import type { planRuns } from '../../../lib/grader/judge/plans.ts';
import { wrapExport } from '../../wrap-export.ts';

/** `size` is that of the gradings in this thread: 'short', 'tiny', or undefined for whole ones. */
export const shortPlans = { size: process.env.TESTS_SHORT_PLANS, isPatched: false };

/** The first run of each script, and all "small cases", but no "heavy" run, which has long logs. */
const isInShort = ({ kind, seed }: Plan) => kind === 'small' || (seed === 0 && kind !== 'heavy');

/** These scripts expose the mistakes that the tests of the commands plant. */
const witnesses = [
  'one-vote-a-term',
  'duplicate-vote',
  'even-cluster',
  'two-digit-terms',
  'late-rejections',
  'deaf-leader',
];

/** The first run of the main goals and of the witnesses, and the scenarios of an own chapter. */
function isInTiny({ kind, seed, goal, script }: Plan, assignment: Assignment): boolean {
  if (kind !== 'fixed' || seed !== 0) return false;

  const { folder, scenarios, rubric } = assignment;
  const isOwnScenario = folder && scenarios.some(({ name }) => name === script.name);
  const isMainGoal = rubric.idea.some((each) => each === goal);
  return isOwnScenario || isMainGoal || witnesses.includes(script.name);
}

/** Wraps `planRuns` so that it keeps only the plans of the current size. */
export function wrap(original: typeof planRuns): typeof planRuns {
  shortPlans.isPatched = true;
  return (assignment, seed) => {
    const plans = original(assignment, seed);
    if (shortPlans.size === 'tiny') return plans.filter((plan) => isInTiny(plan, assignment));
    return shortPlans.size === 'short' ? plans.filter(isInShort) : plans;
  };
}

wrapExport('lib/grader/judge/plans', 'planRuns', import.meta.url);
