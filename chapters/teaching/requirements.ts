// The lines by which a failing run is explained, each with the rule whose job it is. If a step breaks several, the first is named.
// The guarantees of Figure 3 that span nodes are not here: the step that violates one is rarely the one at fault.

import * as apply from '../../lib/checks/properties/state-machine.ts';
import * as client from '../../lib/checks/properties/client.ts';
import * as election from '../../lib/checks/properties/election.ts';
import * as follower from '../../lib/checks/properties/follower.ts';
import * as followers from '../../lib/checks/requirements/followers.ts';
import * as heartbeat from '../../lib/checks/properties/heartbeat.ts';
import * as leader from '../../lib/checks/properties/leader.ts';
import * as leaders from '../../lib/checks/requirements/leaders.ts';
import * as log from '../../lib/checks/properties/log.ts';
import * as membership from '../../lib/checks/properties/membership.ts';
import * as message from '../../lib/checks/properties/rpc-handling.ts';
import * as persistence from '../../lib/checks/properties/persistence.ts';
import * as preVote from '../../lib/checks/properties/pre-vote.ts';
import * as read from '../../lib/checks/properties/read.ts';
import * as reply from '../../lib/checks/properties/append-replies.ts';
import * as servers from '../../lib/checks/requirements/servers.ts';
import * as snapshot from '../../lib/checks/properties/snapshot.ts';
import * as transfer from '../../lib/checks/properties/transfer.ts';
import * as vote from '../../lib/checks/properties/vote-counting.ts';
import { leadersHearQuorum } from '../../lib/checks/properties/check-quorum.ts';
import type { Breach, Requirement } from '../../lib/checks/requirements/requirement.ts';
import type { Property } from '../../lib/checks/property.ts';
import * as culprit from './responsible-rules.ts';

const requirement = (
  property: Property,
  rule: string | Requirement['rules'],
  more?: Partial<Requirement>,
): Requirement => ({
  property,
  rules: typeof rule === 'string' ? () => [rule] : rule,
  ...more,
});

/** A line that is also a check of some rubrics, and applies only there. */
const graded: typeof requirement = (property, rule, more) =>
  requirement(property, rule, { needs: property, ...more });

const unwritten = (field: servers.Persistent, needs: Property, rules: Requirement['rules']) =>
  requirement(servers.changeIsWritten(field, needs), rules, { needs, isEarlier: true });

const hidesProgress = ({ state }: Breach) => !state.matchIndex;

