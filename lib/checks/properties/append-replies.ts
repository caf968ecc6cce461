// Checks how a leader handles AppendEntries replies, above all stale rejections. What is at stake is liveness, not safety.

import { sameContent } from '../../node/canonical.ts';
import type { NodeEvent, NodeState } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { messagesIn } from '../effects.ts';
import { everyStep, ifCompleted } from '../property.ts';
import { field, hasResigned, ledBefore, termOf } from '../steps.ts';

/** A heuristic for livelock, since a node that counts its messages never repeats a state: this many round trips without progress. */
const endlessRoundTrips = 30;

/** An AppendEntries that a leader sent in answer to a reply. */
interface FollowUp {
  readonly step: number;
  /** The follower when it sent that reply. */
  readonly follower: NodeState;
  /** How many round trips in a row have made no progress, and the step before the first of them. */
  readonly fruitlessTrips: number;
  readonly since: number;
}

const progressOf = (leader: NodeState, follower: NodeState) => [
  [leader.nextIndex?.[follower.id], leader.matchIndex?.[follower.id]],
  [leader, follower].map((node) => [logOf(node).lastIndex, node.commitIndex, node.lastApplied]),
];

export const replicationHasNoLivelock = everyStep({
  name: 'A leader does not repeat itself forever',
  paper: '§5.2, §5.3, Fig. 2 Leaders 1 and 3; our own addition',
  says: 'A leader does not answer each reply of a follower with the same entries, or with no entries. Otherwise, the two would go on forever.',
  needsHistory: true,
  watch() {
    const followUps = new WeakMap<NodeEvent, FollowUp>();
    return ifCompleted(({ step, node, state, event, received, effects }, before) => {
      if (event?.type !== 'AppendEntriesReply' || !isMessage(event) || !received) return undefined;
      // Endless rejections are caught elsewhere: the leader misses a goal that needs log repair.
      if (field(event, 'success') === false) return undefined;
      const { sender: follower, senderBefore, asked, handled } = received;
      const message = messagesIn(effects).find(
        ({ type, to }) => type === 'AppendEntries' && to === follower.id,
      );
      if (!message) return undefined;
      const last = handled && followUps.get(handled);
      const isFruitless =
        last && asked && sameContent(progressOf(asked, last.follower), progressOf(state, follower));
      const { fruitlessTrips, since } = isFruitless
        ? { fruitlessTrips: last.fruitlessTrips + 1, since: last.since }
        : { fruitlessTrips: 0, since: step };
      followUps.set(message, { step, follower, fruitlessTrips, since });
      if (!isFruitless) return undefined;
      const answered = `${node} answers a reply of ${follower.id} with another AppendEntries`;
      // Steps are deterministic, so a round trip that ends in the state in which it began can repeat forever: a livelock.
      const isCycle = sameContent(
        [message, before, state, follower],
        [handled, asked, asked, senderBefore],
      );
      if (isCycle) {
        return [
          { step: last.step, says: answered },
          `one round trip later, neither node has changed, and ${node} sends the same again`,
        ];
      }
      if (fruitlessTrips < endlessRoundTrips) return undefined;
      return [
        { step: since, says: answered },
        `${fruitlessTrips} round trips later, nothing more is stored or committed, and ${node} sends yet another`,
      ];
    });
  },
});

/** Some leaders recover from a nextIndex that is out of range. They get this many round trips to do so. */
export const roundTripsToRecover = 10;

export const nextIndexIsInRange = everyStep({
  name: 'nextIndex is an index to send from',
  paper: '§5.3, Fig. 2 nextIndex',
  says: 'nextIndex is at least 1, and at most one more than the last index of the leader.',
  needsHistory: true,
  watch() {
    /** By leader and follower, while nextIndex is wrong: the round trips so far, and how many there were before each message. */
    const outOfRange = new Map<
      string,
      { trips: number; readonly sentAfter: WeakMap<NodeEvent, number> }
    >();
    return ifCompleted(({ node, state, event, received, effects }, before) => {
      if (state.role !== 'leader') return undefined;
      const end = logOf(state).lastIndex + 1;
      for (const [peer, index] of Object.entries(state.nextIndex ?? {})) {
        if (!(index < 1 || index > end)) {
          if (outOfRange.size > 0) outOfRange.delete(`${node} ${peer}`);
          continue;
        }
        const range = `the next entry of ${node} has index ${end}, and the first has index 1`;
        const has = `${node} has nextIndex ${index} for ${peer}`;
        const isReply = event?.type === 'AppendEntriesReply' && received?.sender.id === peer;
        if (!isReply && before.nextIndex?.[peer] !== index) return [range, has];
        const key = `${node} ${peer}`;
        const known = outOfRange.get(key) ?? {
          trips: 0,
          sentAfter: new WeakMap<NodeEvent, number>(),
        };
        outOfRange.set(key, known);
        const request = isReply ? received.handled : undefined;
        if (request && known.sentAfter.get(request) === known.trips) known.trips++;
        for (const message of messagesIn(effects)) known.sentAfter.set(message, known.trips);
        if (known.trips >= roundTripsToRecover)
          return [range, `${has}, and has had no valid one for ${known.trips} round trips`];
      }
      return undefined;
    });
  },
});

export const staleRejectionsDoNotDepose = everyStep({
  name: 'A leader survives a late rejection',
  paper: '§5.1, Fig. 2 All Servers 2, nextIndex',
  says: 'A leader goes on if somebody rejects a heartbeat that it sent when it led an earlier term.',
  needsHistory: true,
  breaks: ifCompleted(({ node, state, event, received }, before) => {
    if (before.role !== 'leader' || ledBefore(state, before) || hasResigned(before, state))
      return undefined;
    if (event?.type !== 'AppendEntriesReply' || !isMessage(event) || !received?.asked)
      return undefined;
    const { sender, asked } = received;
    const term = termOf(before);
    if (field(event, 'success') === true || termOf(asked) >= term || termOf(sender) > term)
      return undefined;
    return [
      `${node} leads term ${term}, and ${sender.id} knew no newer one when it replied`,
      `${node} steps down when it receives ${sender.id}'s rejection of its AppendEntries of term ${termOf(asked)}`,
    ];
  }),
});
