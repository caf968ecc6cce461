// Exposes a voter that grants a vote or pre-vote at the wrong moment. For example, a follower may
// grant it while its log is being repaired, because it doesn't count a rejected AppendEntries as
// contact with the leader. A is elected and repairs B's log, and in each run, the delayed requests
// of a rival, C, arrive after a different step. These runs fire timers early, which would break a
// leader's lease, so they have no reads. Messages whose IDs are in `lateIds` are held back.

import type { Run } from '../../cluster/run.ts';
import type { Envelope } from '../../cluster/step.ts';
import type { NodeId } from '../../node/contract.ts';
import { isReply } from '../../node/contract.ts';
import {
  fireHeartbeat,
  deliverInOrder,
  delayAllInFlight,
  startElection,
  winElection,
  sendUniqueWrite,
} from '../drivers/deliver.ts';
import type { ShortRun } from '../trial.ts';
import { leads, logAt, firstNodeIds } from '../trial.ts';

/**
 * The steps to interrupt: A's timeout, and four round trips of two steps each, for the pre-vote,
 * the vote, rejected entries, and accepted entries.
 */
const stepsToInterrupt = 9;

/** The seed picks a step, and C's requests reach the node that has just taken that step. */
export const delayedVoteRequests: ShortRun = {
  name: 'awkward-requests',
  runs: stepsToInterrupt,
  ignoresAbilities: true,
  nodes: () => firstNodeIds(3),
  play(run, seed) {
    divergeLogs(run);

    // C asks for the term that A is about to win, and then for the next one.
    const requests = [...beginTermWithB(run, 'C'), ...beginTermWithB(run, 'C')];
    const lateIds = delayAllInFlight(run);

    const receiver = electAndRepair(run, seed % stepsToInterrupt, lateIds);
    for (const request of requests) {
      if (request.message.to === receiver && !run.violation) {
        run.attempt({ type: 'deliver', message: run.cluster.addressOf(request) });
      }
    }
    deliverInOrder(run, ['A', 'B'], { lateIds });
  },
};

/** Gives B an entry that conflicts with a newer entry of A and C. In the end, nobody leads. */
function divergeLogs(run: Run): void {
  electWithEntry(run, 'B', 'C');
  const lateIds = electWithEntry(run, 'C', 'A');
  deliverInOrder(run, ['C', 'A'], { lateIds });
  // A may still lack C's entry, because some leaders send entries only at a heartbeat.
  if (logAt(run, 'A').lastIndex === 0) sendHeartbeat(run, 'C', 'A');

  // A's replies depose both leaders: first B, and then C, once A has begun a later term.
  sendHeartbeat(run, 'B', 'A');
  beginTermWithB(run, 'A');
  sendHeartbeat(run, 'C', 'A');
}

/**
 * Elects a leader, and gives it an entry that it has not replicated yet. Returns the IDs of earlier
 * messages, which stay delayed.
 */
function electWithEntry(run: Run, leader: NodeId, voter: NodeId): Set<number> {
  const lateIds = delayAllInFlight(run);
  const until = () => leads(run, leader);
  winElection(run, leader, [voter], () => deliverInOrder(run, [leader, voter], { lateIds, until }));

  // A leader that has appended a no-op needs no write.
  if (logAt(run, leader).lastIndex === 0) sendUniqueWrite(run, leader);
  return lateIds;
}

/**
 * Delivers one heartbeat and its reply. If the receiver is in a newer term, the reply deposes the
 * leader.
 */
function sendHeartbeat(run: Run, leader: NodeId, receiver: NodeId): void {
  const lateIds = delayAllInFlight(run);
  fireHeartbeat(run, leader);
  deliverInOrder(run, [leader, receiver], { lateIds });
}

/**
 * A node begins a term, with a pre-vote from B if it needs one. Returns its requests, which are all
 * still in flight.
 */
function beginTermWithB(run: Run, candidate: NodeId): Envelope[] {
  const earlierIds = delayAllInFlight(run);
  const { currentTerm } = run.stateOf(candidate);

  startElection(run, [candidate, 'B'], candidate);
  // The pre-vote request has to reach B, so a copy of it stays in flight. `deliverInOrder` adds
  // such copies to `lateIds`, which therefore must not be `earlierIds` itself.
  deliverInOrder(run, [candidate, 'B'], {
    lateIds: new Set(earlierIds),
    keepsCopyOf: (message) => !isReply(message),
    until: () => run.stateOf(candidate).currentTerm !== currentTerm,
  });

  return run.cluster.inFlight.filter(
    ({ id, message }) => !earlierIds.has(id) && message.from === candidate,
  );
}

/**
 * A starts an election, and up to `deliveries` messages between A and B arrive. Returns the node
 * that took the last step.
 */
function electAndRepair(run: Run, deliveries: number, lateIds: ReadonlySet<number>): NodeId {
  const findNext = () =>
    run.cluster.inFlight.find(({ id, message }) => !lateIds.has(id) && message.to !== 'C');

  let lastReceiver = 'A';
  startElection(run, ['A', 'B'], 'A');
  for (let count = 0; count < deliveries && !run.violation; count++) {
    // If nothing is in flight, prompt A: some leaders send only when they have a new entry, and
    // others only at a heartbeat.
    if (!findNext()) sendUniqueWrite(run, 'A');
    if (!findNext()) fireHeartbeat(run, 'A');

    const next = findNext();
    if (!next) break;
    run.act({ type: 'deliver', message: run.cluster.addressOf(next) });
    lastReceiver = next.message.to;
  }
  return lastReceiver;
}
