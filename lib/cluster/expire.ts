// A reader of a lesson can make one node time out at once, while the rest of the cluster stands
// still: a "lone timeout". This file handles the one case in which we can't skip the wait.
//
// A leader with a lease relies on its followers not to vote for a while after its last message
// (thesis §6.4.1), and a follower that timed out early would vote for itself. So if the node has
// recently heard from a leader, we really let the time pass. Messages and the heartbeat timer,
// which measures the lease, go on meanwhile. Election timers wait, which can't break a lease.

import type { Run } from './run.ts';
import { nextActWhileWaiting } from './schedule.ts';
import type { Act } from './step.ts';

/** Bounds the wait, because faulty nodes may flood the network. */
const maxWaitingSteps = 300;

/**
 * The wait goes this far past the node's timeout. Nodes refuse a pre-vote while they still hear
 * from a leader, and the leader's last heartbeat may have reached the others a little later.
 */
const marginMs = 10;

export const isLoneTimeout = (act: Act): act is Extract<Act, { type: 'timeout' }> =>
  act.type === 'timeout' && act.alone === true;

/**
 * Call this before carrying out a reader's act. If the act is a lone timeout of a node that hears
 * from a leader, this runs the cluster until that timer is due, and drops the messages to the node.
 */
export function advanceToLoneTimeout(run: Run, act: Act): void {
  if (!isLoneTimeout(act) || !run.stateOf(act.node).hearsLeader) return;

  const timeoutAtMs = run.cluster.timerDue(act.node, 'election');
  if (timeoutAtMs === undefined) return;

  const untilMs = timeoutAtMs + marginMs;
  for (let count = 0; count < maxWaitingSteps; count++) {
    const next = nextActWhileWaiting(run.cluster, run.random, act.node, untilMs);
    if (!next) return;
    run.act(next);
  }
}
