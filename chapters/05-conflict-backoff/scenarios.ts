// The recorded runs of chapter 5.

import type { Scenario } from '../../lib/chapter/scenario.ts';
import { cutOffLeader } from './scenarios/cut-off.ts';
import { figure7, figure7OneByOne } from './scenarios/figure-7.ts';
import { figure8 } from './scenarios/figure-8.ts';
import {
  conflictRepaired,
  lateRefusal,
  missingRepaired,
  onlyConflicts,
} from './scenarios/repairs.ts';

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
