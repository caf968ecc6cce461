// The recorded runs of chapter 6.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { figure8Committed, figure8NotCommitted } from './figure-8.ts';
import { exactMajority, leaderStepsDown, oneWay } from './quorum.ts';
import { healed, returns, twoSides } from './two-sides.ts';

export const scenarios: readonly Scenario[] = [
  figure8NotCommitted,
  figure8Committed,
  leaderStepsDown,
  twoSides,
  healed,
  oneWay,
  returns,
  exactMajority,
];

export { testScenarios } from './for-tests.ts';
