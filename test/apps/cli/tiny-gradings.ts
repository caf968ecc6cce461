// Like short-gradings.ts, but with only a handful of runs: the attacks, one run of each main goal,
// and the witnesses in short-plans.ts. Use these where the student's code has to run, but any true
// verdict will do. If the code need not run, use stub-gradings.ts.

import * as command from './command.ts';
import { shortGradingEnv, withShortGradings } from './short-gradings.ts';

export const tinyGradingEnv = { ...shortGradingEnv, TESTS_SHORT_PLANS: 'tiny' };

export const runCliIn = (cwd: string, args: readonly string[], extraEnv = {}) =>
  command.runCliIn(cwd, args, { ...tinyGradingEnv, ...extraEnv });

/** Makes the gradings in this process tiny until the work is done. */
export const withTinyGradings = <T>(work: () => Promise<T>) => withShortGradings(work, 'tiny');
