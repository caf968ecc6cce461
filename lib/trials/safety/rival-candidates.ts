// Exposes a node that votes twice in one term (§5.2). In each script, two candidates of the same
// term ask the same voters. Messages whose IDs are in `lateIds` stay in flight until
// `deliverInOrder` is called without that set.

import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import { deliverInOrder, delayAllInFlight, startElection } from '../drivers/deliver.ts';
import type { ShortRun } from '../trial.ts';
import { firstNodeIds } from '../trial.ts';

/**
 * A and B campaign at once. In odd seeds, the voters hear from the winner, A, before B's requests
 * arrive.
 */
export const rivalCandidates: ShortRun = {
  name: 'rivals',
  runs: 2,
  ignoresAbilities: true,
  nodes: () => firstNodeIds(5),
  play(run, seed) {
    const requestIdsOfA = becomeCandidate(run, 'A');
    const requestIdsOfBoth = becomeCandidate(run, 'B', requestIdsOfA);

    if (seed % 2 === 1) {
      const requestIdsOfB = [...requestIdsOfBoth].filter((id) => !requestIdsOfA.has(id));
      deliverInOrder(run, run.cluster.nodes, { lateIds: new Set(requestIdsOfB) });
    }

    deliverVoteRequests(run);
  },
};

/**
 * Exposes a voter that lets a leadership transfer override its earlier vote (thesis §3.10). B
 * campaigns because of a TimeoutNow, and C because of a timeout. The seed decides whose requests
 * arrive first.
 */
export const rivalOfTransferTarget: ShortRun = {
  name: 'rival-of-successor',
  runs: 2,
  nodes: () => firstNodeIds(5),
  play(run, seed) {
    const { nodes } = run.cluster;
    startElection(run, nodes, 'A');
    deliverInOrder(run, nodes);
    run.attempt({ type: 'transfer', node: 'A', target: 'B' });

    const deliverTimeoutNow = () =>
      run.attempt({ type: 'deliver', message: { type: 'TimeoutNow', from: 'A', to: 'B' } });
    // In odd seeds, B campaigns before C. The second call does nothing if no TimeoutNow is left.
    if (seed % 2 === 1) deliverTimeoutNow();
    becomeCandidate(run, 'C', delayAllInFlight(run));
    deliverTimeoutNow();
    deliverVoteRequests(run);
  },
};

/**
 * Makes a node a candidate, after a pre-vote if it needs one. Returns the IDs of all messages that
 * have not arrived by then.
 */
function becomeCandidate(run: Run, candidate: NodeId, lateIds = new Set<number>()): Set<number> {
  const { nodes } = run.cluster;
  startElection(run, nodes, candidate);
  deliverInOrder(run, nodes, {
    lateIds,
    until: () => run.stateOf(candidate).role === 'candidate',
  });
  return delayAllInFlight(run);
}

/**
 * Delivers all requests. The contact timers expire first, because a voter that has just heard from
 * a leader may ignore candidates.
 */
function deliverVoteRequests(run: Run): void {
  const { nodes } = run.cluster;
  for (const node of nodes) run.attempt({ type: 'timeout', node, timer: 'contact' });
  deliverInOrder(run, nodes);
}
