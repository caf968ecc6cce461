// Writes the labels of a diagram's arrows, and sentences for its captions. The general narration
// of a step (../narrator/) leaves out some of the values that decide it, such as a stale term or
// the end of a candidate's log, and these texts add them. A sentence that does not apply is ''.

import { isNo } from '../../node-readers/messages.ts';
import type { World } from '../../cluster/world.ts';
import type { Message, NodeState } from '../../node/contract.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import type { TraceStep } from '../../trace/trace.ts';
import { describeEffect } from '../../trace/format-values.ts';
import { fieldOf, listFieldEntries, roundOf } from '../moment/step-summary.ts';
import { listSentEntries, formatShortLabel, rejectsByTerm } from '../narrator/messages.ts';
import { hasAllSentEntries } from '../narrator/outcome.ts';
import type { SentMessage } from './messages.ts';
import { truncateToLength } from './text-layout.ts';

/**
 * True if a message's term is older than its receiver's. A reply to a pre-vote is never stale,
 * because it counts whatever the voter's term is.
 */
function isStale(message: Message, receiver?: NodeState): boolean {
  if (message.type === 'PreVoteReply') return false;
  const term = fieldOf(message, 'term');
  if (term === undefined || term === null) return false;
  return Number(term) < (receiver?.currentTerm ?? 0);
}

/** Returns a label such as `entries 3–5`, with notes in parentheses, such as `(term 2, copy)`. */
export function formatArrowLabel(sent: SentMessage, worlds: readonly World[]): string {
  const { message } = sent;
  const receiverTerm = worlds[sent.sentAt]?.states[message.to]?.currentTerm ?? Infinity;
  if (rejectsByTerm(message, receiverTerm)) return 'rejected';

  const label = truncateToLength(formatLabelWithIndexes(message), 22);
  const notes = listLabelNotes(sent, worlds);
  return notes.length > 0 ? `${label} (${notes.join(', ')})` : label;
}

function formatLabelWithIndexes(message: Message): string {
  const prevLogIndex = fieldOf(message, 'prevLogIndex');
  const entryCount = listSentEntries(message).length;
  if (entryCount > 1 && typeof prevLogIndex === 'number') {
    return `entries ${prevLogIndex + 1}–${prevLogIndex + entryCount}`;
  }

  const label = formatShortLabel(message);
  const lastIndex = fieldOf(message, 'lastIndex');
  const isAck = message.type === 'AppendEntriesReply' && !isNo(message);
  return isAck && typeof lastIndex === 'number' && lastIndex > 0
    ? `${label} up to ${lastIndex}`
    : label;
}

/** Notes the term if it is stale on arrival, and the round of heartbeats if a read waits. */
function listLabelNotes(sent: SentMessage, worlds: readonly World[]): string[] {
  const { message, isCopy, isLost, endsAt } = sent;
  const arrives = !isLost && endsAt !== undefined;
  const statesOnArrival = arrives ? worlds[endsAt - 1]?.states : undefined;
  const notes: string[] = [];
  // The label of a Paxos promise names its term anyway.
  if (message.type !== 'PrepareReply' && isStale(message, statesOnArrival?.[message.to])) {
    notes.push(`term ${message.term}`);
  }

  const leader = statesOnArrival?.[isReply(message) ? message.to : message.from];
  const round = roundOf(message);
  if (round && listFieldEntries(leader, 'waitingReads').length > 0) notes.push(`round ${round}`);
  if (isCopy) notes.push('copy');
  return notes;
}

/** For a step that handles a vote request, says where the two logs end, if they differ. */
export function describeCandidateAndVoterLogs({ event }: TraceStep, voter: NodeState): string {
  const candidateIndex = fieldOf(event, 'lastLogIndex');
  const candidateTerm = fieldOf(event, 'lastLogTerm');
  if (typeof candidateIndex !== 'number' || typeof candidateTerm !== 'number') return '';
  if (!voter.log) return '';

  const log = logOf(voter);
  const voterTerm = log.termAt(log.lastIndex);
  if (candidateIndex === log.lastIndex && candidateTerm === voterTerm) return '';

  const candidate = String(fieldOf(event, 'from'));
  const candidateEnd = describeLogEnd(candidateIndex, candidateTerm);
  const voterEnd = describeLogEnd(log.lastIndex, voterTerm);
  return `${candidate}'s log ${candidateEnd}, and ${voter.id}'s ${voterEnd}.`;
}

const describeLogEnd = (index: number, term?: number) =>
  index > 0 ? `ends at entry ${index} of term ${term}` : 'is empty';

/** Says that a leader has given new nodes more entries to catch up on (thesis §4.2.1). */
export function describeNextCatchUpRound(before: NodeState, after: NodeState): string {
  // Without a pending change this is NaN, so the comparison holds only if both states have one.
  const upTo = (state: NodeState) => Number(fieldOf(fieldOf(state, 'change'), 'upTo'));
  return upTo(after) > upTo(before)
    ? `${after.id} starts another catch-up round, up to entry ${upTo(after)}.`
    : '';
}

/** Says what a node did before it crashed, since its writes decide what it knows on restart. */
export function describeMidStepCrash({ node, effects = [] }: TraceStep): string {
  // Of the entries that the node applied, it is enough to name the last.
  const lastApply = effects.findLast(({ type }) => type === 'apply');
  const done = effects.filter((effect) => effect.type === 'persist' || effect === lastApply);
  // A trace doesn't record whether the rest of the step would have written anything.
  return done.length > 0
    ? `${node} ${done.map((each) => describeEffect(each)).join('; ')}. Then it crashes, in the middle of this step.`
    : `${node} crashes in the middle of this step. Nothing from this step is on its disk.`;
}

/** Explains a step that leaves the node's role, term, and log unchanged. */
export function describeIdleStep(step: TraceStep, before: NodeState, after: NodeState): string {
  const { act } = step;
  const { id, role } = after;
  if (before.hearsLeader && !after.hearsLeader) return `${id} no longer hears from a leader.`;
  if (act.type === 'timeout') {
    return act.timer === 'election' && role === 'leader' ? `${id} stays leader.` : '';
  }
  return describeIdleDelivery(step, before, after);
}

function describeIdleDelivery(step: TraceStep, before: NodeState, after: NodeState): string {
  const { event, changed = {}, effects = [] } = step;
  const { id, currentTerm = 0 } = after;
  if (!event || !isMessage(event)) return '';

  const term = String(fieldOf(event, 'term'));
  if (isStale(event, after) && Object.keys(changed).length === 0) {
    return `This is from term ${term}, and ${id} is in term ${currentTerm}. Nothing changes.`;
  }
  if (event.type === 'InstallSnapshot' && !('receiving' in changed)) {
    return `${id} does not use this chunk.`;
  }

  const isResent =
    listSentEntries(event).length > 0 && hasAllSentEntries(step, after) && !('log' in changed);
  if (isResent && effects.some((each) => each.type === 'restartTimer')) {
    return `${id} has these entries already. It keeps its log, and resets its election timer.`;
  }

  const isGranted = effects.some((each) => each.type === 'send' && !isNo(each.message));
  const isRepeatedRequest = event.type === 'RequestVote' && before.votedFor === event.from;
  return isRepeatedRequest && isGranted ? `${id} votes for ${event.from} again.` : '';
}