export const requirements: readonly Requirement[] = [
  // Terms and elections
  requirement(servers.newerTermDeposes, 'adopt-newer-term', { explains: 'anything' }),
  requirement(servers.newerTermFreesVote, 'adopt-newer-term', { explains: 'anything' }),
  requirement(servers.candidatesTellTheTruth, () => ['request-votes', 'start-election'], {
    explains: 'anything',
  }),
  graded(election.termIsKept, culprit.ofTerm),
  graded(election.newerTermIsAdopted, 'adopt-newer-term', { explains: 'unsafety' }),
  graded(message.staleEntriesAreRejected, 'refuse-stale-leader'),
  graded(message.staleLeadersChangeNothing, 'refuse-stale-leader', { explains: 'unsafety' }),
  graded(preVote.newerTermIsTold, 'refuse-stale-leader'),
  graded(message.votesGoToCurrentTerms, 'refuse-stale-candidate', { explains: 'unsafety' }),
  graded(message.repliesTellTheTerm, culprit.handler),
  requirement(servers.votesTellTheTerm, 'grant-vote', {
    needs: message.repliesTellTheTerm,
    explains: 'unsafety',
  }),
  graded(reply.oldRepliesDoNoHarm, 'adopt-newer-term'),
  graded(persistence.startsFromDisk, culprit.handler),
  graded(persistence.restartsAsFollower, culprit.handler, { explains: 'unsafety' }),
  requirement(servers.commitIndexStartsOver, culprit.handler, { explains: 'unsafety' }),
  graded(election.electionsStartTerms, culprit.ofVote, { explains: 'unsafety' }),
  graded(election.candidateVotesForItself, culprit.ofTerm, { explains: 'unsafety' }),
  graded(message.votesGoToGoodLogs, 'grant-vote'),
  graded(election.oneVotePerTerm, culprit.ofVote, { explains: 'unsafety' }),
  graded(election.voteIsKept, culprit.handler, { explains: 'unsafety' }),
  requirement(servers.votesAreRecorded, 'grant-vote', { explains: 'unsafety' }),
  graded(vote.leadersAreElected, culprit.ofElection),
  graded(election.candidatesWait, 'count-vote'),
  graded(election.voterResetsTimer, 'grant-vote'),
  graded(election.refusalKeepsTimer, culprit.handler),
  graded(message.timeoutsStartElections, () => ['start-pre-vote', 'start-election']),
  graded(message.votesAreNotRefused, 'grant-vote'),
  graded(message.leadersAreFollowed, 'follow-leader'),
  graded(message.leadersSpeakAtOnce, 'become-leader'),
  graded(election.someTimerRuns, culprit.ofTerm),
  requirement(servers.majoritiesElect, 'become-leader'),
  requirement(servers.leadersDoNotStand, 'start-election'),
  requirement(leaders.heartbeatsReachAll, 'send-heartbeats'),
  graded(leadersHearQuorum, 'step-down'),
  graded(preVote.preVotesChangeNothing, 'grant-pre-vote'),
  graded(preVote.preVotesAreHonest, 'grant-pre-vote'),
  graded(preVote.electionsNeedPreVotes, 'start-election'),

  // Snapshots
  graded(snapshot.snapshotsNameTheirEnd, culprit.ofSnapshot, { explains: 'anything' }),
  graded(snapshot.oldSnapshotsChangeNothing, 'skip-old-snapshot'),
  graded(snapshot.snapshotKeepsWhatFollows, 'discard-log'),
  graded(snapshot.snapshotsReplaceConflicts, 'discard-log'),
  requirement(servers.logsFollowSnapshots, 'discard-log', { explains: 'unsafety' }),
  graded(snapshot.snapshotCoversLog, culprit.ofSnapshot),
  graded(snapshot.snapshotIsApplied, culprit.ofSnapshot, { explains: 'unsafety', isEarlier: true }),
  graded(snapshot.chunkIsSignOfLife, 'follow-snapshot-leader'),

  // Replication
  graded(log.leaderAppendOnly, culprit.handler),
  graded(follower.onlyLeadersCreate, culprit.handler),
  graded(follower.entriesComeFromLeaders, culprit.handler),
  graded(follower.onlyLeadersReplicate, culprit.handler),
  requirement(servers.leadersTellTheTruth, 'send-heartbeats', { explains: 'anything' }),
  requirement(servers.requestsBeginInLog, culprit.handler, {
    explains: 'unsafety',
    isEarlier: true,
    isShared: () => true,
  }),
  requirement(followers.mismatchIsRejected, 'check-consistency', { explains: 'unsafety' }),
  graded(heartbeat.heartbeatsAreChecked, 'check-consistency', { explains: 'unsafety' }),
  requirement(followers.conflictIsDeleted, () => ['truncate-conflict', 'refuse-conflict'], {
    explains: 'unsafety',
  }),
  graded(follower.onlyConflictsDelete, culprit.ofLog),
  requirement(followers.agreementIsKept, culprit.ofLog, { explains: 'unsafety' }),
  requirement(followers.newEntriesAreAppended, culprit.ofLog, { explains: 'unsafety' }),
  requirement(followers.matchIsAccepted, culprit.ofRejection),
  requirement(followers.requestsGetReplies, 'acknowledge'),
  graded(leader.matchIndexIsReset, 'become-leader'),
  graded(leader.newLeaderKnowsNothing, 'become-leader', { explains: 'unsafety' }),
  graded(leader.oldRepliesCountForNothing, culprit.handler),
  graded(leader.matchIndexIsTrue, culprit.ofProgress, { isShared: () => true }),
  graded(leader.matchIndexOnlyGrows, culprit.handler),
  graded(leader.acknowledgmentsMoveOn, culprit.handler),
  graded(reply.nextIndexIsAnIndex, culprit.handler, { isShared: () => true }),
  requirement(leaders.commandsAreAppended, 'append-command', { isEarlier: true }),
  requirement(leaders.rejectionsBackUp, culprit.ofEndlessRejection, { isShared: () => true }),
  requirement(leaders.acceptanceMovesOn, 'count-acknowledgment', { isShared: () => true }),
  requirement(leaders.missingEntriesAreSent, 'send-heartbeats', { isEarlier: true }),

  // Committing and applying
  graded(leader.commitNeedsMajority, culprit.ofEarlyCommit, { isShared: hidesProgress }),
  graded(leader.commitNeedsOwnTerm, 'advance-commit-index'),
  graded(membership.everyGroupCommits, culprit.ofEarlyCommit, { isShared: hidesProgress }),
  graded(follower.followersOnlyLearn, culprit.ofCommit),
  graded(heartbeat.onlyMatchingEntriesCount, culprit.ofCommit),
  graded(follower.commitIsInLog, culprit.ofCommit),
  graded(follower.commitIndexOnlyGrows, culprit.ofCommit),
  graded(apply.appliesInOrder, culprit.ofMachine),
  graded(client.machineFollowsLog, culprit.ofMachine),
  graded(apply.machinesAgree, culprit.ofMachine),
  graded(snapshot.snapshotIsTrue, culprit.ofSnapshot),
  graded(apply.answersAreTrue, culprit.ofAnswer),
  graded(apply.answersFollowApplying, culprit.ofAnswer),
  graded(apply.clientsAreSentToLeaders, 'append-command'),
  requirement(leaders.majoritiesCommit, 'advance-commit-index', {
    isEarlier: true,
    isShared: hidesProgress,
  }),
  requirement(followers.commitsAreLearned, 'learn-commit-index'),
  requirement(followers.commitsAreApplied, 'apply-committed'),
  requirement(leaders.commandsAreAnswered, 'apply-committed', { isEarlier: true }),

  // The disk
  unwritten('currentTerm', persistence.writtenBeforeSaid, culprit.ofTerm),
  unwritten('votedFor', persistence.writtenBeforeSaid, culprit.ofVote),
  unwritten('log', persistence.writtenBeforeSaid, culprit.ofLog),
  unwritten('log', persistence.committedIsOnDisk, culprit.ofLog),
  unwritten('currentTerm', persistence.termIsWrittenFirst, culprit.ofTerm),
  graded(persistence.voteStaysOnDisk, culprit.ofTerm),
  graded(persistence.entriesStayOnDisk, culprit.ofLog),
  graded(persistence.logOnDiskIsInOrder, culprit.ofLog),
  graded(persistence.commitIndexNeedsEntries, culprit.ofCommit),

  // Clients
  graded(client.answersAreResults, culprit.ofAnswer),
  graded(read.readsAreConfirmed, culprit.ofRead),
  graded(client.readsAreFresh, culprit.ofStaleRead),

  // Changes of members
  graded(membership.configurationIsLatest, 'use-configuration'),
  graded(membership.oneChangeAtATime, culprit.ofChange),
  graded(membership.changesOverlap, culprit.ofOverlap),
  graded(membership.snapshotHoldsMembers, culprit.ofSnapshot),
  graded(membership.leaderStaysUntilRemoved, 'resign'),
  graded(membership.removedLeaderLeaves, 'resign'),
  graded(membership.newVotersHaveCaughtUp, culprit.ofOverlap),
  graded(membership.leaderIsLeftInPeace, 'disregard-candidate'),
  graded(transfer.noLeaseAfterTransfer, 'read-by-lease'),
  graded(transfer.obeysCurrentLeader, 'obey-timeout-now'),
  graded(transfer.successorIsComplete, 'send-timeout-now'),
  graded(transfer.successorGetsVotes, 'disregard-candidate'),
];
