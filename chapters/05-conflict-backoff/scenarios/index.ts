// The recorded runs of chapter 5.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { cutOffLeader } from './cut-off.ts';
import { figure7, figure7OneByOne } from './figure-7.ts';
import { figure8 } from './figure-8.ts';
import { conflictRepaired, lateRefusal, missingRepaired, onlyConflicts } from './repairs.ts';

export const scenarios: readonly Scenario[] = [
  missingRepaired,
  conflictRepaired,
  onlyConflicts,
  lateRefusal,
  figure7,
  figure7OneByOne,
  cutOffLeader,
  figure8,
];

export { replications, testScenarios } from './for-tests.ts';
