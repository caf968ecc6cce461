// The recorded runs of chapter 9.

import type { Scenario } from '../../lib/chapter/scenario.ts';
import { fullReplay } from './scenarios/broken.ts';
import { noLeaseYet, readByLease, slowClock } from './scenarios/leases.ts';
import { firstCommit, readTooEarly } from './scenarios/new-leader.ts';
import { restartedVoter } from './scenarios/promises.ts';
import { readByIndex, readWaits, staleRead } from './scenarios/reads.ts';
import { executedOnce, sameAnswer, twiceInTheLog } from './scenarios/sessions.ts';

export const scenarios: readonly Scenario[] = [
  executedOnce,
  twiceInTheLog,
  sameAnswer,
  staleRead,
  readWaits,
  readByIndex,
  readTooEarly,
  firstCommit,
  readByLease,
  noLeaseYet,
  restartedVoter,
  slowClock,
  fullReplay,
];
