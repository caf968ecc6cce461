// When a run fails, the grader names the rule to look at. Some requirements of the paper must be
// met by several rules, so these functions pick the rule from the breach, which is the violating
// step: the `event`, the node's state `before` and after it (`state`), and the node's `history` of
// steps. Each returns candidates, of which the first that the assignment has is blamed. An empty
// list means that the mistake may lie in an earlier step, so no rule is named.

import { isGrantedVote, isNo } from '../../lib/node-readers/messages.ts';
import type { Breach, Requirement } from '../../lib/checks/requirements/requirement.ts';
import { exchangeIn, parseAppendEntries } from '../../lib/checks/requirements/requests.ts';
import type { NodeStep } from '../../lib/checks/property.ts';
import { groupsOf, isMajority } from '../../lib/checks/quorums.ts';
import { isLeaderInSameTerm, termOf } from '../../lib/checks/steps.ts';
import { sameContent } from '../../lib/node/canonical.ts';
import type { NodeState } from '../../lib/node/contract.ts';
import { isMessage } from '../../lib/node/contract.ts';
import { logOf } from '../../lib/node/log.ts';

type ResponsibleRules = Requirement['rules'];

const mainRulesByEvent: Readonly<Record<string, readonly string[]>> = {
  ElectionTimeout: ['start-pre-vote', 'start-election'],
  HeartbeatTimeout: ['send-heartbeats'],
  PreVote: ['grant-pre-vote'],
  PreVoteReply: ['start-election'],
  RequestVote: ['grant-vote'],
  RequestVoteReply: ['count-vote'],
  ClientRequest: ['append-command'],
  AppendEntries: ['follow-leader'],
  AppendEntriesReply: ['count-acknowledgment'],
  InstallSnapshot: ['install-snapshot'],
  InstallSnapshotReply: ['count-snapshot'],
  ChangeConfiguration: ['begin-change'],
  TransferLeadership: ['transfer-leadership'],
  TimeoutNow: ['obey-timeout-now'],
};

/** Blames the main rule for the event. The functions below fall back on this. */
export const handler: ResponsibleRules = ({ event, state, before }) => {
  const hasJustWon = state.role === 'leader' && !isLeaderInSameTerm(before, state);
  if (hasJustWon) return ['become-leader'];

  if (event?.type === 'AppendEntriesReply' && isNo(event)) {
    return ['jump-back', 'count-acknowledgment'];
  }

  // A breach has no event if the node has just started or restarted.
  if (!event) return [];
  return mainRulesByEvent[event.type] ?? [];
};

export const ofTerm: ResponsibleRules = (breach) => {
  const { state, before, event } = breach;
  if (termOf(state) === termOf(before)) return handler(breach);

  const tookTermFromEvent = event && 'term' in event && event.term === termOf(state);
  if (tookTermFromEvent) return ['adopt-newer-term'];

  const hasStartedTerm = termOf(state) > termOf(before);
  return hasStartedTerm ? ['start-election'] : handler(breach);
};

export const ofVote: ResponsibleRules = (breach) =>
  breach.state.votedFor === breach.node ? ['start-election'] : handler(breach);

export const ofLog: ResponsibleRules = (breach) => {
  const { event, before, state } = breach;
  if (event?.type !== 'AppendEntries') return handler(breach);
  // If the two logs first differ at an index that the old log had, an old entry is gone.
  const hasDeletedEntries = logOf(before).firstDifference(logOf(state)) <= logOf(before).lastIndex;
  return hasDeletedEntries ? ['truncate-conflict', 'append-entries'] : ['append-entries'];
};

export const ofCommit: ResponsibleRules = ({ event }) => {
  if (event?.type === 'InstallSnapshot') return ['install-snapshot'];
  return [event?.type === 'AppendEntries' ? 'learn-commit-index' : 'advance-commit-index'];
};

export const ofSnapshot: ResponsibleRules = ({ event }) => [
  event?.type === 'InstallSnapshot' ? 'install-snapshot' : 'compact-log',
];

/**
 * For a wrong state machine. If a received snapshot differs from the sender's, its chunks were put
 * together wrongly.
 */
export const ofMachine: ResponsibleRules = ({ event, state, received }) => {
  if (event?.type !== 'InstallSnapshot') return ['apply-committed'];
  // `received.sender` is the state of the node that sent the message.
  const isIntact = sameContent(state.snapshot?.machine, received?.sender.snapshot?.machine);
  return [isIntact ? 'install-snapshot' : 'store-chunk'];
};

/**
 * For a leader whose entries a follower keeps rejecting. Either the follower has already discarded
 * the entry before them, or the leader does not back up.
 */
export const ofEndlessRejection: ResponsibleRules = (breach) => {
  const { request, follower } = exchangeIn(breach) ?? {};
  const isCompacted =
    request && follower && request.prevLogIndex < logOf(follower).lastIncludedIndex;
  return [isCompacted ? 'skip-discarded' : 'jump-back'];
};

/**
 * For a follower that rejects entries although its log matches before them. If the entries conflict
 * with its log, that is correct until chapter 5 adds truncate-conflict. Naming that rule exempts
 * the earlier chapters.
 */
export const ofRejection: ResponsibleRules = ({ event, received, before }) => {
  const request = parseAppendEntries(event, received?.sender);
  // A request that can't be parsed counts as having no entries, and so as having no conflict.
  const firstIndex = (request?.prevLogIndex ?? 0) + 1;
  const conflict = logOf(before).firstConflict(firstIndex, request?.entries ?? []);
  return [conflict === undefined ? 'check-consistency' : 'truncate-conflict'];
};

/**
 * For a node that leads without having won. We can't see how it counts votes. But the run has been
 * shortened to the steps that the failure needs, so any invalid vote in it points to the mistake.
 */
