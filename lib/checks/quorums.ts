// Quorum arithmetic for the checks, and the sentences that report a missing quorum. A configuration
// is a list of groups of voters: one group normally, and the old and the new group during joint
// consensus (§6). A quorum is a majority of every group.

import { configurationOf } from '../node-readers/fields.ts';
import { list, formatVoters } from '../trace/format-values.ts';
import type { Configuration } from '../node/log.ts';
import { logOf } from '../node/log.ts';
import type { NodeId, NodeState } from '../node/contract.ts';
import type { Contradiction, NodeStep } from './property.ts';

/**
 * The groups of voters in a node's configuration. Without a configuration, all nodes are one group.
 */
export const groupsOf = ({ id, peers, configuration }: NodeState): Configuration =>
  configuration ?? [[id, ...peers]];

const countIn = (group: readonly NodeId[], nodes: ReadonlySet<NodeId>) =>
  group.filter((voter) => nodes.has(voter)).length;

/** True if the nodes are a quorum: more than half of every group. */
export const isMajority = (groups: Configuration, nodes: ReadonlySet<NodeId>): boolean =>
  groups.every((group) => 2 * countIn(group, nodes) > group.length);

/** True if the nodes intersect every majority of each group. Half of an even group is enough. */
export const intersectsEveryQuorum = (groups: Configuration, nodes: ReadonlySet<NodeId>): boolean =>
  groups.every((group) => 2 * countIn(group, nodes) >= group.length);

/**
 * Says how many of the voters are among `nodes`: `only 1 of 3 nodes`, or
 * `in the joint configuration, 1 of the nodes A B C and 2 of A D E`.
 */
export function describeVoterCount(
  groups: Configuration,
  pluralNoun: string,
  nodes: ReadonlySet<NodeId>,
): string {
  const [group = [], newGroup] = groups;
  const count = countIn(group, nodes);
  if (!newGroup) {
    const noun = group.length === 1 ? pluralNoun.replace(/s$/, '') : pluralNoun;
    return `${count > 0 ? 'only ' : ''}${count} of ${group.length} ${noun}`;
  }

  const ofOldGroup = `${count} of the ${pluralNoun} ${formatVoters([group])}`;
  const ofNewGroup = `${countIn(newGroup, nodes)} of ${formatVoters([newGroup])}`;
  return `in the joint configuration, ${ofOldGroup} and ${ofNewGroup}`;
}

export const isSameConfiguration = (one: Configuration, other: Configuration): boolean =>
  one.length === other.length &&
  one.every((group, index) => group.toSorted().join() === other[index]?.toSorted().join());

/**
 * True if `next` may directly follow `before`: it enters or leaves joint consensus, or adds or
 * removes at most one voter. Then every old quorum intersects every new one (§6, thesis §4.1).
 */
export function isSafeTransition(before: Configuration, next: Configuration): boolean {
  // A joint configuration is [old, new]. It must be followed by [new], and must follow [old].
  if (before.length > 1) return isSameConfiguration(before.slice(-1), next);
  if (next.length > 1) return isSameConfiguration(before, next.slice(0, 1));

  const oldVoters = before.flat();
  const newVoters = next.flat();
  const removed = oldVoters.filter((id) => !newVoters.includes(id));
  const added = newVoters.filter((id) => !oldVoters.includes(id));
  return removed.length + added.length <= 1;
}

/**
 * Lists the configurations by which a leader may have counted during a step: those before and after
 * the step, and any that it appended in between. `before` is its previous step.
 *
 * Accepting the configuration before the step is slightly more lenient than §6. A sole voter that
 * adds a node may append the joint configuration and commit it alone, in one step. That is safe,
 * because every quorum of the old or the joint configuration includes that voter.
 */
export function listStepConfigurations({ state }: NodeStep, before?: NodeStep): Configuration[] {
  const oldState = before?.state ?? state;
  const log = logOf(state);
  const firstNewIndex = logOf(oldState).lastIndex + 1;

  // If the leader has already discarded a new entry, its snapshot has the configuration.
  const newSnapshot = log.lastIncludedIndex >= firstNewIndex ? state.snapshot : null;
  const appended = [...log.entriesFrom(firstNewIndex), newSnapshot]
    .map(configurationOf)
    .filter((configuration) => configuration !== undefined);

  // A node without a configuration has fixed members, whatever its entries say.
  return [groupsOf(state), groupsOf(oldState), ...(state.configuration ? appended : [])];
}

/** True for a quorum of any configuration of the step. A node may count first, then reconfigure. */
export const isQuorumInStep = (
  nodes: ReadonlySet<NodeId>,
  now: NodeStep,
  before?: NodeStep,
): boolean => listStepConfigurations(now, before).some((groups) => isMajority(groups, nodes));

/**
 * Joins node IDs with "or". Creating it is slow, and a correct node never needs it, so it's lazy.
 */
let orListFormat: Intl.ListFormat | undefined;

/**
 * Reports that a node did `action` with the support of only `supporters`, which are no quorum:
 * `A needs a majority of A B C, and has received no vote from B or C`. It names the first group
 * that lacks a majority. `describeLack` turns `B or C` into the end of that sentence. It should say
 * what the node has received, and not what the others have sent, since a message may be in flight.
 */
export function reportMissingQuorum(
  supporters: ReadonlySet<NodeId>,
  state: NodeState,
  describeLack: (missingVoters: string) => string,
  action: string,
): Contradiction {
  const { id } = state;
  const groups = groupsOf(state);
  const group = groups.find((each) => !isMajority([each], supporters))?.toSorted() ?? [];
  if (group.length === 0) return [`${id} has a configuration with no voters`, `${id} ${action}`];

  const share = group.length === 1 ? 'the only voter,' : 'a majority of';
  const jointNote = groups.length > 1 ? ' (one half of its joint configuration)' : '';
  const needed = `${share} ${formatVoters([group])}${jointNote}`;

  orListFormat ??= new Intl.ListFormat('en-US', { type: 'disjunction' });
  const missingVoters = orListFormat.format(group.filter((voter) => !supporters.has(voter)));
  const shortfall = describeLack(missingVoters) + describeNonVoters(supporters, state);
  return [`${id} needs ${needed}, and ${shortfall}`, `${id} ${action}`];
}

/**
 * Points out any other nodes in `nodes` that have no vote, since the node may have counted them.
 */
function describeNonVoters(nodes: ReadonlySet<NodeId>, state: NodeState): string {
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
