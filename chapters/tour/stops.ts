// The tour is the website's interactive introduction to Raft, for a programmer who has never heard
// of consensus. It is a list of stops, each a small puzzle on a simulated cluster, ordered so that
// the reader meets each problem before its rule has a name. Read the files in this order:
//
// 1. stop.ts defines a stop, and tracks a reader's progress through it.
// 2. play.ts runs the cluster, and records frames for the animation.
// 3. choices.ts builds the buttons, and copying.ts and rules.ts build the nodes.
// 4. leaders.ts, writes.ts, and challenge.ts hold the stops themselves.

import { challenge } from './challenge.ts';
import { election, majority, why } from './leaders.ts';
import type { Stop } from './stop.ts';
import { commit, cutOffLeader, heal, restriction } from './writes.ts';

export const stops: readonly Stop[] = [
  why,
  election,
  majority,
  commit,
  cutOffLeader,
  heal,
  restriction,
  challenge,
];
