// The recorded runs of chapter 6.

import type { Scenario } from '../../lib/chapter/scenario.ts';
import { figure8Committed, figure8NotCommitted } from './scenarios/figure-8.ts';
import { exactMajority, leaderStepsDown, oneWay } from './scenarios/quorum.ts';
import { healed, returns, twoSides } from './scenarios/two-sides.ts';

export const scenarios: readonly Scenario[] = [
  figure8NotCommitted,
  figure8Committed,
  leaderStepsDown,
  oneWay,
  exactMajority,
  twoSides,
  healed,
  returns,
];
