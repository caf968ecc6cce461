// The first stage of an answer for somebody who waits: only the small cases and the shortest runs, up to the first failure. Most mistakes show in them.
// They are among the runs of the whole grading, so a node that fails here fails there. Points cannot be known from them.

import type { Assignment } from '../../chapter/assignment.ts';
import type { Verdict } from './verdict.ts';
import type { Plan } from './plans.ts';
import { planRuns } from './plans.ts';
import { play } from './play.ts';

/** About a tenth of the longest grading. Nine of ten known mistakes show within so many steps. */
const maxSteps = 3000;

/** The options with which `assess` takes a first look. */
export const smokeTestOptions = (assignment: Assignment) => ({
  plans: shortestPlans(assignment),
  stopsAtFailure: true,
});

/** Whether a first look has something to tell. What keeps a node from being judged is left to the whole grading. */
export const canBeJudged = ({ contract, gap, exhausted }: Verdict): boolean =>
  contract === undefined && gap === undefined && exhausted === undefined;

/** By the name of the assignment. Each save asks for them again. */
const shortest = new Map<string, readonly Plan[]>();

/** The length of a run is the number of steps that it takes with our own node. */
function shortestPlans(assignment: Assignment): readonly Plan[] {
  const { name, node, rubric } = assignment;
  const known = shortest.get(name);
  if (known) return known;
  const lengthOf = (plan: Plan) =>
    play(plan, node, rubric, { checks: [], maxThrows: 1 }).acts.length;
  let steps = 0;
  // Without the drawn runs, the seed makes no difference.
  const all = planRuns(assignment, 0);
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
