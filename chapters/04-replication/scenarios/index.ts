// The recorded runs of chapter 4.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { conflict, neverCatchesUp } from './broken.ts';
import { countingCopies, entryBefore } from './checks.ts';
import { farBehind, oneEntry, overtaken, pastNine } from './entries.ts';
import { lostAfterCommit, lostBeforeCommit, olderLog } from './leaders.ts';

export const scenarios: readonly Scenario[] = [
  oneEntry,
  farBehind,
  entryBefore,
  overtaken,
  countingCopies,
  lostAfterCommit,
  olderLog,
  lostBeforeCommit,
  neverCatchesUp,
  conflict,
  pastNine,
];

export { testScenarios } from './for-tests.ts';
