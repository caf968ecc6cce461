// The attacks on the exercise of chapter 5, in the order in which a student meets them.

import { lateEntries, lateRejection } from './attacks/late-messages.ts';
import { hintOfConflict, hintOfShortLog, longWayBack, sharedTerm } from './attacks/long-logs.ts';

export const attacks = [
  lateEntries,
  hintOfShortLog,
  hintOfConflict,
  longWayBack,
  sharedTerm,
  lateRejection,
];
