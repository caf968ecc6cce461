// Questions that many checks ask about one step of a node (a `NodeStep`, see property.ts), and the
// phrases that they share. They concern terms, votes, whose log is more up to date, and leadership
// transfers. The nodes may be a student's, so their messages and fields can differ from ours. In a
// step, `received.sender` is the sender's state at the time of sending. If the node crashes during
// the step, `interrupted` is the event that it was handling, and `lost` is the state that it would
// have reached.

import { messageField, isPreVote, voteGrantedOf } from '../node-readers/messages.ts';
import type { Effect, Message, NodeId, NodeState } from '../node/contract.ts';
import { isMessage, isReply } from '../node/contract.ts';
import type { Log } from '../node/log.ts';
import { logOf } from '../node/log.ts';
import type { NodeStep } from './property.ts';

export const termOf = ({ currentTerm = 0 }: NodeState) => currentTerm;

/** Whether the node led the same term before the step. */
export const isLeaderInSameTerm = (before: NodeState | undefined, state: NodeState): boolean =>
  before?.role === 'leader' && termOf(before) === termOf(state);

/**
 * Whether a node outside its own configuration may have stopped leading by itself in this step
 * (§6). It can do that while it handles any event, such as once it has applied its removal, and
 * even in the step in which it wins.
 */
export function hasResigned(before: NodeState, state: NodeState): boolean {
  const { id, role, votedFor, currentTerm, configuration } = state;

  // A follower that has voted for itself was a candidate in this term, and may have won.
  const mayHaveLedTerm = role === 'follower' && votedFor === id;
  const hasNewRoleOrTerm = before.role !== role || before.currentTerm !== currentTerm;
  if (!mayHaveLedTerm || !hasNewRoleOrTerm) return false;

  // Without a configuration, every node is a member.
  return configuration?.flat().includes(id) === false;
}

/** ` in term 2`, or nothing for a node that has no terms. */
export const formatInTerm = ({ currentTerm }: NodeState): string =>
  currentTerm === undefined ? '' : ` in term ${currentTerm}`;

/** Whether the node handles a leader's message. A heartbeat may have its own type, as in etcd. */
export const isFromLeader = ({ event, received }: Pick<NodeStep, 'event' | 'received'>): boolean =>
  event?.type === 'AppendEntries' ||
  event?.type === 'InstallSnapshot' ||
  (event !== undefined && !isReply(event) && received?.sender.role === 'leader');

/**
 * Whether a commit in this step is the node's own decision. A leader that commits its own removal
 * resigns in the same step (§6). It is still in its term then, so no other leader can have told it
 * of the commit.
 */
export function commitsAsLeader(now: NodeStep, before: NodeStep | undefined): boolean {
  if (now.state.role === 'leader') return true;

  // A leader that has crashed or restarted has no event, and has not resigned.
  if (now.event === undefined) return false;
  return isLeaderInSameTerm(before?.state, now.state) && !isFromLeader(now);
}

/**
 * The election restriction (§5.4.1): whether the candidate's log is at least as up to date as the
 * voter's.
 */
export function isUpToDate(candidate: NodeState, voter: NodeState): boolean {
  const candidateLog = logOf(candidate);
  const voterLog = logOf(voter);
  return candidateLog.lastTerm === voterLog.lastTerm
    ? candidateLog.lastIndex >= voterLog.lastIndex
    : candidateLog.lastTerm > voterLog.lastTerm;
}

export const howLogsCompare =
  'The log whose last entry has the later term is more up to date. If those terms are equal, the longer log is more up to date.';

/** Formats the end of a log: `index 3 with term 2`. By index alone, logs could read alike. */
export const formatLogEnd = ({ lastIndex, lastTerm }: Log) =>
  `index ${lastIndex} with term ${lastTerm}`;

export const describeNodeLogEnd = (state: NodeState) =>
  `the log of ${state.id} ends at ${formatLogEnd(logOf(state))}`;

