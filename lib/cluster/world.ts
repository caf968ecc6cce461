// A `Cluster` changes with every step. A `World` is a copy of what it looks like at one moment, as
// immutable data, from which a picture can be drawn or a player's moves can be listed.

import type { Message, NodeId, NodeState, Saved, TimerName } from '../node/contract.ts';
import { timerNames } from '../node/contract.ts';
import type { Cluster } from './cluster.ts';
import { linkKey } from './network.ts';

export interface InFlightMessage {
  readonly id: number;
  readonly message: Message;
}

export interface World {
  readonly nodes: readonly NodeId[];
  /** The virtual clock, in milliseconds. */
  readonly time: number;
  readonly states: Readonly<Record<NodeId, NodeState>>;
  /** The nodes that have crashed and not restarted. */
  readonly down: ReadonlySet<NodeId>;
  /** The links that are cut. `A>B` is the link from A to B. */
  readonly cut: ReadonlySet<string>;
  /** When the running timers of each node run out, in virtual milliseconds. */
  readonly due: Readonly<Record<NodeId, Readonly<Partial<Record<TimerName, number>>>>>;
  /** What is durable on each disk. Absent if the disks can't be observed. */
  readonly disks?: Readonly<Record<NodeId, Saved>>;
  /** The messages that are neither delivered nor lost, oldest first. */
  readonly inFlight: readonly InFlightMessage[];
}

export function worldOf(cluster: Cluster): World {
  const { nodes } = cluster;
  const byNode = <T>(valueOf: (node: NodeId) => T) =>
    Object.fromEntries(nodes.map((node) => [node, valueOf(node)]));
  const cutLinksFrom = (from: NodeId) =>
    nodes.filter((to) => !cluster.connected(from, to)).map((to) => linkKey(from, to));

  return {
    nodes,
    time: cluster.now,
    states: byNode((node) => cluster.stateOf(node)),
    down: new Set(nodes.filter((node) => !cluster.isUp(node))),
    cut: new Set(nodes.flatMap(cutLinksFrom)),
    due: byNode((node) => runningTimersOf(cluster, node)),
    disks: byNode((node) => cluster.diskOf(node).synced),
    inFlight: [...cluster.inFlight],
  };
}

function runningTimersOf(cluster: Cluster, node: NodeId): Partial<Record<TimerName, number>> {
  const dueByTimer: Partial<Record<TimerName, number>> = {};
  for (const timer of timerNames) {
    const dueAt = cluster.timerDue(node, timer);
    if (dueAt !== undefined) dueByTimer[timer] = dueAt;
  }
  return dueByTimer;
}

/**
 * Returns the sides of a partition: the connected components of the network, in the order of their
 * first nodes. Two nodes are connected if a link works in at least one direction.
 */
export function islandsOf({ nodes, cut }: Pick<World, 'nodes' | 'cut'>): NodeId[][] {
  const areConnected = (one: NodeId, other: NodeId) =>
    !cut.has(linkKey(one, other)) || !cut.has(linkKey(other, one));

  const groups: NodeId[][] = [];
  for (const first of nodes) {
    if (groups.some((group) => group.includes(first))) continue;

    // This is a breadth-first search: a loop over a Set also visits what is added during the loop.
    const reached = new Set([first]);
    for (const node of reached) {
      const neighbors = nodes.filter((other) => areConnected(node, other));
      for (const neighbor of neighbors) reached.add(neighbor);
    }
    groups.push(nodes.filter((node) => reached.has(node)));
  }
  return groups;
}
