// Blames a student's `init` if a node starts, or restarts from its disk, in a different state than
// the reference node would. For example, a node may forget `votedFor` when it restarts.

import { differences } from '../../node/canonical.ts';
import type { NodeId, RaftNode } from '../../node/contract.ts';
import type { CauseBySwapping, NodeStart } from './evidence.ts';
import { pairFieldValues } from './evidence.ts';

/** `init` is not a rule, but a cause names it like one. */
export const initPseudoRule = { name: 'init', paper: 'Fig. 2 State' };

/** Returns a cause for the first start or restart whose state is wrong, if there is one. */
export function findWrongStart(
  reference: RaftNode,
  nodes: readonly NodeId[],
  starts: readonly NodeStart[],
): CauseBySwapping | undefined {
  for (const { number, state, saved } of starts) {
    const peers = nodes.filter((id) => id !== state.id);
    const expected = reference.init(state.id, peers, saved);
    const wrongFields = differences(expected, state).map(({ field }) => field);
    if (wrongFields.length === 0) continue;

    return {
      foundBy: 'swapping',
      rule: initPseudoRule.name,
      paper: initPseudoRule.paper,
      isInSubmission: true,
      step: number,
      node: state.id,
      fields: pairFieldValues(wrongFields, state, expected),
      missing: [],
      extra: [],
    };
  }
  return undefined;
}
