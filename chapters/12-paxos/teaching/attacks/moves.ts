// The moves and questions that the attacks of chapter 12 share.

import { countInFlight, deliverNewest } from '../../../../lib/chapter/attack-moves.ts';
import { failsJob } from '../../../../lib/chapter/attack.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';

export function chosenAt(run: Run, id: NodeId): string | null {
  const chosen: unknown = Reflect.get(run.stateOf(id), 'chosen');
  return typeof chosen === 'string' ? chosen : null;
}

/** The value in the newest Accept from this node that is in flight. */
export function proposalOf(run: Run, id: NodeId): string | undefined {
  const found = run.cluster.inFlight.findLast(
    ({ message }) => message.type === 'Accept' && message.from === id,
  );
  return found && String(Reflect.get(found.message, 'value'));
}

/** A round trip with each of these peers, as far as the nodes send the messages for it. */
export function ask(run: Run, type: 'Prepare' | 'Accept', id: NodeId, ...peers: NodeId[]): void {
  for (const peer of peers) {
    if (countInFlight(run, type, id, peer) === 0) continue;
    deliverNewest(run, type, id, peer);
    if (countInFlight(run, `${type}Reply`, peer, id) > 0) {
      deliverNewest(run, `${type}Reply`, peer, id);
    }
  }
}

/** Phase 1: a node wants a value, starts a term, and hears from these peers. */
export function prepare(run: Run, id: NodeId, value: string, ...peers: NodeId[]): void {
  run.request(id, value);
  run.timeout(id);
  ask(run, 'Prepare', id, ...peers);
}

/** Both phases, with only these peers. */
export function runBothPhases(run: Run, id: NodeId, value: string, ...peers: NodeId[]): void {
  prepare(run, id, value, ...peers);
  ask(run, 'Accept', id, ...peers);
}

/** The harm: these peers get a node's proposal, and then two nodes disagree about what is chosen. */
export function disagree(run: Run, id: NodeId, ...peers: NodeId[]): string | false {
  ask(run, 'Accept', id, ...peers);
  const value = chosenAt(run, id);
  const other = run.cluster.nodes.find((each) => ![null, value].includes(chosenAt(run, each)));
  return (
    value !== null &&
    other !== undefined &&
    `In the end, ${id} believes that ${value} is chosen, and ${other} that ${chosenAt(run, other)} is.`
  );
}

/** The ordinary job of phase 1, once a majority has been asked, and none of them has accepted another value. */
export function expectProposal(run: Run, id: NodeId, value: string): void {
  const proposed = proposalOf(run, id);
  if (proposed !== value) {
    failsJob({
      network: `A client asks ${id} for ${value}. ${id} times out, and can reach a majority.`,
      node: `With your rule, ${id} proposes ${proposed || 'nothing'}.`,
      risk: `So ${value} is not chosen, although nothing stands in its way.`,
    });
  }
}
