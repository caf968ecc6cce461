// Steps and questions that the attacks on Paxos share. In phase 1, a proposer sends Prepare to
// collect promises. In phase 2, it sends Accept to propose a value. A term is what Paxos calls a
// proposal number.

import { countInFlight, deliverNewest } from '../../../../lib/chapter/attack-moves.ts';
import { failsJob } from '../../../../lib/chapter/attack.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';

/** Returns the value that a node believes is chosen, or null if it knows of none. */
export function chosenAt(run: Run, id: NodeId): string | null {
  const chosen: unknown = Reflect.get(run.stateOf(id), 'chosen');
  return typeof chosen === 'string' ? chosen : null;
}

/** The value in the newest Accept from this node that is in flight. */
export function proposalOf(run: Run, id: NodeId): string | undefined {
  const accept = run.cluster.inFlight.findLast(
    ({ message }) => message.type === 'Accept' && message.from === id,
  );
  return accept && String(Reflect.get(accept.message, 'value'));
}

/**
 * Delivers a node's newest request to each peer, and then the reply. Unsent messages are skipped.
 */
export function ask(run: Run, type: 'Prepare' | 'Accept', id: NodeId, ...peers: NodeId[]): void {
  for (const peer of peers) {
    if (countInFlight(run, type, id, peer) === 0) continue;
    deliverNewest(run, type, id, peer);
    if (countInFlight(run, `${type}Reply`, peer, id) > 0) {
      deliverNewest(run, `${type}Reply`, peer, id);
    }
  }
}

/** Plays phase 1: a client asks a node for a value, and the node starts a term with these peers. */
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

/**
 * Plays out the harm of a mistake by delivering a node's proposal to these peers. Returns a
 * sentence if two nodes then disagree about what is chosen, and otherwise false.
 */
export function disagree(run: Run, id: NodeId, ...peers: NodeId[]): string | false {
  ask(run, 'Accept', id, ...peers);
  const value = chosenAt(run, id);
  if (value === null) return false;

  const dissenter = run.cluster.nodes.find((other) => {
    const otherValue = chosenAt(run, other);
    return otherValue !== null && otherValue !== value;
  });
  if (dissenter === undefined) return false;

  return `In the end, ${id} believes that ${value} is chosen, and ${dissenter} that ${chosenAt(run, dissenter)} is.`;
}

/**
 * Checks the ordinary job of phase 1: the node proposes its client's value. Call it once a majority
 * has been asked, none of which has accepted another value.
 */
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
