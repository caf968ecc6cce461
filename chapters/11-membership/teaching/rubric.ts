// How chapter 11 is graded.

import { lostEntry, needlessElections, staleRead, twoLeaders } from '../../../lib/checks/harms.ts';
import {
  changesOverlap,
  configurationIsLatest,
  everyGroupCommits,
  leaderIsLeftInPeace,
  leaderStaysUntilRemoved,
  newVotersHaveCaughtUp,
  oneChangeAtATime,
  removedLeaderLeaves,
  snapshotHoldsMembers,
} from '../../../lib/checks/properties/membership.ts';
import { departure, difference, unsafe } from '../../../lib/checks/stakes.ts';
import {
  noChangeDuringTransfer,
  noLeaseAfterTransfer,
  obeysCurrentLeader,
  successorGetsVotes,
  successorIsComplete,
  successorIsVoter,
  transferKeepsDeadline,
} from '../../../lib/checks/properties/transfer.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import { leaseWithLearners, usesLeases } from '../../../lib/trials/liveness/clients.ts';
import { constantChanges } from '../../../lib/trials/liveness/constant-changes.ts';
import { shortLogs } from '../../../lib/trials/liveness/snapshots.ts';
import {
  changesOfMembers,
  lastOfTwo,
  newMemberLeads,
  removeAndAdd,
  unreachableNode,
} from '../../../lib/trials/liveness/membership.ts';
import { removalUnderWrites } from '../../../lib/trials/liveness/stalled-changes.ts';
import { stormsWithChanges } from '../../../lib/trials/liveness/survive-storms.ts';
import { underLoad } from '../../../lib/trials/liveness/transfers.ts';
import { rivalOfSuccessor } from '../../../lib/trials/safety/rival-candidates.ts';
import { compactsDisk, rubric as before } from '../../10-snapshots/teaching/rubric.ts';

export const membership: Feature = {
  abilities: { changes: true },
  checks: [
    unsafe(configurationIsLatest, twoLeaders),
    unsafe(oneChangeAtATime, lostEntry),
    unsafe(changesOverlap, twoLeaders),
    unsafe(everyGroupCommits, lostEntry),
    unsafe(snapshotHoldsMembers, twoLeaders),
    departure(leaderStaysUntilRemoved, 'A change of members is left unfinished.'),
    departure(
      removedLeaderLeaves,
      'The machine of a removed leader cannot be shut down without an outage.',
    ),
    departure(newVotersHaveCaughtUp, 'The cluster may have to wait for a new voter to catch up.'),
    departure(leaderIsLeftInPeace, needlessElections),
  ],
  goals: [
    changesOfMembers,
    unreachableNode,
    newMemberLeads,
    lastOfTwo,
    stormsWithChanges,
    constantChanges,
  ],
  furtherRuns: [{ goal: changesOfMembers, script: removalUnderWrites }],
  shortRuns: [leaseWithLearners],
};

const failedTransfer = 'Leadership goes to a node that cannot take it.';

const transfer: Feature = {
  abilities: { transfers: true },
  shortRuns: [rivalOfSuccessor],
  checks: [
    unsafe(noLeaseAfterTransfer, staleRead),
    unsafe(obeysCurrentLeader, staleRead, usesLeases),
    departure(obeysCurrentLeader, needlessElections),
    departure(successorIsComplete, failedTransfer),
    difference(successorIsVoter, failedTransfer),
    departure(successorGetsVotes, 'The chosen node cannot win its election.'),
    // The lesson of commit 140f19b3 allowed these two, so they cost no points.
    difference(transferKeepsDeadline, 'An administrator who keeps asking stops the cluster.'),
    difference(noChangeDuringTransfer, 'The successor may depose the leader, and then lose.'),
  ],
  goals: [underLoad],
};

export const rubric = rubricOf([...before.features, membership, transfer], {
  idea: [removeAndAdd],
  checks: [compactsDisk],
  goals: [shortLogs],
});
