// Answers which nodes are running and which can talk to each other, given the crashes and cut links
// of a world (the cluster's state at one time). A node's "reach" is the nodes that it can talk to.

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

/** False for nodes that lead without an election, and so never need a majority. */
export const countsVotes = ({ states }: World): boolean =>
  Object.values(states).some((state) => 'votesGranted' in state);

/** True if the nodes need a majority, but no running node can reach one. */
export const hasNoReachableMajority = (world: World): boolean =>
  countsVotes(world) && !runningIn(world).some((state) => reachesMajority(world, state));
