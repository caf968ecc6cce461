// How many scenarios of chapter 11 begin: A already leads a cluster, and other nodes stand by.

import type { Start } from '../../../lib/cluster/cluster.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { NodeId } from '../../../lib/node/contract.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { elect } from '../../08-persistence/scenarios/lead.ts';
import { membership } from '../membership.ts';
import { foundedBy } from '../state.ts';

/**
 * A leads term 1, and the founders of the cluster have committed its first entry. The other nodes stand by. Then come these
 * steps, and the run starts from the states after them.
 */
export function ledByA(
  founders: readonly NodeId[],
  others: readonly NodeId[] = [],
  steps: (run: Run) => void = () => undefined,
): { readonly nodes: readonly NodeId[]; readonly start: Start } {
  const nodes = [...founders, ...others];
  const lead = (run: Run) => {
    elect(run, 'A', ...founders.slice(1));
    run.settle();
    run.timeout('A', 'heartbeat');
    run.settle();
    steps(run);
  };
  return startAfter(membership, nodes, lead, foundedBy(founders, nodes));
}

/** The leader's next heartbeat, and all that comes of it among these nodes; the rest is lost. */
export function beat(run: Run, leader: string, ...among: string[]): void {
  run.note(`${leader} sends heartbeats, which will reach ${among.join(' and ') || 'nobody'}.`);
  run.prologue(() => {
    run.timeout(leader, 'heartbeat');
    if (among.length > 0) run.settle(leader, ...among);
    run.dropAll();
  });
}

/** Two round trips: an empty node rejects the leader's first message, and then gets the log. */
export function catchUp(run: Run): void {
  for (let leg = 0; leg < 4; leg++) run.deliverAll();
}
