// The helpers that run the command, for tests of wording and plumbing: their gradings play only a few runs. Those miss many mistakes,
// so don't use them to test what a mistake costs, or that a design gets full marks.

import * as whole from './command.ts';
import { graded as gradedWhole } from './in-process.ts';
import { shortened } from './short-plans.js';

/** For the environment of a command. */
export const withShortPlans = {
  NODE_OPTIONS: `--require ${JSON.stringify(require.resolve('./short-plans.js'))}`,
};

export const typedIn = (cwd: string, args: readonly string[], more = {}) =>
  whole.typedIn(cwd, args, { ...withShortPlans, ...more });

export const watchIn: typeof whole.watchIn = (t, cwd, args) =>
  whole.watchIn(t, cwd, args, withShortPlans);

const plans = require('../../../lib/grader/judge/plans.ts');
const { planRuns } = plans;

/** Shortens the gradings in this process until the work is done. */
export function briefly<T>(work: () => Promise<T>): Promise<T> {
  plans.planRuns = shortened(planRuns);
  return work().finally(() => (plans.planRuns = planRuns));
}

export const graded = (...args: string[]) => briefly(() => gradedWhole(...args));
