// A reader of a lesson can make one node time out at once, while the rest of the cluster stands
// still: a "lone timeout". That could break a leader's lease, which rests on the followers' promise
// not to vote for a while after the leader's message (thesis §6.4.1). A node that timed out early
// would vote for itself. So for a node that hears from a leader, the time really passes first, and
// the leader's heartbeat timer, which measures the lease, runs with it. Only the other election
// timers are held back, which breaks no promise.

import type { Run } from './run.ts';
import { nextActWhileWaiting } from './schedule.ts';
import type { Act } from './step.ts';

/** Bounds the wait, because faulty nodes may flood the network. */
const maxWaitingSteps = 300;

/**
 * The wait goes this far past the node's timeout. A crashed leader's last heartbeat may have
 * reached the other nodes a little later, and without the margin they would still refuse the
 * pre-vote.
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

  const untilMs = (run.cluster.timerDue(act.node, 'election') ?? -Infinity) + marginMs;
  for (let count = 0; count < maxWaitingSteps; count++) {
    const next = nextActWhileWaiting(run.cluster, run.random, act.node, untilMs);
    if (!next) return;
    run.act(next);
  }
}
