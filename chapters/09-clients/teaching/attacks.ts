// The attacks on the exercise of chapter 9, in the order in which a student meets them.

import { earlyLease, electionDuringLease, expiredLease } from './attacks/leases.ts';
import { lateReply, newLeader, replacedLeader } from './attacks/reads.ts';
import { duplicateEntry, lateCommand } from './attacks/sessions.ts';

export const attacks = [
  duplicateEntry,
  lateCommand,
  replacedLeader,
  newLeader,
  lateReply,
  expiredLease,
  earlyLease,
  electionDuringLease,
];
