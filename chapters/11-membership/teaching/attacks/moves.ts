// The moves and questions that the attacks of chapter 11 share.

import { electA, leads, three } from '../../../../lib/chapter/attack-moves.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import { commandOf } from '../../state.ts';

export const four = [...three, 'D'];

/** Whether a node uses the configuration that has only these voters. */
export const hasVoters = (run: Run, id: NodeId, ...voters: NodeId[]): boolean =>
  commandOf(run.stateOf(id).configuration ?? []) === commandOf([voters]);

/** Every message is lost, until none of these nodes leads or hears from a leader. */
export function loseLeader(run: Run, ...nodes: NodeId[]): void {
  for (const node of nodes) {
    run.attempt({ type: 'timeout', node, timer: 'contact' });
    while (leads(run, node)) run.timeout(node);
  }
  run.dropAll();
}

/** A begins to replace B and C with D and E, while B and C are cut off. So it can't commit the joint configuration. */
export function replaceUnreachable(run: Run): void {
  electA(run);
  run.partition(['A', 'D', 'E'], ['B', 'C']);
  run.change('A', 'A', 'D', 'E');
  run.settle();
}
