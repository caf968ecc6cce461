// Runs in which two candidates of the same term ask the same voters (§5.2).

import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import { converse, holdBack, startElection } from '../drivers/deliver.ts';
import type { ShortRun } from '../trial.ts';
import { nodesNamed } from '../trial.ts';

/** With a seed that is odd, the voters hear from the winner before they hear from its rival. */
export const rivals: ShortRun = {
  name: 'rivals',
  runs: 2,
  ignoresAbilities: true,
  nodes: () => nodesNamed(5),
  play(run, seed) {
    const ofA = stand(run, 'A');
    const late = stand(run, 'B', ofA);
    if (seed % 2 === 1) {
      for (const id of ofA) late.delete(id);
      converse(run, run.cluster.nodes, { late });
    }
    askEverybody(run);
  },
};

/** One of the two was told to stand by its leader (thesis §3.10). The seed decides which of them is heard first. */
export const rivalOfSuccessor: ShortRun = {
  name: 'rival-of-successor',
  runs: 2,
  nodes: () => nodesNamed(5),
  play(run, seed) {
    const { nodes } = run.cluster;
    startElection(run, nodes, 'A');
    converse(run, nodes);
    run.attempt({ type: 'transfer', node: 'A', target: 'B' });
    const handOver = () =>
      run.attempt({ type: 'deliver', message: { type: 'TimeoutNow', from: 'A', to: 'B' } });
    if (seed % 2 === 1) handOver();
    stand(run, 'C', holdBack(run));
    handOver();
    askEverybody(run);
  },
};

/** A node becomes a candidate, after a pre-vote if it needs one. Returns all messages that have not arrived by then. */
function stand(run: Run, candidate: NodeId, late = new Set<number>()): Set<number> {
  const { nodes } = run.cluster;
  startElection(run, nodes, candidate);
  converse(run, nodes, { late, until: () => run.stateOf(candidate).role === 'candidate' });
  return holdBack(run);
}

/** A node that hears from a leader may refuse only for now, so nobody does any more. */
function askEverybody(run: Run): void {
  const { nodes } = run.cluster;
  for (const node of nodes) run.attempt({ type: 'timeout', node, timer: 'contact' });
  converse(run, nodes);
}
