// Words for the values that decide a step: on an arrow's label, and in a row where the narrator's sentence leaves them out.

import { isNo } from '../../meaning/messages.ts';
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

/** A pre-vote counts whatever the voter's term is. */
const isStale = (message: Message, receiver?: NodeState): boolean =>
  message.type !== 'PreVoteReply' &&
  Number(fieldOf(message, 'term') ?? Infinity) < (receiver?.currentTerm ?? 0);

/** The gist, with the indexes that it is about, its term if that is over when it arrives, and its round if a read waits. */
export function formatArrowLabel(sent: SentMessage, worlds: readonly World[]): string {
  const { message, isCopy, isLost, endsAt = 0 } = sent;
  const { type, from, to } = message;
  const states = isLost ? undefined : worlds[endsAt - 1]?.states;
  const [prev, upTo] = ['prevLogIndex', 'lastIndex'].map((name) => fieldOf(message, name));
  const leaderTerm = worlds[sent.sentAt]?.states[to]?.currentTerm ?? Infinity;
  if (rejectsByTerm(message, leaderTerm)) return 'rejected';
  const { length } = listSentEntries(message);
  const isAck = type === 'AppendEntriesReply' && !isNo(message) && typeof upTo === 'number';
  const gist =
    length > 1 && typeof prev === 'number'
      ? `entries ${prev + 1}–${prev + length}`
      : `${formatShortLabel(message)}${isAck && upTo > 0 ? ` up to ${upTo}` : ''}`;
  const round = roundOf(message);
  const isRead =
    listFieldEntries(states?.[isReply(message) ? to : from], 'waitingReads').length > 0;
  const notes = [
    type !== 'PrepareReply' && isStale(message, states?.[to]) && `term ${message.term}`,
    isRead && round && `round ${round}`,
    isCopy && 'copy',
  ].filter(Boolean);
  return truncateToLength(gist, 22) + (notes.length > 0 ? ` (${notes.join(', ')})` : '');
}

/** For a request for a vote, unless the two logs end alike. */
export function describeCandidateAndVoterLogs({ event }: TraceStep, voter: NodeState): string {
  const [index, term] = ['lastLogIndex', 'lastLogTerm'].map((name) => fieldOf(event, name));
  if (typeof index !== 'number' || typeof term !== 'number' || !voter.log) return '';
  const log = logOf(voter);
  const ownTerm = log.termAt(log.lastIndex);
  if (index === log.lastIndex && term === ownTerm) return '';
  const end = (last: number, of?: number) =>
    last > 0 ? `ends at entry ${last} of term ${of}` : 'is empty';
  return `${String(fieldOf(event, 'from'))}'s log ${end(index, term)}, and ${voter.id}'s ${end(log.lastIndex, ownTerm)}.`;
}

/** For a leader whose new nodes get more entries to catch up on (thesis §4.2.1). */
export function describeNextCatchUpRound(before: NodeState, after: NodeState): string {
  const upTo = (state: NodeState) => Number(fieldOf(fieldOf(state, 'change'), 'upTo'));
  return upTo(after) > upTo(before)
    ? `${after.id} starts another catch-up round, up to entry ${upTo(after)}.`
    : '';
}

/** For a crash in the middle of a step. What has reached the disk decides what the node knows after its restart. */
export function describeMidStepCrash({ node, effects = [] }: TraceStep): string {
  const applied = effects.findLast(({ type }) => type === 'apply');
  const done = effects.filter((each) => each.type === 'persist' || each === applied);
  // A trace doesn't tell whether the rest of the step would have written anything.
  return done.length > 0
    ? `${node} ${done.map((each) => describeEffect(each)).join('; ')}. Then it crashes, in the middle of this step.`
    : `${node} crashes in the middle of this step. Nothing from this step is on its disk.`;
}

/** What a step means that leaves the role, the term, and the log as they are. Empty if there is nothing to add to the narrator's words. */
export function describeIdleStep(step: TraceStep, before: NodeState, after: NodeState): string {
  const { act, event, changed = {}, effects = [] } = step;
  const { id, role, currentTerm = 0 } = after;
  if (before.hearsLeader && !after.hearsLeader) return `${id} no longer hears from a leader.`;
  if (act.type === 'timeout') {
    return act.timer === 'election' && role === 'leader' ? `${id} stays leader.` : '';
  }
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
  return event.type === 'RequestVote' && isGranted ? `${id} votes for ${event.from} again.` : '';
}
