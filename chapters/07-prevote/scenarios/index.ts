// The recorded runs of chapter 7.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { behind } from './out-of-date.ts';
import { cleanPreVote, outvoted, wonAndLost } from './pre-votes.ts';
import { forgottenVote, returnsInPeace, stalled, unstalled } from './stickiness.ts';

export const scenarios: readonly Scenario[] = [
  returnsInPeace,
  cleanPreVote,
  stalled,
  unstalled,
  behind,
  outvoted,
  forgottenVote,
  wonAndLost,
];

export { testScenarios } from './for-tests.ts';
