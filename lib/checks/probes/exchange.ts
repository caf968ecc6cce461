// Lets a leader and a follower exchange messages to see what would come of their states. Nothing else happens meanwhile.

import { sameContent } from '../../node/canonical.ts';
import type { Effect, Message, NodeState } from '../../node/contract.ts';
import { timeoutEvent } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { messagesIn } from '../effects.ts';
import type { NodeStep } from '../property.ts';
import { field } from '../steps.ts';

type Ask = NonNullable<NodeStep['ask']>;

/** Whether a leader answers each reply to what it has just sent with the same again, or with nothing new. */
export function isEndless(
  leader: NodeState,
  follower: NodeState,
  sent: readonly Effect[] | undefined,
  ask: Ask,
): boolean {
  let last: Message | undefined;
  // It may still tell the follower what is committed.
  for (let times = 0; times < 4; times++) {
    const message = messagesIn(sent).find(({ to }) => to === follower.id);
    const entries = message && field(message, 'entries');
    if (!message || !Array.isArray(entries)) return false;
    const { nextIndex, matchIndex } = leader;
    const isKnown = (nextIndex?.[follower.id] ?? Infinity) <= (matchIndex?.[follower.id] ?? 0);
    const isRepeated = isKnown && (!last || sameContent(message, last));
    if (entries.length > 0 && !isRepeated) return false;
    const answer = ask(follower, message);
    const reply = messagesIn(answer?.effects).find(({ to }) => to === leader.id);
    const next = reply && ask(leader, reply);
    if (!answer || !next) return false;
    [leader, follower, sent, last] = [next.state, answer.state, next.effects, message];
  }
  return true;
}

/** Whether a leader finds the way back after it has set nextIndex to an index that no log has. */
export function recovers(leader: NodeState, follower: NodeState, ask: Ask): boolean {
  const [log, end] = [logOf(leader), logOf(leader).lastIndex + 1];
  for (let times = 0; times < 10; times++) {
    const beat = ask(leader, timeoutEvent.heartbeat);
    const message = messagesIn(beat?.effects).find(({ to }) => to === follower.id);
    const answer = message && ask(follower, message);
    const reply = messagesIn(answer?.effects).find(({ to }) => to === leader.id);
    const next = beat && reply && ask(beat.state, reply)?.state;
    if (!answer || next?.role !== 'leader') return false;
    const stored = logOf(answer.state);
    const isChanged = stored.firstDifference(logOf(follower)) <= stored.lastIndex;
    if (isChanged && stored.firstDifference(log) <= stored.lastIndex) return false;
    const index = next.nextIndex?.[follower.id] ?? 0;
    if (index >= 1 && index <= end) return true;
    [leader, follower] = [next, answer.state];
  }
  return false;
}
