// The recorded runs of chapter 10.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { nobodyTakesOver } from './broken.ts';
import { emptyLog, endOfAnOldTerm, retryAfterSnapshot, startsFromSnapshot } from './compaction.ts';
import {
  crashBeforeSnapshot,
  crashWhileInstalling,
  logGoneFirst,
  receiverRestarts,
} from './crashes.ts';
import { formerLeader } from './leaders.ts';
import { beginsBefore, conflictGoes, oldSnapshot, suffixStays } from './overlap.ts';
import { compactionWaits, atTheEdge, snapshotInstead } from './sending.ts';
import { chunksTwice, mixedChunks, newerMeanwhile } from './trouble.ts';

export const scenarios: readonly Scenario[] = [
  startsFromSnapshot,
  logGoneFirst,
  atTheEdge,
  oldSnapshot,
  suffixStays,
  snapshotInstead,
  mixedChunks,
  retryAfterSnapshot,
  newerMeanwhile,
  emptyLog,
  nobodyTakesOver,
  beginsBefore,
  conflictGoes,
  endOfAnOldTerm,
  chunksTwice,
  receiverRestarts,
  formerLeader,
  compactionWaits,
  crashBeforeSnapshot,
  crashWhileInstalling,
];

export { testScenarios } from './for-tests.ts';
