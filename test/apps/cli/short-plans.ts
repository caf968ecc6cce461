// Makes gradings fast by patching the grader from outside, since the product has no such option.
// A "plan" is the script and the seed of one run. This file must be loaded before the grader, so
// tools/run-tests.ts imports it, and short-gradings.ts has other processes preload it.

import type { Plan } from '../../../lib/grader/judge/plan.ts';
import type { planRuns } from '../../../lib/grader/judge/plans.ts';
import { wrapExport } from '../../wrap-export.ts';

/** Whether gradings in this thread are short. */
export const shortPlans = { isOn: process.env.TESTS_SHORT_PLANS === '1', isPatched: false };

/**
 * Wraps `planRuns` so that it keeps only the first run of each script. It keeps all of the "small
 * cases", which are short, and none of the "heavy" runs, which have long logs.
 */
export function wrap(original: typeof planRuns): typeof planRuns {
  shortPlans.isPatched = true;
  const isKept = ({ kind, seed }: Plan) => kind === 'small' || (seed === 0 && kind !== 'heavy');
  return (...given) => (shortPlans.isOn ? original(...given).filter(isKept) : original(...given));
}

wrapExport('lib/grader/judge/plans', 'planRuns', import.meta.url);
