// The attacks on the exercise of chapter 10, in the order in which a student meets them.

import { foreignChunk, misplacedChunk } from './attacks/chunks.ts';
import { unappliedEntry } from './attacks/compacting.ts';
import { conflictingLog, lateSnapshot, longerLog, wrongEntries } from './attacks/installing.ts';

export const attacks = [
  unappliedEntry,
  misplacedChunk,
  foreignChunk,
  longerLog,
  conflictingLog,
  wrongEntries,
  lateSnapshot,
];
