// For a requirement that several rules have to meet: tells from the step that violates it which rule is responsible.

import { isGrantedVote, isNo } from '../../lib/meaning/messages.ts';
import type { Requirement } from '../../lib/checks/requirements/requirement.ts';
import { exchangeIn, parseAppendEntries } from '../../lib/checks/requirements/requests.ts';
import type { NodeStep } from '../../lib/checks/property.ts';
import { groupsOf, isMajority } from '../../lib/checks/quorums.ts';
import { isLeaderInSameTerm, termOf } from '../../lib/checks/steps.ts';
import { sameContent } from '../../lib/node/canonical.ts';
import { isMessage } from '../../lib/node/contract.ts';
import { logOf } from '../../lib/node/log.ts';

type ResponsibleRules = Requirement['rules'];

const handlers: Readonly<Record<string, readonly string[]>> = {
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

/** The main rule for the event. */
export const handler: ResponsibleRules = ({ event, state, before }) => {
  if (state.role === 'leader' && !isLeaderInSameTerm(before, state)) return ['become-leader'];
  if (event?.type === 'AppendEntriesReply' && isNo(event)) {
    return ['jump-back', 'count-acknowledgment'];
  }
  return handlers[event?.type ?? ''] ?? [];
};

export const ofTerm: ResponsibleRules = (breach) => {
  const { state, before, event } = breach;
  if (termOf(state) === termOf(before)) return handler(breach);
  if (event && 'term' in event && event.term === termOf(state)) return ['adopt-newer-term'];
  return termOf(state) > termOf(before) ? ['start-election'] : handler(breach);
};

export const ofVote: ResponsibleRules = (breach) =>
  breach.state.votedFor === breach.node ? ['start-election'] : handler(breach);

export const ofLog: ResponsibleRules = (breach) => {
  const { event, before, state } = breach;
  if (event?.type !== 'AppendEntries') return handler(breach);
  const deletes = logOf(before).firstDifference(logOf(state)) <= logOf(before).lastIndex;
  return [...(deletes ? ['truncate-conflict'] : []), 'append-entries'];
};

export const ofCommit: ResponsibleRules = ({ event }) => {
  if (event?.type === 'InstallSnapshot') return ['install-snapshot'];
  return [event?.type === 'AppendEntries' ? 'learn-commit-index' : 'advance-commit-index'];
};

export const ofSnapshot: ResponsibleRules = ({ event }) => [
  event?.type === 'InstallSnapshot' ? 'install-snapshot' : 'compact-log',
];

export const ofMachine: ResponsibleRules = ({ event, state, received }) => {
  if (event?.type !== 'InstallSnapshot') return ['apply-committed'];
  const isIntact = sameContent(state.snapshot?.machine, received?.sender.snapshot?.machine);
  return [isIntact ? 'install-snapshot' : 'store-chunk'];
};

export const ofEndlessRejection: ResponsibleRules = (breach) => {
  const { request, follower } = exchangeIn(breach) ?? {};
  const isCompacted =
    request && follower && request.prevLogIndex < logOf(follower).lastIncludedIndex;
  return [isCompacted ? 'skip-discarded' : 'jump-back'];
};

/** Until logs are repaired, a follower rightly rejects entries that conflict. */
export const ofRejection: ResponsibleRules = ({ event, received, before }) => {
  const { prevLogIndex = 0, entries = [] } = parseAppendEntries(event, received?.sender) ?? {};
  const conflict = logOf(before).firstConflict(prevLogIndex + 1, entries);
  return [conflict === undefined ? 'check-consistency' : 'truncate-conflict'];
};

/** The count of votes is private. But a shortened run has a stale, repeated, or earlier vote only if the failure needs it. */
export const ofElection: ResponsibleRules = ({ state, event: last, history }) => {
  if (last?.type === 'TimeoutNow') return ['obey-timeout-now'];
  if (last?.type === 'RequestVoteReply' && isMessage(last) && !isGrantedVote(last)) {
    return ['count-vote'];
  }
  const votes = history.flatMap(({ event, received, state: then }) =>
    event && isMessage(event) && isGrantedVote(event) && received
      ? { voter: received.sender, isCurrent: termOf(then) === termOf(state) }
      : [],
  );
  const voters = votes.flatMap(({ voter, isCurrent }) => (isCurrent ? voter : []));
  const valid = voters.filter((voter) => termOf(voter) === termOf(state));
  if (new Set(valid.map(({ id }) => id)).size < voters.length) return ['count-vote'];
  return [votes.length > voters.length ? 'start-election' : 'become-leader'];
};

/** Whether a follower's reply names the end of its own log, although the leader's log differs before that. */
function overstates(breach: NodeStep): boolean {
  const { follower, isAccepted } = exchangeIn(breach) ?? {};
  if (!follower || !isAccepted) return false;
  const log = logOf(follower);
  return (
    log.firstDifference(logOf(breach.state)) <= log.lastIndex &&
    Object.entries(breach.event ?? {}).some(
      ([name, value]) => name !== 'term' && value === log.lastIndex,
    )
  );
}

export const ofProgress: ResponsibleRules = (breach) => {
  if (breach.state.role !== 'leader') return ofLog(breach);
  return overstates(breach) ? ['acknowledge'] : handler(breach);
};

/** If matchIndex has another name, a wrong value in it shows only when the leader commits. */
export const ofEarlyCommit: ResponsibleRules = (breach) => {
  const { state, history } = breach;
  if (state.matchIndex) return ['advance-commit-index'];
  if (history.some(overstates)) return ['acknowledge'];
  const hasStaleReply = history.some(
    (each) =>
      isLeaderInSameTerm(each.state, state) &&
      each.event?.type === 'AppendEntriesReply' &&
      !exchangeIn(each),
  );
  // If a majority has replied since the entry was appended, the leader counts enough nodes, but credits one with too much.
  const repliers = history
    .filter(
      (each) =>
        isLeaderInSameTerm(each.state, state) &&
        logOf(each.state).lastIndex >= (state.commitIndex ?? 0),
    )
    .flatMap((each) => exchangeIn(each)?.follower.id ?? []);
  if (hasStaleReply || isMajority(groupsOf(state), new Set([state.id, ...repliers]))) {
    return ['count-acknowledgment'];
  }
  // What it remembers from an earlier term may be to blame as well, and no step shows that.
  const hasLed = history.some(
    (each) => each.state.role === 'leader' && !isLeaderInSameTerm(each.state, state),
  );
  return hasLed ? [] : ['advance-commit-index'];
};

export const ofAnswer: ResponsibleRules = ({ event }) =>
  event?.type === 'ClientRequest' ? ['answer-again', 'append-command'] : ['apply-committed'];

/** If a read has waited, any of the rules that number, echo, and count its round may be wrong. */
export const ofRead: ResponsibleRules = ({ event }) =>
  event?.type === 'ClientRequest' ? ['read-by-index'] : [];

export const ofStaleRead: ResponsibleRules = ({ event }) => [
  event?.type === 'ClientRequest' ? 'read-by-lease' : 'read-by-index',
];

export const ofChange: ResponsibleRules = ({ before }) => [
  groupsOf(before).length > 1 ? 'leave-joint' : 'begin-change',
];

export const ofOverlap: ResponsibleRules = ({ before, state }) => {
  if (groupsOf(before).length > 1) return ['leave-joint'];
  return [groupsOf(state).length > 1 ? 'enter-joint' : 'change-one'];
};
