// The recorded runs of chapter 7.

import type { Scenario } from '../../lib/chapter/scenario.ts';
import { behind } from './scenarios/out-of-date.ts';
import { cleanPreVote, outvoted, wonAndLost } from './scenarios/pre-votes.ts';
import { forgottenVote, returnsInPeace, stalled, unstalled } from './scenarios/stickiness.ts';

export const scenarios: readonly Scenario[] = [
  cleanPreVote,
  returnsInPeace,
  outvoted,
  wonAndLost,
  behind,
  stalled,
  unstalled,
  forgottenVote,
];
