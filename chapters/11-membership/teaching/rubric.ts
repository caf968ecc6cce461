// How chapter 11 is graded: by the features of chapter 10, by membership changes, and by leadership
// transfers. A feature lists checks, which must hold at every step, goals, which the cluster must
// reach in time, and the runs that test them (see lib/chapter/rubric.ts). A check is wrapped in its
// severity (see lib/checks/stakes.ts).

import { lostEntry, needlessElections, staleRead, twoLeaders } from '../../../lib/checks/harms.ts';
import {
  changesOverlap,
  configurationIsLatest,
  commitNeedsJointQuorum,
  candidatesDoNotDisruptLeader,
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
  staleTimeoutNowIsIgnored,
  successorGetsVotes,
  successorHasCaughtUp,
  successorIsVoter,
  transferKeepsDeadline,
} from '../../../lib/checks/properties/transfer.ts';
import { extraRun, fixedRun, goalRun } from '../../../lib/chapter/graded-run.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import { leaseWithLearners, usesLeases } from '../../../lib/trials/safety/stale-reads.ts';
import { constantChanges } from '../../../lib/trials/liveness/constant-changes.ts';
import {
  deposedDuringChange,
  deposedDuringTransfer,
} from '../../../lib/trials/liveness/deposed-leaders.ts';
import { halfSentChanges } from '../../../lib/trials/liveness/half-sent-changes.ts';
import { requestsBeforeChanges } from '../../../lib/trials/liveness/requests-before-changes.ts';
import { logCompaction } from '../../../lib/trials/liveness/snapshots.ts';
import {
  changesOfMembers,
  twoNodeChanges,
  newMemberLeads,
  removeAndAdd,
  unreachableNode,
} from '../../../lib/trials/liveness/membership.ts';
import { removalUnderWrites } from '../../../lib/trials/liveness/stalled-changes.ts';
import { stormsWithChanges } from '../../../lib/trials/liveness/survive-storms.ts';
import { transferUnderLoad } from '../../../lib/trials/liveness/transfers.ts';
import { discardedConfiguration } from '../../../lib/trials/safety/discarded-configuration.ts';
import { rivalOfTransferTarget } from '../../../lib/trials/safety/rival-candidates.ts';
import { compactsDisk, rubric as previousRubric } from '../../10-snapshots/teaching/rubric.ts';

export const membership: Feature = {
  abilities: { changes: true },
  checks: [
    unsafe(configurationIsLatest, twoLeaders),
    unsafe(oneChangeAtATime, lostEntry),
    unsafe(changesOverlap, twoLeaders),
    unsafe(commitNeedsJointQuorum, lostEntry),
    unsafe(snapshotHoldsMembers, twoLeaders),
    departure(leaderStaysUntilRemoved, 'A membership change is left unfinished.'),
    departure(
      removedLeaderLeaves,
      'The machine of a removed leader cannot be shut down without an outage.',
    ),
    departure(newVotersHaveCaughtUp, 'The cluster might have to wait for a new voter to catch up.'),
    departure(candidatesDoNotDisruptLeader, needlessElections),
  ],
  runs: [
    goalRun(changesOfMembers),
    goalRun(unreachableNode),
    goalRun(newMemberLeads),
    goalRun(twoNodeChanges),
    goalRun(stormsWithChanges),
    goalRun(constantChanges),
    fixedRun(leaseWithLearners),
    extraRun(removalUnderWrites, changesOfMembers),
    extraRun(deposedDuringChange, changesOfMembers),
    extraRun(halfSentChanges, changesOfMembers),
    extraRun(requestsBeforeChanges, changesOfMembers),
    extraRun(discardedConfiguration),
  ],
};

const failedTransfer = 'Leadership goes to a node that cannot take it.';

const transfer: Feature = {
  abilities: { transfers: true },
  checks: [
    unsafe(noLeaseAfterTransfer, staleRead),
    // Obeying a stale TimeoutNow is unsafe for a node that uses leases, and otherwise disruptive.
    unsafe(staleTimeoutNowIsIgnored, staleRead, usesLeases),
    departure(staleTimeoutNowIsIgnored, needlessElections),
    departure(successorHasCaughtUp, failedTransfer),
    difference(successorIsVoter, failedTransfer),
    departure(successorGetsVotes, 'The target of a leadership transfer cannot win its election.'),
    // A version of the lesson (commit 140f19b3) allowed what the next two checks forbid, so they
    // cost no points.
    difference(
      transferKeepsDeadline,
      'Repeated requests for a leadership transfer stall the cluster.',
    ),
    difference(
      noChangeDuringTransfer,
      'The target of a transfer might depose the leader, and then lose the election.',
    ),
  ],
  runs: [
    goalRun(transferUnderLoad),
    fixedRun(rivalOfTransferTarget),
    extraRun(deposedDuringTransfer, transferUnderLoad),
  ],
};

/** The points for safety require the `idea` goals. Later chapters inherit only the features. */
export const rubric = rubricOf([...previousRubric.features, membership, transfer], {
  idea: [removeAndAdd],
  checks: [compactsDisk],
  runs: [goalRun(logCompaction)],
});
