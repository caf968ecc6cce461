// A smoke test gives a student a quick first answer while the full grading takes its time. It plays
// only the "small" runs, which enumerate tiny cases, and the shortest "fixed" runs, which are the
// same for everybody. It stops at the first failure. These runs are part of the full grading, so a
// node that fails here fails there, too. Most mistakes show up in them, but they give no points.

import type { Assignment } from '../../chapter/assignment.ts';
import type { Verdict } from './verdict.ts';
import type { Plan } from './plan.ts';
import { planRuns } from './plans.ts';
import { playPlan } from './play.ts';

/**
 * The step budget of a smoke test, about a tenth of the longest grading. Nine of ten known mistakes
 * show within it.
 */
const maxSteps = 3000;

/** The options that make `assess` run only a smoke test. */
export const buildSmokeTestOptions = (assignment: Assignment) => ({
  plans: selectSmokeTestPlans(assignment),
  stopsAtFailure: true,
});

/**
 * False if the node breaks the contract, has an unwritten rule, or used up its limits. Only the
 * full grading reports those.
 */
export const isConclusiveVerdict = ({ contract, gap, exhausted }: Verdict): boolean =>
  contract === undefined && gap === undefined && exhausted === undefined;

/** The lengths of the runs, which take long to measure, and which `watch` needs after each save. */
const stepsByRun = new Map<string, number>();

/** The length of a run is the number of steps that it takes with the reference node. */
function countSteps(plan: Plan, { name, node, rubric }: Assignment): number {
  const key = JSON.stringify([name, plan.place, plan.script.name, plan.seed]);
  const steps =
    stepsByRun.get(key) ?? playPlan(plan, node, rubric, { checks: [], maxThrows: 1 }).acts.length;
  stepsByRun.set(key, steps);
  return steps;
}

function selectSmokeTestPlans(assignment: Assignment): readonly Plan[] {
  // The seed affects only the runs of the kind `drawn`, which a smoke test leaves out.
  const allPlans = planRuns(assignment, 0).map((plan, position) => ({ ...plan, place: position }));

  // The small cases keep the order of the full grading, so that both report the same smallest case.
  const plans = allPlans.filter(({ kind }) => kind === 'small');

  const shortestFirst = allPlans
    .filter(({ kind, isExtra }) => kind === 'fixed' && !isExtra)
    .map((plan) => ({ plan, steps: countSteps(plan, assignment) }))
    .sort((a, b) => a.steps - b.steps);

  let totalSteps = 0;
  for (const { plan, steps } of shortestFirst) {
    totalSteps += steps;
    if (totalSteps > maxSteps) break;
    plans.push(plan);
  }
  return plans;
}
