// Puts a player's moves in a challenge into words, for a reader who watches a solution. Most moves
// are described by their last step. In the move `talk A B`, those nodes exchange messages until
// they are quiet, so its last step would say too little.

import type { World } from '../../cluster/world.ts';
import type { NodeId } from '../../node/contract.ts';
import { holdsLease } from '../../presentation/moment/leases.ts';
import { describeConsequence } from '../../presentation/narrator/consequence.ts';
import { describeNodeChanges } from '../../presentation/narrator/outcome.ts';
import { list, describeActBriefly } from '../../trace/format-values.ts';
import type { Attempt } from './attempt.ts';

/** Returns a sentence for each move, such as `A's election timer runs out.` or `A and B talk.` */
export function describeAttemptMoves({ moves, trace }: Attempt): string[] {
  return moves.map(({ name, ends: stepCountAfterMove }) => {
    const [verb, ...nodes] = name.split(' ');
    const lastStep = trace.steps[stepCountAfterMove - 1];
    // `lastStep` is missing only if the run has no step yet, so this move did nothing.
    if (verb === 'talk' || !lastStep) return `${list(nodes)} talk.`;

    // `nth` counts the messages of the same type, sender, and receiver. The oldest is number 1.
    const { act } = lastStep;
    const skipsOlderMessage = 'message' in act && (act.message.nth ?? 1) > 1;
    const remark = skipsOlderMessage ? ', while an older one waits' : '';
    return `${describeActBriefly(lastStep)}${remark}.`;
  });
}

const maxNodesInSummary = 2;

/** Says why a talk matters, or else which nodes it changed, with leaders first. It may be empty. */
export function summarizeTalk(attempt: Attempt, before: World, after: World): string {
  const rankOf = (node: NodeId) => (after.states[node]?.role === 'leader' ? 0 : 1);
  const changes = after.nodes
    .toSorted((one, other) => rankOf(one) - rankOf(other))
    .map((node) => describeNodeChanges(before.states[node], after.states[node]))
    .filter(Boolean);
  const summary =
    describeConsequence(before, after) || changes.slice(0, maxNodesInSummary).join(' ');
  return [summary, describeNewLease(attempt, before, after)].filter(Boolean).join(' ');
}

/** A lease is no field of a node's state, so the summary of the changed fields misses it. */
function describeNewLease({ node, powers }: Attempt, before: World, after: World): string {
  const canReadByLease = powers.requests?.some(({ read }) => read === 'lease');
  if (!canReadByLease) return '';

  const hasLease = ({ states }: World, id: NodeId) => {
    const state = states[id];
    return state !== undefined && holdsLease(node, state);
  };
  const holder = after.nodes.find((id) => hasLease(after, id) && !hasLease(before, id));
  return holder ? `${holder} now holds a lease.` : '';
}
