// Who is running, and who can talk to whom.

import { groupsOf, isMajority } from '../../checks/quorums.ts';
import { linkKey } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import type { NodeId, NodeState } from '../../node/contract.ts';

export const runningIn = ({ states, down }: World): NodeState[] =>
  Object.values(states).filter(({ id }) => !down.has(id));

/** The running nodes that believe that they lead. */
export const leadersIn = (world: World): NodeState[] =>
  runningIn(world).filter(({ role }) => role === 'leader');

/** The running nodes with which a node can exchange messages, and the node itself. */
export const reachOf = ({ nodes, down, cut }: World, id: NodeId): Set<NodeId> =>
  new Set(
    nodes.filter(
      (other) =>
        other === id ||
        !(down.has(other) || cut.has(linkKey(id, other)) || cut.has(linkKey(other, id))),
    ),
  );

export const reachesMajority = (world: World, state: NodeState): boolean =>
  isMajority(groupsOf(state), reachOf(world, state.id));

/** False for nodes that lead without an election. Nothing depends on a majority for them. */
export const countsVotes = ({ states }: World): boolean =>
  Object.values(states).some((state) => 'votesGranted' in state);

/** True if no running node can reach a majority, where that matters. */
export const hasNoReachableMajority = (world: World): boolean =>
  countsVotes(world) && !runningIn(world).some((state) => reachesMajority(world, state));
