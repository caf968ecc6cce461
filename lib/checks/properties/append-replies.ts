// Checks how a leader handles AppendEntries replies, above all stale rejections. These mistakes
// cost liveness, not safety. A round trip is one AppendEntries and its reply. For a reply,
// `received` describes that round trip: `handled` is the request, `asked` is the leader's state
// when it sent the request, and `senderBefore` and `sender` are the follower's states before and
// after it replied. See ../property.ts for the rest of a step.

import { nextIndexesOf } from '../../node-readers/fields.ts';
import { mayBeRejection, successOf } from '../../node-readers/messages.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Message, NodeEvent, NodeId, NodeState } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { listSentMessages } from '../effects.ts';
import type { Contradiction, NodeStep } from '../property.ts';
import { everyStep, unlessCrashed } from '../property.ts';
import { hasResigned, isLeaderInSameTerm, termOf } from '../steps.ts';

/**
 * This many round trips without progress count as a livelock. Looking for a cycle would miss a node
 * that counts its messages.
 */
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

/** The numbers that change when replication to a follower makes progress. */
const progressOf = (leader: NodeState, follower: NodeState) => [
  [leader.nextIndex?.[follower.id], leader.matchIndex?.[follower.id]],
  [leader, follower].map((node) => [logOf(node).lastIndex, node.commitIndex, node.lastApplied]),
];

export const replicationHasNoLivelock = everyStep({
  name: 'A leader does not repeat itself forever',
  paper: '§5.2, §5.3, Fig. 2 Leaders 1 and 3; our own addition',
  says: "A leader does not keep answering a follower's replies with the same entries or with empty requests, because that exchange would never end.",
  needsHistory: true,
  watch() {
    const followUps = new WeakMap<NodeEvent, FollowUp>();
    /** Whether replies have a field `success`. Without it, a rejection can't be recognized. */
    let usesSuccess = false;

    return unlessCrashed(({ step, node, state, event, received, effects }, before) => {
      if (event?.type !== 'AppendEntriesReply' || !isMessage(event) || !received) return undefined;

      // Skip rejections. If they never end, the leader fails a liveness goal that needs log repair.
      // A design may omit `success: false`, so once any reply has had that field, a reply without
      // it counts as a rejection.
      if (successOf(event) !== undefined) usesSuccess = true;
      if (usesSuccess && mayBeRejection(event)) return undefined;

      // The states in this round trip, from the earliest to the latest:
      // 1. The leader sends `request`, and is then `leaderAtRequest`.
      // 2. The follower handles it and replies, going from `followerBefore` to `follower`.
      // 3. In this step, the leader handles the reply, going from `before` to `state`.
      const { sender: follower, senderBefore: followerBefore } = received;
      const { handled: request, asked: leaderAtRequest } = received;
      const nextRequest = findAppendEntriesTo(follower.id, effects);
      if (!nextRequest) return undefined;

      // `previous` exists if the request was itself sent in answer to a reply. This round trip is
      // fruitless if both nodes are no further now than they were at that reply, when the
      // leader was `leaderAtRequest` and the follower was `previous.follower`.
      const previous = request && followUps.get(request);
      const isFruitless =
        previous &&
        leaderAtRequest &&
        sameContent(progressOf(leaderAtRequest, previous.follower), progressOf(state, follower));
      if (!isFruitless) {
        followUps.set(nextRequest, { step, follower, fruitlessTrips: 0, sinceStep: step });
        return undefined;
      }

      const { sinceStep } = previous;
      const fruitlessTrips = previous.fruitlessTrips + 1;
      followUps.set(nextRequest, { step, follower, fruitlessTrips, sinceStep });
      const says = `${node} answers a reply from ${follower.id} with another AppendEntries`;

      // Steps are deterministic, so a round trip that ends in the state in which it began can
      // repeat forever: a livelock.
      const isCycle =
        sameContent(nextRequest, request) &&
        sameContent(before, leaderAtRequest) &&
        sameContent(state, leaderAtRequest) &&
        sameContent(follower, followerBefore);
      if (isCycle) {
        return [
          { step: previous.step, says },
          `one round trip later, neither node has changed, and ${node} sends the same request again`,
        ];
      }

      if (fruitlessTrips < livelockRoundTrips) return undefined;
      return [
        { step: sinceStep, says },
        `${fruitlessTrips} round trips later, nothing more is stored or committed, and ${node} sends yet another request`,
      ];
    });
  },
});

