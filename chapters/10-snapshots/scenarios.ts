// The recorded runs of chapter 10.

import type { Scenario } from '../../lib/chapter/scenario.ts';
import { nobodyTakesOver } from './scenarios/broken.ts';
import {
  emptyLog,
  endOfAnOldTerm,
  retryAfterSnapshot,
  startsFromSnapshot,
} from './scenarios/compaction.ts';
import {
  crashBeforeSnapshot,
  crashWhileInstalling,
  logGoneFirst,
  receiverRestarts,
} from './scenarios/crashes.ts';
import { formerLeader } from './scenarios/leaders.ts';
import { beginsBefore, conflictGoes, oldSnapshot, suffixStays } from './scenarios/overlap.ts';
import { compactionWaits, atTheEdge, snapshotInstead } from './scenarios/sending.ts';
import { chunksTwice, mixedChunks, newerMeanwhile } from './scenarios/trouble.ts';

export const scenarios: readonly Scenario[] = [
  startsFromSnapshot,
  crashBeforeSnapshot,
  logGoneFirst,
  retryAfterSnapshot,
  snapshotInstead,
  atTheEdge,
  emptyLog,
  endOfAnOldTerm,
  suffixStays,
  conflictGoes,
  beginsBefore,
  chunksTwice,
  receiverRestarts,
  crashWhileInstalling,
  oldSnapshot,
  newerMeanwhile,
  compactionWaits,
  mixedChunks,
  formerLeader,
  nobodyTakesOver,
];
