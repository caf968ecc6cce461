// What a majority is, for the checks: of every group of voters where the configuration is known, else of all nodes.

import type { Configuration } from '../node/log.ts';
import type { NodeId, NodeState } from '../node/contract.ts';
import { list } from '../trace/words.ts';
import type { Contradiction, NodeStep } from './property.ts';

/** The groups of voters of a node that knows a configuration; else all nodes are one group. */
export const groupsOf = ({ id, peers, configuration }: NodeState): Configuration =>
  configuration ?? [[id, ...peers]];

const isIn = (group: readonly NodeId[], nodes: ReadonlySet<NodeId>) =>
  group.filter((voter) => nodes.has(voter)).length;

/** True when the nodes are more than half of every group. */
export const isMajority = (groups: Configuration, nodes: ReadonlySet<NodeId>): boolean =>
  groups.every((group) => 2 * isIn(group, nodes) > group.length);

/** True when no majority of any group is without one of the nodes: of an even number, half are enough. */
export const meetsMajorities = (groups: Configuration, nodes: ReadonlySet<NodeId>): boolean =>
  groups.every((group) => 2 * isIn(group, nodes) >= group.length);

/** `of 3 nodes, 1`; `of 3 nodes, 1 and of 5, 2` while two groups have a say. */
export const sayShare = (groups: Configuration, what: string, nodes: ReadonlySet<NodeId>): string =>
  groups
    .map(
      (group, place) => `of ${group.length}${place > 0 ? '' : ` ${what}`}, ${isIn(group, nodes)}`,
    )
    .join(' and ');

/** `A B C`; `A B C and A D E` while the configuration is joint. */
export const sayVoters = (configuration: Configuration): string =>
  configuration.map((group) => group.join(' ')).join(' and ');

export const isSame = (one: Configuration, other: Configuration): boolean =>
  one.length === other.length &&
  one.every((group, place) => group.toSorted().join() === other[place]?.toSorted().join());

/** True when a majority of one and a majority of the other always share a node. */
export function follows(before: Configuration, next: Configuration): boolean {
  if (before.length > 1) return isSame(before.slice(-1), next);
  if (next.length > 1) return isSame(before, next.slice(0, 1));
  const [was, is] = [before.flat(), next.flat()];
  const isOnlyIn = (one: readonly string[]) => (id: string) => !one.includes(id);
  return [...was.filter(isOnlyIn(is)), ...is.filter(isOnlyIn(was))].length <= 1;
}

/** A majority by the configuration before or after a step, because the node may have counted before it changed it. */
export const isEnough = (
  nodes: ReadonlySet<NodeId>,
  { state }: NodeStep,
  before?: NodeStep,
): boolean => [state, before?.state ?? state].some((each) => isMajority(groupsOf(each), nodes));

/** `of the voters A B C, only A has confirmed the read`. It names the first group that lacks a majority. */
export function tooFew(
  nodes: ReadonlySet<NodeId>,
  state: NodeState,
  have: string,
  does: string,
): Contradiction {
  const group = groupsOf(state).find((each) => !isMajority([each], nodes)) ?? [];
  const few = group.filter((voter) => nodes.has(voter));
  const who = few.length === 0 ? 'none' : `only ${list(few)}`;
  return [
    `of the voters ${sayVoters([group])}, ${who} ${few.length > 1 ? 'have' : 'has'} ${have}`,
    `${state.id} ${does}`,
  ];
}
