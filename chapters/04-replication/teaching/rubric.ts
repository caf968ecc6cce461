// How chapter 4 is graded. A feature lists checks (properties that must hold at every step), goals
// (to be reached by a deadline), and runs that test them. Later chapters inherit the features, but
// not the second argument of `rubricOf`, in which `idea` names the goals that measure this
// chapter's new idea. The wrapper of a check says how serious a violation is: from most to least,
// `guarantee`, `unsafe`, `departure`, or `difference` (see lib/checks/stakes.ts).

import {
  answersFollowCommit,
  answersFollowApplying,
  appliesInOrder,
  clientsAreSentToLeaders,
  committedEntriesAreKept,
  machinesAgree,
  onlyOwnClientsAreAnswered,
} from '../../../lib/checks/properties/state-machine.ts';
import { machineFollowsLog } from '../../../lib/checks/properties/client.ts';
import { newerTermKeepsTimer } from '../../../lib/checks/properties/election.ts';
import {
  commitIndexOnlyGrows,
  commitIsInLog,
  entriesComeFromLeaders,
  followersNeverCommitAhead,
  onlyConflictsTruncate,
  onlyLeadersCreateEntries,
  onlyLeadersReplicate,
} from '../../../lib/checks/properties/follower.ts';
import {
  differentCommands,
  differentLogs,
  lostEntry,
  wastedMessages,
  wrongAnswer,
} from '../../../lib/checks/harms.ts';
import {
  acknowledgmentsAdvanceNextIndex,
  commitNeedsMajority,
  commitNeedsOwnTerm,
  halfDoesNotCommit,
  matchIndexIsReset,
  matchIndexIsReplicated,
  matchIndexOnlyGrows,
  matchIndexStartsAtZero,
  nextIndexAfterMatchIndex,
  staleRepliesAreIgnored,
} from '../../../lib/checks/properties/leader.ts';
import {
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  stateMachineSafety,
} from '../../../lib/checks/properties/log.ts';
import {
  staleEntriesAreRejected,
  electionRestriction,
} from '../../../lib/checks/properties/rpc-handling.ts';
import {
  heartbeatsGetConsistencyCheck,
  onlyMatchingEntriesCommit,
} from '../../../lib/checks/properties/heartbeat.ts';
import {
  replicationHasNoLivelock,
  nextIndexIsInRange,
} from '../../../lib/checks/properties/append-replies.ts';
import { departure, difference, guarantee, unsafe } from '../../../lib/checks/stakes.ts';
import { finishesAtOnce } from '../../../lib/checks/properties/advisory.ts';
import { extraRun, fixedRun, goalRun, smallRun } from '../../../lib/chapter/graded-run.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import {
  constantWrites,
  leaderQuorums,
  singleFaults,
} from '../../../lib/trials/liveness/bare-majority.ts';
import { farBehind } from '../../../lib/trials/safety/far-behind.ts';
import { lateRejections, excessiveBackoff } from '../../../lib/trials/safety/late-rejections.ts';
import {
  longerButOlder,
  replicates,
  successorCommits,
} from '../../../lib/trials/liveness/replication.ts';
import { divergentTail } from '../../../lib/trials/safety/divergent-tail.ts';
import { smallCommits, smallResends, smallVotes } from '../../../lib/trials/safety/small-cases.ts';
import { steadyLeader } from '../../../lib/trials/liveness/steady-leader.ts';
import { rubric as previousRubric } from '../../03-voting/teaching/rubric.ts';
import { advanceCommitIndex, applyCommitted } from '../committing.ts';

const wrongState = 'A state machine can end up with the wrong values.';

