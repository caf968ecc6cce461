// The recorded runs of chapter 5.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { cutOffLeader } from './cut-off.ts';
import { figure7, figure7OneByOne } from './figure-7.ts';
import { figure8 } from './figure-8.ts';
import { conflictRepaired, lateRefusal, missingRepaired, onlyConflicts } from './repairs.ts';
import { writeSurvives } from './write-survives.ts';

/** A repair copies entries from earlier terms, which the chapter's own node would commit too soon. */
const asInRealRaft = (repair: Scenario): Scenario => ({ ...repair, variant: 'own-term-commits' });

export const scenarios: readonly Scenario[] = [
  asInRealRaft(conflictRepaired),
  asInRealRaft(onlyConflicts),
  asInRealRaft(figure7),
  figure7OneByOne,
  asInRealRaft(lateRefusal),
  figure8,
  cutOffLeader,
  asInRealRaft(missingRepaired),
  asInRealRaft(writeSurvives),
];

export { replications, testScenarios } from './for-tests.ts';
