// Every mistake of the zoo.

import type { Bug } from './bug.ts';
import { acknowledgments } from './acknowledgments.ts';
import { clients } from './clients.ts';
import { commit } from './commit.ts';
import { halfRight } from './half-right.ts';
import { hidden } from './hidden.ts';
import { lastEntry } from './last-entry.ts';
import { leftOut } from './left-out.ts';
import { majorities } from './majorities.ts';
import { members } from './members.ts';
import { paxosBugs } from './paxos.ts';
import { persistence } from './persistence.ts';
import { plain } from './plain.ts';
import { preVote } from './pre-vote.ts';
import { followerReads } from './follower-reads.ts';
import { reads } from './reads.ts';
import { replication } from './replication.ts';
import { roles } from './roles.ts';
import { sessions } from './sessions.ts';
import { snapshots } from './snapshots.ts';
import { stalls } from './stalls.ts';
import { timers } from './timers.ts';
import { together } from './together.ts';
import { tooMany } from './too-many.ts';
import { voting } from './voting.ts';

export const bugs: readonly Bug[] = [
  ...roles,
  ...timers,
  ...voting,
  ...replication,
  ...acknowledgments,
  ...commit,
  ...preVote,
  ...persistence,
  ...clients,
  ...paxosBugs,
  ...sessions,
  ...reads,
  ...followerReads,
  ...snapshots,
  ...members,
  ...majorities,
  ...tooMany,
  ...leftOut,
  ...stalls,
  ...halfRight,
  ...hidden,
  ...together,
  ...plain,
  ...lastEntry,
];
