// Quorum arithmetic for the checks. A quorum is a majority of the voters; during joint consensus, of each of the two groups.

import type { Configuration } from '../node/log.ts';
import { logOf } from '../node/log.ts';
import type { NodeId, NodeState } from '../node/contract.ts';
import { list } from '../trace/words.ts';
import type { Contradiction, NodeStep } from './property.ts';

/** The groups of voters in a node's configuration. Without a configuration, all nodes are one group. */
export const groupsOf = ({ id, peers, configuration }: NodeState): Configuration =>
  configuration ?? [[id, ...peers]];

const count = (group: readonly NodeId[], nodes: ReadonlySet<NodeId>) =>
  group.filter((voter) => nodes.has(voter)).length;

/** True if the nodes are a quorum: more than half of every group. */
export const isMajority = (groups: Configuration, nodes: ReadonlySet<NodeId>): boolean =>
  groups.every((group) => 2 * count(group, nodes) > group.length);

/** True if the nodes intersect every majority of each group. In a group of even size, half are enough for that. */
export const meetsMajorities = (groups: Configuration, nodes: ReadonlySet<NodeId>): boolean =>
  groups.every((group) => 2 * count(group, nodes) >= group.length);

/** `of 3 nodes, 1`; `of 3 nodes, 1 and of 5, 2` while two groups have a say. */
export const sayShare = (groups: Configuration, what: string, nodes: ReadonlySet<NodeId>): string =>
  groups
    .map(
      (group, place) =>
        `of ${group.length}${place > 0 ? '' : ` ${group.length === 1 ? what.replace(/s$/, '') : what}`}, ${count(group, nodes)}`,
    )
    .join(' and ');

/** `A B C`; `A B C and A D E` while the configuration is joint. */
export const sayVoters = (configuration: Configuration): string =>
  configuration.map((group) => group.join(' ')).join(' and ');

export const isSame = (one: Configuration, other: Configuration): boolean =>
  one.length === other.length &&
  one.every((group, place) => group.toSorted().join() === other[place]?.toSorted().join());

/**
 * True if `next` may directly follow `before`: it enters or leaves joint consensus, or adds or removes at most one voter. In each
 * case, every old quorum intersects every new one (§6, thesis §4.1).
 */
export function follows(before: Configuration, next: Configuration): boolean {
  if (before.length > 1) return isSame(before.slice(-1), next);
  if (next.length > 1) return isSame(before, next.slice(0, 1));
  const oldVoters = before.flat();
  const newVoters = next.flat();
  const removed = oldVoters.filter((id) => !newVoters.includes(id));
  const added = newVoters.filter((id) => !oldVoters.includes(id));
  return removed.length + added.length <= 1;
}

/**
 * The configurations by which a leader may have counted during a step: the first, the last, and any that it appended in between.
 * If it has already discarded such an entry, its snapshot has the configuration.
 */
export function configurationsIn({ state }: NodeStep, before?: NodeStep): Configuration[] {
  const was = before?.state ?? state;
  const log = logOf(state);
  const next = logOf(was).lastIndex + 1;
  const added = [...log.entriesFrom(next), log.lastIncludedIndex >= next ? state.snapshot : null];
  const between = added.map((each) => each?.configuration).filter((each) => !!each);
  return [groupsOf(state), groupsOf(was), ...(state.configuration ? between : [])];
}

/** True for a quorum of any configuration of the step, since a node may count first and then change it. */
export const isEnough = (nodes: ReadonlySet<NodeId>, now: NodeStep, before?: NodeStep): boolean =>
  configurationsIn(now, before).some((groups) => isMajority(groups, nodes));

/** `of the voters A B C, only A has confirmed the read`. It names the first group that lacks a majority. */
export function tooFew(
  nodes: ReadonlySet<NodeId>,
  state: NodeState,
  have: string,
  does: string,
): Contradiction {
  const group = groupsOf(state).find((each) => !isMajority([each], nodes)) ?? [];
  if (group.length === 1)
    return [`the only voter, ${group[0]}, has not ${have}`, `${state.id} ${does}`];
  const few = group.filter((voter) => nodes.has(voter));
  const who = few.length === 0 ? 'none' : `only ${list(few)}`;
  return [
    `of the voters ${sayVoters([group])}, ${who} ${few.length > 1 ? 'have' : 'has'} ${have}`,
    `${state.id} ${does}`,
  ];
}
