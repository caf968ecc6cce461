// The table with which the grader explains a failed run. A requirement pairs a property (a demand
// of the paper that is checked after every step) with the rule that is responsible for it. The
// order matters: if a step violates several requirements, the first is named. The guarantees of
// Figure 3 that span nodes are not here, because the step that violates one is rarely at fault.
//
// The options are defined with `Requirement`. In short:
// - `needs`: the requirement applies only if the assignment grades this property.
// - `explains`: a violation may also explain any safety failure (`unsafety`) or any failure at all
//   (`anything`), or else nothing but an exception (`only throws`).
// - `isEarlier`: a violation cites two steps, and the earlier one is to blame.
// - `isShared`: the blame may lie with the sender of the reply that the node is handling. A node
//   defines its own reply fields, so we can't tell a wrong value from a misread one.

import * as apply from '../../lib/checks/properties/state-machine.ts';
import * as client from '../../lib/checks/properties/client.ts';
import * as disks from '../../lib/checks/requirements/disks.ts';
import * as election from '../../lib/checks/properties/election.ts';
import * as follower from '../../lib/checks/properties/follower.ts';
import * as followers from '../../lib/checks/requirements/followers.ts';
import * as heartbeat from '../../lib/checks/properties/heartbeat.ts';
import * as leader from '../../lib/checks/properties/leader.ts';
import * as leaders from '../../lib/checks/requirements/leaders.ts';
import * as log from '../../lib/checks/properties/log.ts';
import * as majorities from '../../lib/checks/requirements/majorities.ts';
import * as membership from '../../lib/checks/properties/membership.ts';
import * as message from '../../lib/checks/properties/rpc-handling.ts';
import * as persistence from '../../lib/checks/properties/persistence.ts';
import * as preVote from '../../lib/checks/properties/pre-vote.ts';
import * as read from '../../lib/checks/properties/read.ts';
import * as reply from '../../lib/checks/properties/append-replies.ts';
import * as servers from '../../lib/checks/requirements/servers.ts';
import * as snapshot from '../../lib/checks/properties/snapshot.ts';
import * as snapshots from '../../lib/checks/requirements/snapshots.ts';
import * as transfer from '../../lib/checks/properties/transfer.ts';
import * as vote from '../../lib/checks/properties/vote-counting.ts';
import { leadersHearQuorum } from '../../lib/checks/properties/check-quorum.ts';
import type { Breach, Requirement } from '../../lib/checks/requirements/requirement.ts';
import type { Property } from '../../lib/checks/property.ts';
import * as responsible from './responsible-rules.ts';

/** `rule` is a rule's name, or a function that picks the candidates from the violating step. */
const requirement = (
  property: Property,
  rule: string | Requirement['rules'],
  options?: Partial<Requirement>,
): Requirement => ({
  property,
  rules: typeof rule === 'string' ? () => [rule] : rule,
  ...options,
});

/** A requirement that applies only to the assignments that grade its property. */
const graded: typeof requirement = (property, rule, options) =>
  requirement(property, rule, { needs: property, ...options });

/**
 * Two requirements that trace a violation of `needs` back to its origin: a change of the field that
 * was not written to disk, or a write of the wrong value.
 */
const diskRequirements = (
  field: disks.PersistentField,
  needs: Property,
  rules: Requirement['rules'],
) =>
  [disks.changeIsWritten, disks.writeMatchesMemory].map((traceBack) =>
    requirement(traceBack(field, needs), rules, { needs, isEarlier: true }),
  );

/**
 * If a leader keeps its followers' progress under another name, we can't tell whether it has
 * miscounted or a follower has misreported.
 */
const lacksMatchIndex = ({ state }: Breach) => !state.matchIndex;

