// Finds a start, or a restart, after which a node is not in the state that it should be in.

import { differences } from '../../node/canonical.ts';
import type { NodeId, NodeState, RaftNode } from '../../node/contract.ts';
import type { CauseBySwapping, NodeStart } from './evidence.ts';
import { pairFieldValues } from './evidence.ts';

export const initPseudoRule = { name: 'init', paper: 'Fig. 2 State' };

const causeInInit = (
  step: number,
  fields: readonly string[],
  theirs: NodeState,
  ours: NodeState,
): CauseBySwapping => ({
  foundBy: 'swapping',
  rule: initPseudoRule.name,
  paper: initPseudoRule.paper,
  isInSubmission: true,
  step,
  node: theirs.id,
  fields: pairFieldValues(fields, theirs, ours),
  missing: [],
  extra: [],
});

/** Finds the first start or restart after which a node's state differs from ours, as when it forgets votedFor. */
export function findWrongStart(
  reference: RaftNode,
  nodes: readonly NodeId[],
  starts: readonly NodeStart[],
): CauseBySwapping | undefined {
  for (const { number, state, saved } of starts) {
    const ours = reference.init(
      state.id,
      nodes.filter((id) => id !== state.id),
      saved,
    );
    const fields = differences(ours, state).map(({ field }) => field);
    if (fields.length > 0) return causeInInit(number, fields, state, ours);
  }
  return undefined;
}