/**
 * Describes the two logs that a voter compares. Pass the candidate's state from when it asked,
 * because its log may have changed since.
 */
export const describeLogComparison = (candidate: NodeState, voter: NodeState): string =>
  `the log of ${candidate.id} ended at ${formatLogEnd(logOf(candidate))} when ${candidate.id} asked, and ${describeNodeLogEnd(voter)}`;

/** `describeLogComparison` in parentheses, or nothing for nodes that have no logs yet. */
export const formatLogComparisonSuffix = (candidate: NodeState, voter: NodeState): string =>
  voter.log ? ` (${describeLogComparison(candidate, voter)})` : '';

/** Whether the node's reply of this type grants a vote or pre-vote. Undefined without a reply. */
export function findVoteGranted(
  effects: readonly Effect[] = [],
  replyType: string,
): boolean | undefined {
  const reply = effects.find(
    (effect) => effect.type === 'send' && effect.message.type === replyType,
  );
  return reply?.type === 'send' ? voteGrantedOf(reply.message) === true : undefined;
}

/** A message's term, or its sender's if the message has none. */
export const messageTermOf = (message: Message, sender: NodeState): number =>
  Number(messageField(message, 'term') ?? termOf(sender));

/**
 * Describes a vote: `A votes for B in term 2`. If a faulty voter's message names another term, the
 * sentence says so, because the vote counts in the message's term.
 */
export function describeSentVote(
  message: Message,
  voter: NodeState,
  candidate = message.to,
): string {
  const says = `${voter.id} votes for ${candidate} in term ${termOf(voter)}`;
  const term = messageTermOf(message, voter);
  return term === termOf(voter)
    ? says
    : `${says}, with a ${message.type} that carries term ${term}`;
}

/**
 * Tracks the nodes that may be campaigning because of a leadership transfer (thesis §3.10). A
 * transfer may take any time and any number of messages, so this overapproximates: use it to excuse
 * a voter. To require something of a voter, use `trackTransferElections`.
 */
export class TransferTargets {
  /** Each target with the term of the leader that chose it, as in `B 2`. */
  private readonly targets = new Set<string>();

  see(now: NodeStep, before: NodeStep | undefined): void {
    const state = now.lost ?? now.state;
    const event = now.interrupted ?? now.event;
    if (event?.type === 'TimeoutNow' && isMessage(event)) {
      this.targets.add(`${now.node} ${messageTermOf(event, before?.state ?? state)}`);
    }

    // Record the target at the request, too, since a design may use a message besides TimeoutNow.
    const isTransferRequest = event?.type === 'TransferLeadership' && 'target' in event;
    if (isTransferRequest && state.role === 'leader') {
      this.targets.add(`${event.target} ${termOf(state)}`);
    }
  }

  /** Whether the leader of this term has chosen the node. */
  has(id: NodeId, term: number): boolean {
    return this.targets.has(`${id} ${term}`);
  }
}

/**
 * Creates a function that must see every step. It tells whether the step handles a RequestVote that
 * is certainly part of a leadership transfer, because TimeoutNow began the candidate's term.
 */
export function trackTransferElections(): (
  now: NodeStep,
  before: Pick<NodeStep, 'state'> | undefined,
) => boolean {
  /** Each candidate with the term of its election, as in `B 3`. */
  const transferElections = new Set<string>();

  return ({ node, event, interrupted, received, state }, before) => {
    // If the node crashed before it wrote the new term, it has not begun this election.
    const isNewTerm = before && termOf(state) > termOf(before.state);
    if ((interrupted ?? event)?.type === 'TimeoutNow' && isNewTerm) {
      transferElections.add(`${node} ${termOf(state)}`);
    }

    const isVoteRequest = event?.type === 'RequestVote' && !isPreVote(event);
    return (
      isVoteRequest &&
      received !== undefined &&
      transferElections.has(`${received.sender.id} ${termOf(received.sender)}`)
    );
  };
}
