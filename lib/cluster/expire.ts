// What must happen before a reader can time out one node alone, so that leases stay safe.
//
// A lease rests on the followers' promise not to vote for a while after a leader's message (thesis §6.4.1). A node that timed out
// early would break that promise by voting for itself. So for a node that hears from a leader, the time really passes, and the
// leader's heartbeat timer, which measures the lease, runs with it. Holding back the other election timers breaks no promise.

import type { Run } from './run.ts';
import { nextActWhileWaiting } from './schedule.ts';
import type { Act } from './step.ts';

/** Nodes that lack a rule may flood the network. */
const maxWaitingSteps = 300;

/** A crashed leader's last heartbeat may have reached the others a little later. They would still refuse the pre-vote. */
const marginMs = 10;

export const isLoneTimeout = (act: Act): act is Extract<Act, { type: 'timeout' }> =>
  act.type === 'timeout' && act.alone === true;

/** If the act times out a node that hears from a leader, runs the cluster until that timer is due, and loses the node's messages. */
export function advanceToLoneTimeout(run: Run, act: Act): void {
  if (!isLoneTimeout(act) || !run.stateOf(act.node).hearsLeader) return;
  const untilMs = (run.cluster.timerDue(act.node, 'election') ?? -Infinity) + marginMs;
  for (let count = 0; count < maxWaitingSteps; count++) {
    const next = nextActWhileWaiting(run.cluster, run.random, act.node, untilMs);
    if (!next) return;
    run.act(next);
  }
}
