// Quorum arithmetic for the checks. A quorum is a majority of the voters; during joint consensus, of each of the two groups.

import { configurationOf } from '../meaning/fields.ts';
import { list, formatVoters } from '../trace/format-values.ts';
import type { Configuration } from '../node/log.ts';
import { logOf } from '../node/log.ts';
import type { NodeId, NodeState } from '../node/contract.ts';
import type { Contradiction, NodeStep } from './property.ts';

/** The groups of voters in a node's configuration. Without a configuration, all nodes are one group. */
export const groupsOf = ({ id, peers, configuration }: NodeState): Configuration =>
  configuration ?? [[id, ...peers]];

const countIn = (group: readonly NodeId[], nodes: ReadonlySet<NodeId>) =>
  group.filter((voter) => nodes.has(voter)).length;

/** True if the nodes are a quorum: more than half of every group. */
export const isMajority = (groups: Configuration, nodes: ReadonlySet<NodeId>): boolean =>
  groups.every((group) => 2 * countIn(group, nodes) > group.length);

/** True if the nodes intersect every majority of each group. In a group of even size, half are enough for that. */
export const intersectsEveryQuorum = (groups: Configuration, nodes: ReadonlySet<NodeId>): boolean =>
  groups.every((group) => 2 * countIn(group, nodes) >= group.length);

/**
 * Says how many of the voters are among `nodes`: `of 3 nodes, 1`, or
 * `in the joint configuration, of the nodes A B C, 1, and of A D E, 2`.
 */
export function describeVoterCount(
  groups: Configuration,
  what: string,
  nodes: ReadonlySet<NodeId>,
): string {
  const [group = [], other] = groups;
  const count = countIn(group, nodes);
  return other
    ? `in the joint configuration, of the ${what} ${formatVoters([group])}, ${count}, and of ${formatVoters([other])}, ${countIn(other, nodes)}`
    : `of ${group.length} ${group.length === 1 ? what.replace(/s$/, '') : what}, ${count}`;
}

export const isSameConfiguration = (one: Configuration, other: Configuration): boolean =>
  one.length === other.length &&
  one.every((group, index) => group.toSorted().join() === other[index]?.toSorted().join());

/**
 * True if `next` may directly follow `before`: it enters or leaves joint consensus, or adds or removes at most one voter. In each
 * case, every old quorum intersects every new one (§6, thesis §4.1).
 */
export function isSafeTransition(before: Configuration, next: Configuration): boolean {
  if (before.length > 1) return isSameConfiguration(before.slice(-1), next);
  if (next.length > 1) return isSameConfiguration(before, next.slice(0, 1));
  const oldVoters = before.flat();
  const newVoters = next.flat();
  const removed = oldVoters.filter((id) => !newVoters.includes(id));
  const added = newVoters.filter((id) => !oldVoters.includes(id));
  return removed.length + added.length <= 1;
}

/**
 * The configurations by which a leader may have counted during a step: the first, the last, and any that it appended in between.
 * If it has already discarded such an entry, its snapshot has the configuration.
 * So a sole voter that adds a node may commit the joint configuration alone. §6 asks for both majorities, but this is safe,
 * because no quorum of the old or the joint configuration can do without that voter.
 */
export function listStepConfigurations({ state }: NodeStep, before?: NodeStep): Configuration[] {
  const oldState = before?.state ?? state;
  const log = logOf(state);
  const next = logOf(oldState).lastIndex + 1;
  const newRecords = [
    ...log.entriesFrom(next),
    log.lastIncludedIndex >= next ? state.snapshot : null,
  ];
  const intermediate = newRecords.map(configurationOf).filter((each) => !!each);
  return [groupsOf(state), groupsOf(oldState), ...(state.configuration ? intermediate : [])];
}

/** True for a quorum of any configuration of the step, since a node may count first and then change it. */
export const isQuorumInStep = (
  nodes: ReadonlySet<NodeId>,
  now: NodeStep,
  before?: NodeStep,
): boolean => listStepConfigurations(now, before).some((groups) => isMajority(groups, nodes));

/** Joins node IDs with "or". It is created on first use, because that is slow, and a correct node never needs it. */
let orListFormat: Intl.ListFormat | undefined;

/**
 * Reports that a node acted without a quorum: `A needs a majority of A B C, and has received no vote from B or C`. It names the
 * first group that lacks a majority. The sentence is about what has reached the node, because the others may have sent more.
 * If `nodes` has others that are no voters, it says so: the node may well have counted them.
 */
export function reportMissingQuorum(
  nodes: ReadonlySet<NodeId>,
  state: NodeState,
  lacks: (others: string) => string,
  does: string,
): Contradiction {
  const groups = groupsOf(state);
  const group = groups.find((each) => !isMajority([each], nodes))?.toSorted() ?? [];
  if (group.length === 0) {
    return [`${state.id} has an empty group of voters`, `${state.id} ${does}`];
  }
  const needs = `${group.length === 1 ? 'the only voter,' : 'a majority of'} ${formatVoters([group])}`;
  const joint = groups.length > 1 ? ' (one group of its joint configuration)' : '';
  orListFormat ??= new Intl.ListFormat('en-US', { type: 'disjunction' });
  const others = orListFormat.format(group.filter((voter) => !nodes.has(voter)));
  const shortfall = `${lacks(others)}${sayNonVoters(nodes, state)}`;
  return [`${state.id} needs ${needs}${joint}, and ${shortfall}`, `${state.id} ${does}`];
}

/** A remark on the other nodes among `nodes` that are in no group of voters, or '' if none is. */
function sayNonVoters(nodes: ReadonlySet<NodeId>, state: NodeState): string {
  const voters = groupsOf(state).flat();
  const nonVoters = [...nodes].filter((id) => id !== state.id && !voters.includes(id)).sort();
  if (nonVoters.length === 0) {
    return '';
  }

  const names = list(nonVoters);
  return nonVoters.length === 1
    ? ` (a reply from ${names} does not count, because ${names} has no vote in that configuration)`
    : ` (replies from ${names} do not count, because they have no vote in that configuration)`;
}