const replication: Feature = {
  // What the simulated runs may ask of a node that has this feature.
  abilities: { commands: true },
  checks: [
    guarantee(leaderAppendOnly, 'A leader overwrites its own entries.'),
    guarantee(logMatching, differentLogs),
    guarantee(leaderCompleteness, lostEntry),
    guarantee(stateMachineSafety, differentCommands),
    unsafe(electionRestriction, lostEntry),
    unsafe(staleEntriesAreRejected, lostEntry),
    unsafe(matchIndexIsReset, lostEntry),
    unsafe(matchIndexIsReplicated, lostEntry),
    unsafe(staleRepliesAreIgnored, lostEntry),
    unsafe(commitNeedsMajority, lostEntry),
    unsafe(onlyConflictsTruncate, lostEntry),
    unsafe(committedEntriesAreKept, lostEntry),
    unsafe(onlyLeadersCreateEntries, differentLogs),
    unsafe(entriesComeFromLeaders, lostEntry),
    unsafe(followersNeverCommitAhead, differentCommands),
    unsafe(commitIsInLog, differentCommands),
    unsafe(onlyMatchingEntriesCommit, differentCommands),
    unsafe(appliesInOrder, wrongState),
    unsafe(machineFollowsLog, wrongState),
    unsafe(machinesAgree, wrongState),
    unsafe(answersFollowCommit, wrongAnswer),
    departure(
      heartbeatsGetConsistencyCheck,
      'A follower tells its leader that their logs match, although they do not.',
    ),
    departure(onlyLeadersReplicate, 'A node that does not lead acts as if it did.'),
    departure(
      matchIndexStartsAtZero,
      'A new leader assumes, without proof, that a follower has some of its entries.',
    ),
    departure(matchIndexOnlyGrows, wastedMessages),
    departure(acknowledgmentsAdvanceNextIndex, wastedMessages),
    departure(nextIndexIsInRange, 'A leader can lose its place in the log of a follower.'),
    departure(commitIndexOnlyGrows, 'A node forgets that an entry is committed.'),
    departure(answersFollowApplying, 'A client is answered too early.'),
    departure(clientsAreSentToLeaders, 'A client is not told where the leader is.'),
    difference(replicationHasNoLivelock, wastedMessages),
    difference(
      halfDoesNotCommit,
      'The leader commits an entry that only half of the nodes store. That is safe with fixed members, but the paper asks for a majority.',
    ),
    // Figure 2 lets a late rejection lower nextIndex.
    difference(nextIndexAfterMatchIndex, 'The leader sends some entries twice.'),
    difference(
      newerTermKeepsTimer,
      'A candidate whose log is too old to win can keep the others from trying, so an election can take long.',
    ),
    difference(onlyOwnClientsAreAnswered, 'A node answers a client that has not asked it.'),
  ],
  runs: [
    smallRun(smallCommits),
    smallRun(smallResends),
    goalRun(longerButOlder),
    fixedRun(divergentTail),
    fixedRun(lateRejections),
    fixedRun(excessiveBackoff),
    fixedRun(farBehind),
    extraRun(singleFaults, steadyLeader),
    extraRun(constantWrites, steadyLeader),
    extraRun(leaderQuorums, steadyLeader),
  ],
};

/**
 * Checks that a node applies all committed entries in one step. This check is not inherited: a
 * chapter lists it if its exercise asks for the rule apply-committed.
 */
export const appliesAtOnce = difference(
  finishesAtOnce(applyCommitted),
  'A node does not apply all its committed entries at once, so it falls far behind after many writes.',
);

export const rubric = rubricOf([...previousRubric.features, replication], {
  idea: [replicates],
  checks: [
    appliesAtOnce,
    difference(
      finishesAtOnce(advanceCommitIndex),
      'A leader does not commit at once all the entries that a majority has stored, so its clients have to wait for a later event.',
    ),
  ],
  runs: [
    // From chapter 5 on, `smallRepairs` takes over, whose runs go on from the vote to the repair.
    smallRun(smallVotes),
    goalRun(successorCommits),
  ],
  // Until chapter 6, the protocol itself violates this property, and can lose a committed entry
  // (Fig. 8). Whatever goes wrong after such a violation is not the student's fault.
  tolerates: commitNeedsOwnTerm,
});