export const requirements: readonly Requirement[] = [
  // Terms and elections
  requirement(servers.newerTermDeposes, 'adopt-newer-term', { explains: 'anything' }),
  requirement(servers.newerTermFreesVote, 'adopt-newer-term', { explains: 'anything' }),
  requirement(servers.refusedPreVoteTeachesTerm, 'adopt-newer-term'),
  requirement(servers.requestVoteDescribesLog, () => ['request-votes', 'start-election'], {
    explains: 'anything',
  }),
  graded(election.termNeverDecreasesWhileRunning, responsible.ofTerm),
  graded(election.newerTermIsAdopted, 'adopt-newer-term', { explains: 'unsafety' }),
  graded(message.staleEntriesAreRejected, 'refuse-stale-leader'),
  graded(message.staleLeadersChangeNothing, 'refuse-stale-leader', { explains: 'unsafety' }),
  graded(preVote.staleLeadersAreToldTheTerm, 'refuse-stale-leader'),
  graded(message.staleCandidatesGetNoVote, 'refuse-stale-candidate', { explains: 'unsafety' }),
  graded(message.repliesCarryCurrentTerm, responsible.handler),
  requirement(servers.votesCarryCurrentTerm, 'grant-vote', {
    needs: message.repliesCarryCurrentTerm,
    explains: 'unsafety',
  }),
  graded(reply.staleRejectionsDoNotDepose, 'adopt-newer-term'),
  graded(persistence.startsFromDisk, responsible.handler),
  graded(persistence.restartsAsFollower, responsible.handler, { explains: 'unsafety' }),
  requirement(servers.restartCommitsNothing, responsible.handler, { explains: 'unsafety' }),
  graded(election.electionsStartTerms, responsible.ofVote, { explains: 'unsafety' }),
  graded(election.candidateVotesForItself, responsible.ofTerm, { explains: 'unsafety' }),
  graded(message.electionRestriction, 'grant-vote'),
  graded(election.oneVotePerTerm, responsible.ofVote, { explains: 'unsafety' }),
  graded(election.voteIsKept, responsible.handler, { explains: 'unsafety' }),
  requirement(servers.votesAreRecorded, 'grant-vote', { explains: 'unsafety' }),
  graded(vote.leadersAreElected, responsible.ofElection),
  graded(election.candidatesDoNotGiveUpEarly, responsible.handler),
  graded(election.voterResetsTimer, 'grant-vote'),
  graded(election.refusalKeepsTimer, responsible.handler),
  graded(message.timeoutsStartElections, () => ['start-pre-vote', 'start-election']),
  requirement(servers.upToDateLogsGetVotes, 'grant-vote', { needs: message.votesAreNotRefused }),
  graded(message.votesAreNotRefused, 'grant-vote'),
  graded(message.leadersAreFollowed, 'follow-leader'),
  graded(message.newLeaderSendsHeartbeats, 'become-leader'),
  graded(election.roleTimerIsRunning, responsible.ofTerm),
  requirement(servers.majoritiesElect, 'become-leader'),
  requirement(servers.leadersStartNoElection, 'start-election'),
  requirement(leaders.heartbeatsReachAll, 'send-heartbeats'),
  graded(leadersHearQuorum, 'step-down', { isEarlier: true }),
  requirement(majorities.leadersWithQuorumStay, 'step-down'),
  graded(preVote.preVotesChangeNothing, 'grant-pre-vote'),
  graded(preVote.preVotesPredictVotes, 'grant-pre-vote'),
  graded(preVote.electionsNeedPreVotes, 'start-election'),
  requirement(majorities.preVoteMajoritiesCampaign, 'count-pre-vote', {
    isEarlier: true,
    isShared: () => true,
  }),

  // Snapshots
  graded(snapshot.lastIncludedTermIsCorrect, responsible.ofSnapshot, { explains: 'anything' }),
  graded(snapshot.oldSnapshotsChangeNothing, 'skip-old-snapshot'),
  graded(snapshot.snapshotKeepsLogSuffix, 'discard-log'),
  graded(snapshot.snapshotsReplaceConflicts, 'discard-log'),
  requirement(servers.logsFollowSnapshots, 'discard-log', { explains: 'unsafety' }),
  graded(snapshot.snapshotCoversLog, responsible.ofSnapshot),
  graded(snapshot.snapshotIsApplied, responsible.ofSnapshot, {
    explains: 'unsafety',
    isEarlier: true,
  }),
  requirement(followers.entriesKeepTheirIndex, 'skip-discarded', { explains: 'unsafety' }),
  graded(snapshot.chunkResetsElectionTimer, 'follow-snapshot-leader'),
  requirement(snapshots.neededSnapshotsAreInstalled, 'install-snapshot', { isEarlier: true }),

  // Replication
  graded(log.leaderAppendOnly, responsible.handler),
  graded(follower.onlyLeadersCreateEntries, responsible.handler),
  graded(follower.entriesComeFromLeaders, responsible.handler),
  graded(follower.onlyLeadersReplicate, responsible.handler),
  requirement(servers.appendEntriesDescribesLog, 'send-heartbeats', { explains: 'anything' }),
  requirement(servers.prevLogIndexIsNotNegative, responsible.handler, {
    explains: 'unsafety',
    isEarlier: true,
    isShared: () => true,
  }),
  requirement(followers.mismatchIsRejected, 'check-consistency', { explains: 'unsafety' }),
  graded(heartbeat.heartbeatsGetConsistencyCheck, 'check-consistency', { explains: 'unsafety' }),
  requirement(followers.conflictIsDeleted, () => ['truncate-conflict', 'refuse-conflict'], {
    explains: 'unsafety',
  }),
  graded(follower.onlyConflictsTruncate, responsible.ofLog),
  requirement(followers.matchingEntriesAreKept, responsible.ofLog, { explains: 'unsafety' }),
  requirement(followers.newEntriesAreAppended, responsible.ofLog, { explains: 'unsafety' }),
  requirement(followers.matchIsAccepted, responsible.ofRejection),
  requirement(followers.requestsGetReplies, 'acknowledge'),
  graded(leader.matchIndexIsReset, 'become-leader'),
  graded(leader.matchIndexStartsAtZero, 'become-leader', { explains: 'unsafety' }),
  graded(leader.staleRepliesAreIgnored, responsible.handler),
  graded(leader.matchIndexIsReplicated, responsible.ofProgress, { isShared: () => true }),
  graded(leader.matchIndexOnlyGrows, responsible.handler),
  graded(leader.acknowledgmentsAdvanceNextIndex, responsible.handler),
  graded(reply.nextIndexIsInRange, responsible.handler, { isShared: () => true }),
  requirement(leaders.nextIndexNeverLeavesRange, responsible.handler, { explains: 'only throws' }),
  requirement(leaders.commandsAreAppended, 'append-command', { isEarlier: true }),
  requirement(leaders.rejectionsBackUp, responsible.ofEndlessRejection, { isShared: () => true }),
  requirement(leaders.acceptanceAdvancesNextIndex, 'count-acknowledgment', {
    isShared: () => true,
  }),
  requirement(leaders.missingEntriesAreSent, 'send-heartbeats', { isEarlier: true }),

  // Committing and applying
  graded(leader.commitNeedsMajority, responsible.ofEarlyCommit, { isShared: lacksMatchIndex }),
  graded(leader.commitNeedsOwnTerm, 'advance-commit-index'),
  graded(membership.commitNeedsJointQuorum, responsible.ofEarlyCommit, {
    isShared: lacksMatchIndex,
  }),
  graded(follower.followersNeverCommitAhead, responsible.ofCommit),
  graded(heartbeat.onlyMatchingEntriesCommit, responsible.ofCommit),
  graded(follower.commitIsInLog, responsible.ofCommit),
  graded(follower.commitIndexOnlyGrows, responsible.ofCommit),
  graded(apply.appliesInOrder, responsible.ofMachine),
  graded(client.machineFollowsLog, responsible.ofMachine),
  graded(apply.machinesAgree, responsible.ofMachine),
  graded(snapshot.snapshotMatchesAppliedState, responsible.ofSnapshot),
  graded(apply.answersFollowCommit, responsible.ofAnswer),
  graded(apply.answersFollowApplying, responsible.ofAnswer),
  graded(apply.clientsAreSentToLeaders, 'append-command'),
  requirement(leaders.majoritiesCommit, 'advance-commit-index', {
    isEarlier: true,
    isShared: lacksMatchIndex,
  }),
  requirement(followers.commitsAreLearned, 'learn-commit-index'),
  requirement(followers.commitsAreApplied, 'apply-committed'),
  requirement(leaders.commandsAreAnswered, 'apply-committed', { isEarlier: true }),

  // The disk
  ...diskRequirements('currentTerm', persistence.persistedBeforePromised, responsible.ofTerm),
  ...diskRequirements('votedFor', persistence.persistedBeforePromised, responsible.ofVote),
  ...diskRequirements('log', persistence.persistedBeforePromised, responsible.ofLog),
  ...diskRequirements('log', persistence.committedIsOnDisk, responsible.ofLog),
  ...diskRequirements('currentTerm', persistence.termIsWrittenFirst, responsible.ofTerm),
  graded(persistence.voteStaysOnDisk, responsible.ofTerm),
  graded(persistence.entriesStayOnDisk, responsible.ofLog),
  graded(persistence.logOnDiskIsInOrder, responsible.ofLog),
  graded(persistence.commitIndexNeedsEntries, responsible.ofCommit),

  // Clients
  graded(client.answersMatchFirstExecution, responsible.ofAnswer),
  graded(read.readsAreConfirmed, responsible.ofRead),
  graded(client.readsAreFresh, responsible.ofStaleRead),

  // Changes of members
  graded(membership.configurationIsLatest, 'use-configuration'),
  graded(membership.oneChangeAtATime, responsible.ofChange),
  graded(membership.changesOverlap, responsible.ofOverlap),
  graded(membership.snapshotHoldsMembers, responsible.ofSnapshot),
  graded(membership.leaderStaysUntilRemoved, 'resign'),
  graded(membership.removedLeaderLeaves, 'resign'),
  graded(membership.newVotersHaveCaughtUp, responsible.ofOverlap),
  graded(membership.candidatesDoNotDisruptLeader, 'disregard-candidate'),
  graded(transfer.noLeaseAfterTransfer, 'read-by-lease'),
  graded(transfer.staleTimeoutNowIsIgnored, 'obey-timeout-now'),
  graded(transfer.successorHasCaughtUp, 'send-timeout-now'),
  graded(transfer.successorGetsVotes, 'disregard-candidate'),
];
