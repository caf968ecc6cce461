// A quick first answer for a live screen: only the small cases and the shortest runs, up to the first failure. Most mistakes show in them.
// They are among the runs of the whole grading, so a node that fails here fails there. Points cannot be known from them.

import type { Assignment } from '../../chapter/assignment.ts';
import type { Verdict } from './verdict.ts';
import type { Plan } from './plans.ts';
import { planRuns } from './plans.ts';
import { playPlan } from './play.ts';

/** The step budget of a smoke test, about a tenth of the longest grading. Nine of ten known mistakes show within it. */
const maxSteps = 3000;

/** The options that make `assess` run only a smoke test. */
export const buildSmokeTestOptions = (assignment: Assignment) => ({
  plans: shortestPlans(assignment),
  stopsAtFailure: true,
});

/** False if the node breaks the contract, has an unwritten rule, or used up its limits. Only the full grading reports those. */
export const isConclusiveVerdict = ({ contract, gap, exhausted }: Verdict): boolean =>
  contract === undefined && gap === undefined && exhausted === undefined;

/** Caches the plans by assignment name, because `watch` needs them after every save. */
const shortest = new Map<string, readonly Plan[]>();

/** The length of a run is the number of steps that it takes with our own node. */
function shortestPlans(assignment: Assignment): readonly Plan[] {
  const { name, node, rubric } = assignment;
  const known = shortest.get(name);
  if (known) return known;
  const lengthOf = (plan: Plan) =>
    playPlan(plan, node, rubric, { checks: [], maxThrows: 1 }).acts.length;
  let steps = 0;
  // Without the drawn runs, the seed makes no difference.
  const all = planRuns(assignment, 0).map((plan, place) => ({ ...plan, place }));
  const others = all
    .filter(({ kind }) => kind === 'fixed')
    .map((plan) => ({ plan, length: lengthOf(plan) }))
    .sort((one, other) => one.length - other.length)
    .filter(({ length }) => (steps += length) <= maxSteps)
    .map(({ plan }) => plan);
  // In the order of the whole grading, so that both show the same smallest case.
  const plans = [...all.filter(({ kind }) => kind === 'small'), ...others];
  shortest.set(name, plans);
  return plans;
}
