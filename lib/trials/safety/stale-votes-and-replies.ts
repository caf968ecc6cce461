// Scripts in which a delayed vote request or reply reaches a node that may have forgotten why it
// has to reject or ignore that message. A `Steering` plays the network and the timers, and drops
// each message that a script neither delivers nor delays.

import type { Envelope } from '../../cluster/step.ts';
import { logOf } from '../../node/log.ts';
import type { Steering } from '../drivers/steering.ts';
import { defineSteeredRun } from '../drivers/steering.ts';

/**
 * Selects the messages that can arrive without giving a follower of A an entry: all that are for A,
 * and those that leave the receiver's log as long as it is, according to a dry run.
 */
function bringsNoEntry({ run }: Steering, { message }: Envelope): boolean {
  if (message.to === 'A') return true;
  const before = run.stateOf(message.to);
  const after = run.cluster.ask(before, message)?.state ?? before;
  return logOf(after).lastIndex === logOf(before).lastIndex;
}

const voters = ['C', 'E'];

/**
 * The voters elect A, hear from it, and are then asked by B in the same term (§5.2). Only votedFor
 * must keep them from voting for B, so they must not get A's no-op, which B lacks.
 */
function requestVotesAfterElection(steer: Steering, { restarts }: { restarts: boolean }): void {
  const { run } = steer;

  // A and B get an entry that the voters lack, so the voters will reject A's no-op.
  steer.elect('D', 'A', 'B', ...voters);
  steer.appendUpTo('D', 1);
  steer.replicateWithoutLastAck('D', 'A');
  steer.replicateWithoutLastAck('D', 'B');

  const requestsOfA = steer.campaignWithDelay('A', voters);
  const requestsOfB = steer.campaignWithDelay('B', voters);
  for (const request of requestsOfA) steer.act('deliver', request);
  steer.deliverWithin(['A', ...voters], (envelope) => bringsNoEntry(steer, envelope));
  steer.fireHeartbeat('A');
  steer.deliverWithin(['A', ...voters], (envelope) => bringsNoEntry(steer, envelope));

  if (restarts) {
    for (const node of voters) {
      run.crash(node);
      run.restart(node);
    }
  }

  // Deliver B's requests after each timeout, because a voter may ignore candidates until one of
  // these timers expires (thesis §4.2.3).
  for (const timer of ['contact', 'election'] as const) {
    for (const node of voters) run.attempt({ type: 'timeout', node, timer });
    steer.dropWaiting();
    for (const request of requestsOfB) steer.act('deliver', steer.copy(request));
    steer.deliverWithin(['B', ...voters]);
  }
}

/** Exposes a voter that clears votedFor when it hears from the leader of its term. */
export const lateRival = defineSteeredRun('late-rival', 5, (steer) =>
  requestVotesAfterElection(steer, { restarts: false }),
);

/** Exposes a voter that doesn't restore votedFor after a restart. */
export const rivalAfterRestart = defineSteeredRun('rival-after-restart', 5, (steer) =>
  requestVotesAfterElection(steer, { restarts: true }),
);

/**
 * Exposes a leader that counts acknowledgments of an earlier term. A leader that numbers its
 * requests may reuse the numbers after a restart, and then only the term shows that a reply is
 * stale.
 */
export const repliesAfterRestart = defineSteeredRun('replies-after-restart', 3, (steer) => {
  const { run } = steer;
  const staleReplies: Envelope[] = [];
  const electAndAppend = (arrives: (envelope: Envelope) => boolean) => {
    steer.elect('A', 'B', 'C');
    for (let remaining = 3; remaining > 0; remaining--) {
      steer.append('A');
      steer.fireHeartbeat('A');
      steer.deliverWithin(run.cluster.nodes, arrives);
    }
  };

  // In A's first term, its entries arrive, and the network keeps copies of the replies.
  electAndAppend((envelope) => {
    if (envelope.message.to === 'A') staleReplies.push(steer.copy(envelope));
    return true;
  });
  for (const follower of ['B', 'C']) steer.replicate('A', follower);

  // After the restart, A's new entries reach nobody, but the old replies arrive.
  run.crash('A');
  run.restart('A');
  electAndAppend((envelope) => bringsNoEntry(steer, envelope));
  for (const reply of staleReplies) steer.act('deliver', reply);
  // Give A a chance to commit: some leaders do so only at a heartbeat.
  steer.fireHeartbeat('A');
});