function findAppendEntriesTo(follower: NodeId, effects: NodeStep['effects']): Message | undefined {
  return listSentMessages(effects).find(
    ({ type, to }) => type === 'AppendEntries' && to === follower,
  );
}

/** How many round trips a leader gets to bring an out-of-range nextIndex back into range. */
export const roundTripsToRecover = 10;

/** A period during which a leader's nextIndex for one follower is out of range. */
interface Recovery {
  /** The round trips so far. Requests that are in flight together count as one round trip. */
  trips: number;
  /** The value of `trips` when each message was sent. */
  readonly tripsAtSend: WeakMap<NodeEvent, number>;
}

export const nextIndexIsInRange = everyStep({
  name: 'nextIndex is an index to send from',
  paper: '§5.3, Fig. 2 nextIndex',
  says: "nextIndex is at least 1, and at most one more than the leader's last log index.",
  needsHistory: true,
  watch() {
    /** The key is `leader follower`. */
    const recoveries = new Map<string, Recovery>();

    const checkOutOfRangeIndex = (
      { node, state, event, received, effects }: NodeStep,
      before: NodeState,
      peer: NodeId,
      nextIndex: number,
    ): Contradiction | undefined => {
      const range = `nextIndex must be between 1 and ${logOf(state).lastIndex + 1} (the index of ${node}'s next entry)`;
      const has = `${node} has nextIndex ${nextIndex} for ${peer}`;

      // If this follower's reply has moved nextIndex out of range, the leader gets time to recover.
      // If any other event has, that is a violation at once.
      const isPeerReply = event?.type === 'AppendEntriesReply' && received?.sender.id === peer;
      const hasJustChanged = before.nextIndex?.[peer] !== nextIndex;
      if (hasJustChanged && !isPeerReply) return [range, has];

      const key = `${node} ${peer}`;
      const recovery: Recovery = recoveries.get(key) ?? { trips: 0, tripsAtSend: new WeakMap() };
      recoveries.set(key, recovery);

      const request = isPeerReply ? received.handled : undefined;
      const endsCurrentTrip = request && recovery.tripsAtSend.get(request) === recovery.trips;
      if (endsCurrentTrip) recovery.trips++;
      for (const message of listSentMessages(effects)) {
        recovery.tripsAtSend.set(message, recovery.trips);
      }

      if (recovery.trips < roundTripsToRecover) return undefined;
      return [
        range,
        `${has}, and the value has been out of range for ${recovery.trips} round trips`,
      ];
    };

    return unlessCrashed((now, before) => {
      const { node, state } = now;
      if (state.role !== 'leader') return undefined;

      const maxNextIndex = logOf(state).lastIndex + 1;
      for (const [peer, nextIndex] of nextIndexesOf(state)) {
        if (nextIndex < 1 || nextIndex > maxNextIndex) {
          const contradiction = checkOutOfRangeIndex(now, before, peer, nextIndex);
          if (contradiction) return contradiction;
        } else if (recoveries.size > 0) {
          // nextIndex is in range, which ends any recovery. The size test only saves making a key.
          recoveries.delete(`${node} ${peer}`);
        }
      }
      return undefined;
    });
  },
});

export const staleRejectionsDoNotDepose = everyStep({
  name: 'A leader survives a late rejection',
  paper: '§5.1, Fig. 2 All Servers 2, nextIndex',
  says: 'A leader does not step down just because a node rejects a heartbeat that the leader sent in an earlier term.',
  needsHistory: true,
  breaks: unlessCrashed(({ node, state, event, received }, before) => {
    const stepsDown = before.role === 'leader' && !isLeaderInSameTerm(state, before);
    if (!stepsDown) return undefined;

    // A leader that was removed from the cluster may step down during any event.
    if (hasResigned(before, state)) return undefined;

    if (event?.type !== 'AppendEntriesReply' || successOf(event)) return undefined;
    if (!isMessage(event) || !received?.asked) return undefined;

    const { sender, asked: requester } = received;
    const term = termOf(before);
    const answersCurrentRequest = termOf(requester) >= term;
    if (answersCurrentRequest) return undefined;

    // A follower in a newer term rightly deposes the leader.
    if (termOf(sender) > term) return undefined;

    return [
      `${node} leads term ${term}, and ${sender.id} knew of no newer term when it replied`,
      `${node} steps down when it receives ${sender.id}'s rejection of an AppendEntries that ${node} sent while it was in term ${termOf(requester)}`,
    ];
  }),
});
