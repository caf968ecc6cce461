// How chapter 8 is graded. A feature lists checks (properties that must hold at every step), goals
// (to be reached by a deadline), and runs that test them. Later chapters inherit the features, but
// not the second argument of `rubricOf`, in which `idea` names the goals that measure this
// chapter's new idea. The wrapper of a check says how serious a violation is: from most to least,
// `guarantee`, `unsafe`, `departure`, or `difference` (see lib/checks/stakes.ts).

import {
  differentCommands,
  differentLogs,
  lostEntry,
  twoLeaders,
} from '../../../lib/checks/harms.ts';
import {
  commitIndexNeedsEntries,
  committedIsOnDisk,
  entriesStayOnDisk,
  logOnDiskIsInOrder,
  ownVoteIsWrittenFirst,
  restartsAsFollower,
  startsFromDisk,
  termIsWrittenFirst,
  voteStaysOnDisk,
  persistedBeforePromised,
} from '../../../lib/checks/properties/persistence.ts';
import { departure, difference, unsafe } from '../../../lib/checks/stakes.ts';
import {
  leaderWritesBeforeSending,
  staleVoteIsClearedOnDisk,
} from '../../../lib/checks/properties/advisory.ts';
import { extraRun, goalRun, smallRun } from '../../../lib/chapter/graded-run.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import { followerRestarts, powerFailure } from '../../../lib/trials/liveness/restarts.ts';
import { steadyLeader } from '../../../lib/trials/liveness/steady-leader.ts';
import { stormsWithRestarts } from '../../../lib/trials/liveness/survive-storms.ts';
import { interruptedVotes } from '../../../lib/trials/safety/interrupted-votes.ts';
import { smallRestarts } from '../../../lib/trials/safety/small-cases.ts';
import { rubric as previousRubric } from '../../07-prevote/teaching/rubric.ts';

/** The checks of persistence that the rubric of Paxos (chapter 12) uses, too. */
export const promisesOnDisk = [
  unsafe(persistedBeforePromised, 'After a crash, a node can break a promise.'),
  unsafe(startsFromDisk, 'After a crash, a node can break a promise.'),
  departure(termIsWrittenFirst, 'After a crash, a node forgets a term that others have heard of.'),
  departure(
    restartsAsFollower,
    'After a crash, a node resumes its old role instead of starting as a follower.',
  ),
];

export const persistence: Feature = {
  // What the simulated runs may ask of a node that has this feature.
  abilities: { restarts: true },
  checks: [
    ...promisesOnDisk,
    difference(ownVoteIsWrittenFirst, 'After a crash, a candidate forgets that it has voted.'),
    unsafe(committedIsOnDisk, lostEntry),
    unsafe(entriesStayOnDisk, lostEntry),
    unsafe(voteStaysOnDisk, twoLeaders),
    unsafe(commitIndexNeedsEntries, differentCommands),
    unsafe(logOnDiskIsInOrder, differentLogs),
  ],
  runs: [
    smallRun(smallRestarts),
    goalRun(powerFailure),
    extraRun(followerRestarts, steadyLeader),
    extraRun(interruptedVotes),
  ],
};

export const rubric = rubricOf([...previousRubric.features, persistence], {
  idea: [powerFailure],
  checks: [
    difference(
      leaderWritesBeforeSending,
      'A leader sends entries before it writes them. That is safe, as long as it writes them before it counts its own copy (thesis §10.2.1).',
    ),
    difference(
      staleVoteIsClearedOnDisk,
      'A node writes a new term to disk without clearing its old vote there, so after a crash it refuses votes that it could grant.',
    ),
  ],
  runs: [goalRun(stormsWithRestarts)],
});
