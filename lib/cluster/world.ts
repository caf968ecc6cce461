// The simulated cluster at one moment, as immutable plain data that later steps don't change.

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
  readonly down: ReadonlySet<NodeId>;
  /** The links that are cut, as `A>B`. */
  readonly cut: ReadonlySet<string>;
  /** When the running timers of each node run out, in virtual milliseconds. */
  readonly due: Readonly<Record<NodeId, Readonly<Partial<Record<TimerName, number>>>>>;
  /** What is durable on each disk. Absent if the disks can't be observed. */
  readonly disks?: Readonly<Record<NodeId, Saved>>;
  /** Oldest first. */
  readonly inFlight: readonly InFlightMessage[];
}

export function worldOf(cluster: Cluster): World {
  const { nodes } = cluster;
  const byNode = <T>(of: (node: NodeId) => T) =>
    Object.fromEntries(nodes.map((node) => [node, of(node)]));
  const timersOf = (node: NodeId) =>
    timerNames.flatMap((timer) => {
      const due = cluster.timerDue(node, timer);
      return due === undefined ? [] : [[timer, due] as const];
    });
  const cutFrom = (from: NodeId) =>
    nodes.filter((to) => !cluster.connected(from, to)).map((to) => linkKey(from, to));
  return {
    nodes,
    time: cluster.now,
    states: byNode((node) => cluster.stateOf(node)),
    down: new Set(nodes.filter((node) => !cluster.isUp(node))),
    cut: new Set(nodes.flatMap(cutFrom)),
    due: byNode((node) => Object.fromEntries(timersOf(node))),
    disks: byNode((node) => cluster.diskOf(node).synced),
    inFlight: [...cluster.inFlight],
  };
}

/** The sides of a partition: the connected components of the network, in the order of their first nodes. */
export function islandsOf({ nodes, cut }: Pick<World, 'nodes' | 'cut'>): NodeId[][] {
  const islands: NodeId[][] = [];
  for (const first of nodes) {
    if (islands.some((island) => island.includes(first))) continue;
    const reached = new Set([first]);
    for (const one of reached) {
      for (const other of nodes) {
        if (!cut.has(linkKey(one, other)) || !cut.has(linkKey(other, one))) reached.add(other);
      }
    }
    islands.push(nodes.filter((node) => reached.has(node)));
  }
  return islands;
}
