// The helpers that run the command, for tests of wording and plumbing: their gradings play only a few runs. Those miss many mistakes,
// so don't use them to test what a mistake costs, or that a design gets full marks.

import * as whole from './command.ts';
import { gradeInProcess as gradedWhole } from './in-process.ts';
import { shortened } from './short-plans.js';

/** For the environment of a command. */
export const shortGradingEnv = {
  NODE_OPTIONS: `--require ${JSON.stringify(require.resolve('./short-plans.js'))}`,
};

export const runCliIn = (cwd: string, args: readonly string[], more = {}) =>
  whole.runCliIn(cwd, args, { ...shortGradingEnv, ...more });

export const startWatchIn: typeof whole.startWatchIn = (t, cwd, args) =>
  whole.startWatchIn(t, cwd, args, shortGradingEnv);

const plans = require('../../../lib/grader/judge/plans.ts');
const { planRuns } = plans;

/** Shortens the gradings in this process until the work is done. */
export function withShortGradings<T>(work: () => Promise<T>): Promise<T> {
  plans.planRuns = shortened(planRuns);
  return work().finally(() => (plans.planRuns = planRuns));
}

export const gradeBriefly = (...args: string[]) => withShortGradings(() => gradedWhole(...args));