export const ofElection: ResponsibleRules = ({ state, event, history }) => {
  if (event?.type === 'TimeoutNow') return ['obey-timeout-now'];

  const wonByRefusal =
    event?.type === 'RequestVoteReply' && isMessage(event) && !isGrantedVote(event);
  if (wonByRefusal) return ['count-vote'];

  const votes = listReceivedVotes(history);
  const receivedThisTerm = votes.filter(({ receivedInTerm }) => receivedInTerm === termOf(state));
  const castThisTerm = receivedThisTerm.filter(({ voter }) => termOf(voter) === termOf(state));
  const validVoters = new Set(castThisTerm.map(({ voter }) => voter.id));

  const hasStaleOrRepeatedVote = validVoters.size < receivedThisTerm.length;
  if (hasStaleOrRepeatedVote) return ['count-vote'];

  // A new election has to forget the votes of the previous one.
  const hasVoteFromEarlierElection = votes.length > receivedThisTerm.length;
  return [hasVoteFromEarlierElection ? 'start-election' : 'become-leader'];
};

/** Lists the granted votes in a node's steps, each with the voter's state when it replied. */
function listReceivedVotes(history: readonly NodeStep[]) {
  const votes: { voter: NodeState; receivedInTerm: number }[] = [];
  for (const { event, received, state } of history) {
    const isVote = event && isMessage(event) && isGrantedVote(event);
    if (isVote && received) votes.push({ voter: received.sender, receivedInTerm: termOf(state) });
  }
  return votes;
}

/**
 * Whether the leader handles a reply that acknowledges the follower's whole log, although the two
 * logs differ before its end.
 */
function overstatesMatch(step: NodeStep): boolean {
  // An exchange is a reply to an AppendEntries of the leader's current term, with its request.
  const exchange = exchangeIn(step);
  if (!exchange?.isAccepted) return false;

  const followerLog = logOf(exchange.follower);
  const logsDiffer = followerLog.firstDifference(logOf(step.state)) <= followerLog.lastIndex;
  if (!logsDiffer) return false;

  // A node names the fields of its replies itself, so any field but the term may hold the index.
  return Object.entries(step.event ?? {}).some(
    ([name, value]) => name !== 'term' && value === followerLog.lastIndex,
  );
}

/** For a matchIndex that claims entries which the follower does not have. */
export const ofProgress: ResponsibleRules = (breach) => {
  if (breach.state.role !== 'leader') return ofLog(breach);
  return overstatesMatch(breach) ? ['acknowledge'] : handler(breach);
};

/** For a leader that commits an entry before a majority has stored it. */
export const ofEarlyCommit: ResponsibleRules = (breach) => {
  const { state, history } = breach;
  // A wrong matchIndex violates a requirement of its own. But if the field has another name, a
  // wrong value shows only now, so we search the leader's history for its origin.
  if (state.matchIndex) return ['advance-commit-index'];
  if (history.some(overstatesMatch)) return ['acknowledge'];
  if (hasHandledStaleReply(breach)) return ['count-acknowledgment'];

  // In this case, the leader counts enough nodes, but credits one of them with too many entries.
  if (hasMajorityRepliedSinceAppend(breach)) return ['count-acknowledgment'];

  // What the leader remembers from an earlier term may be to blame, too, and no step shows that.
  const hasLedBefore = history.some(
    (step) => step.state.role === 'leader' && !isLeaderInSameTerm(step.state, state),
  );
  return hasLedBefore ? [] : ['advance-commit-index'];
};

/** Whether this leader has handled a reply that answers no request of its current term. */
function hasHandledStaleReply({ state, history }: Breach): boolean {
  return history.some(
    (step) =>
      isLeaderInSameTerm(step.state, state) &&
      step.event?.type === 'AppendEntriesReply' &&
      !exchangeIn(step),
  );
}

/** Whether a majority, counting the leader, has replied since the committed entry was appended. */
function hasMajorityRepliedSinceAppend({ state, history }: Breach): boolean {
  const stepsSinceAppend = history.filter(
    (step) =>
      isLeaderInSameTerm(step.state, state) &&
      logOf(step.state).lastIndex >= (state.commitIndex ?? 0),
  );
  const repliers = stepsSinceAppend.flatMap((step) => exchangeIn(step)?.follower.id ?? []);
  return isMajority(groupsOf(state), new Set([state.id, ...repliers]));
}

export const ofAnswer: ResponsibleRules = ({ event }) =>
  event?.type === 'ClientRequest' ? ['answer-again', 'append-command'] : ['apply-committed'];

/**
 * For a read that was answered without confirming the leadership. If the read has waited for a
 * round of heartbeats, any of the rules that number, echo, and count that round may be wrong.
 */
export const ofRead: ResponsibleRules = ({ event }) =>
  event?.type === 'ClientRequest' ? ['read-by-index'] : [];

/** For a stale read. If it was answered at once, we assume that it relied on the lease. */
export const ofStaleRead: ResponsibleRules = ({ event }) => [
  event?.type === 'ClientRequest' ? 'read-by-lease' : 'read-by-index',
];

/** A configuration with two groups of voters is in joint consensus (§6). */
const isJoint = (state: NodeState) => groupsOf(state).length > 1;

/** For a change of members that a leader begins too early. */
export const ofChange: ResponsibleRules = ({ before }) => [
  isJoint(before) ? 'leave-joint' : 'begin-change',
];

/** For a new configuration that is not allowed. Blames the rule for that kind of change. */
export const ofOverlap: ResponsibleRules = ({ before, state }) => {
  if (isJoint(before)) return ['leave-joint'];
  return [isJoint(state) ? 'enter-joint' : 'change-one'];
};
