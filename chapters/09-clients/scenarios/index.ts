// The recorded runs of chapter 9.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { fullReplay } from './broken.ts';
import { noLeaseYet, readByLease, slowClock } from './leases.ts';
import { firstCommit, readTooEarly } from './new-leader.ts';
import { restartedVoter } from './promises.ts';
import { readByIndex, readWaits, staleRead } from './reads.ts';
import { executedOnce, sameAnswer, twiceInTheLog } from './sessions.ts';

export const scenarios: readonly Scenario[] = [
  executedOnce,
  twiceInTheLog,
  staleRead,
  readWaits,
  readTooEarly,
  slowClock,
  sameAnswer,
  noLeaseYet,
  fullReplay,
  restartedVoter,
  readByIndex,
  firstCommit,
  readByLease,
];

export { testScenarios } from './for-tests.ts';
