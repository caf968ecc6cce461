// The recorded runs of chapter 5.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { cutOffLeader } from './cut-off.ts';
import { figure7, figure7OneByOne } from './figure-7.ts';
import { figure8 } from './figure-8.ts';
import { conflictRepaired, lateRefusal, missingRepaired, onlyConflicts } from './repairs.ts';

export const scenarios: readonly Scenario[] = [
  conflictRepaired,
  onlyConflicts,
  figure7,
  figure7OneByOne,
  lateRefusal,
  figure8,
  cutOffLeader,
  missingRepaired,
];

export { replications, testScenarios } from './for-tests.ts';
