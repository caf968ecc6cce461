// Checks how a leader handles AppendEntries replies, above all stale rejections. What is at stake is liveness, not safety.

import { nextIndexesOf } from '../../meaning/fields.ts';
import { mayBeRejection, successOf } from '../../meaning/messages.ts';
import { sameContent } from '../../node/canonical.ts';
import type { NodeEvent, NodeState } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { listSentMessages } from '../effects.ts';
import { everyStep, unlessCrashed } from '../property.ts';
import { hasResigned, isLeaderInSameTerm, termOf } from '../steps.ts';

/** This many round trips without progress count as a livelock. Looking for a cycle would miss a node that counts its messages. */
const livelockRoundTrips = 30;

/** An AppendEntries that a leader sent in answer to a reply. */
interface FollowUp {
  readonly step: number;
  /** The follower's state when it sent the reply. */
  readonly follower: NodeState;
  /** How many round trips in a row have made no progress, and the step before the first of them. */
  readonly fruitlessTrips: number;
  readonly sinceStep: number;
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
    let usesSuccess = false;
    return unlessCrashed(({ step, node, state, event, received, effects }, before) => {
      if (event?.type !== 'AppendEntriesReply' || !isMessage(event) || !received) return undefined;
      // Skip rejections. If they never end, the leader fails a liveness goal that needs log repair.
      usesSuccess ||= successOf(event) !== undefined;
      if (usesSuccess && mayBeRejection(event)) return undefined;
      const { sender: follower, senderBefore, asked: requester, handled: request } = received;
      const message = listSentMessages(effects).find(
        ({ type, to }) => type === 'AppendEntries' && to === follower.id,
      );
      if (!message) return undefined;
      const previous = request && followUps.get(request);
      const isFruitless =
        previous &&
        requester &&
        sameContent(progressOf(requester, previous.follower), progressOf(state, follower));
      const { fruitlessTrips, sinceStep } = isFruitless
        ? { fruitlessTrips: previous.fruitlessTrips + 1, sinceStep: previous.sinceStep }
        : { fruitlessTrips: 0, sinceStep: step };
      followUps.set(message, { step, follower, fruitlessTrips, sinceStep });
      if (!isFruitless) return undefined;
      const saysFollowUp = `${node} answers a reply of ${follower.id} with another AppendEntries`;
      // Steps are deterministic, so a round trip that ends in the state in which it began can repeat forever: a livelock.
      const isCycle = sameContent(
        [message, before, state, follower],
        [request, requester, requester, senderBefore],
      );
      if (isCycle) {
        return [
          { step: previous.step, says: saysFollowUp },
          `one round trip later, neither node has changed, and ${node} sends the same again`,
        ];
      }
      if (fruitlessTrips < livelockRoundTrips) return undefined;
      return [
        { step: sinceStep, says: saysFollowUp },
        `${fruitlessTrips} round trips later, nothing more is stored or committed, and ${node} sends yet another`,
      ];
    });
  },
});

/** How many round trips a leader gets to bring an out-of-range nextIndex back into range. */
export const roundTripsToRecover = 10;

export const nextIndexIsInRange = everyStep({
  name: 'nextIndex is an index to send from',
  paper: '§5.3, Fig. 2 nextIndex',
  says: 'nextIndex is at least 1, and at most one more than the last index of the leader.',
  needsHistory: true,
  watch() {
    /** By leader and follower, while nextIndex is out of range: the round trips so far, and their count when each message was sent. */
    const outOfRange = new Map<
      string,
      { trips: number; readonly tripsAtSend: WeakMap<NodeEvent, number> }
    >();
    return unlessCrashed(({ node, state, event, received, effects }, before) => {
      if (state.role !== 'leader') return undefined;
      const maxNextIndex = logOf(state).lastIndex + 1;
      for (const [peer, index] of nextIndexesOf(state)) {
        if (!(index < 1 || index > maxNextIndex)) {
          if (outOfRange.size > 0) outOfRange.delete(`${node} ${peer}`);
          continue;
        }
        const range = `the next entry of ${node} has index ${maxNextIndex}, and the first has index 1`;
        const has = `${node} has nextIndex ${index} for ${peer}`;
        const isReply = event?.type === 'AppendEntriesReply' && received?.sender.id === peer;
        if (!isReply && before.nextIndex?.[peer] !== index) return [range, has];
        const key = `${node} ${peer}`;
        const recovery = outOfRange.get(key) ?? {
          trips: 0,
          tripsAtSend: new WeakMap<NodeEvent, number>(),
        };
        outOfRange.set(key, recovery);
        const request = isReply ? received.handled : undefined;
        if (request && recovery.tripsAtSend.get(request) === recovery.trips) recovery.trips++;
        for (const message of listSentMessages(effects)) {
          recovery.tripsAtSend.set(message, recovery.trips);
        }
        if (recovery.trips >= roundTripsToRecover) {
          return [range, `${has}, and has had no valid one for ${recovery.trips} round trips`];
        }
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
  breaks: unlessCrashed(({ node, state, event, received }, before) => {
    if (
      before.role !== 'leader' ||
      isLeaderInSameTerm(state, before) ||
      hasResigned(before, state)
    ) {
      return undefined;
    }
    if (event?.type !== 'AppendEntriesReply' || !isMessage(event) || !received?.asked) {
      return undefined;
    }
    const { sender, asked: requester } = received;
    const term = termOf(before);
    if (successOf(event) || termOf(requester) >= term || termOf(sender) > term) return undefined;
    return [
      `${node} leads term ${term}, and ${sender.id} knew no newer one when it replied`,
      `${node} steps down when it receives ${sender.id}'s rejection of an AppendEntries that ${node} sent while it was in term ${termOf(requester)}`,
    ];
  }),
});
