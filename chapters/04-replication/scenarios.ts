// The recorded runs of chapter 4.

import type { Scenario } from '../../lib/chapter/scenario.ts';
import { conflict, neverCatchesUp } from './scenarios/broken.ts';
import { countingCopies, entryBefore } from './scenarios/checks.ts';
import { farBehind, oneEntry, overtaken, pastNine } from './scenarios/entries.ts';
import { lostAfterCommit, lostBeforeCommit, olderLog } from './scenarios/leaders.ts';

export const scenarios: readonly Scenario[] = [
  oneEntry,
  farBehind,
  entryBefore,
  overtaken,
  countingCopies,
  lostBeforeCommit,
  lostAfterCommit,
  olderLog,
  pastNine,
  neverCatchesUp,
  conflict,
];
