// During a membership change, some nodes use the old configuration (set of voters) and some the
// new one. Without joint consensus, that is safe only if every old majority overlaps every new
// majority (thesis §4.1). For a picture, this file picks the two that share the fewest nodes.

import { groupsOf, isSameConfiguration } from '../../checks/quorums.ts';
import type { NodeId, NodeState } from '../../node/contract.ts';
import type { Configuration } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import type { Moment } from './moment.ts';

export interface ChosenMajority {
  readonly voters: readonly NodeId[];
  readonly chosen: readonly NodeId[];
}

export interface MajorityOverlap {
  /** The majority of the older configuration, and then that of the newer one. */
  readonly majorities: readonly [ChosenMajority, ChosenMajority];
  /** The voters of either configuration. */
  readonly nodes: readonly NodeId[];
  /** The nodes in both majorities. No other pair of majorities shares fewer. */
  readonly shared: readonly NodeId[];
  /** True if the newer configuration is known to be committed. */
  readonly isCommitted: boolean;
}

/** Finds the last entry in a node's log, up to an index, that changes the configuration. */
function findLastChange(state: NodeState, upTo = Infinity) {
  const log = logOf(state);
  const last = Math.min(upTo, log.lastConfigurationIndex);
  for (let index = last; index > log.lastIncludedIndex; index--) {
    const { configuration, term = 0 } = log.entryAt(index) ?? {};
    if (configuration) return { state, index, term, configuration };
  }
  return undefined;
}

/** True for a faulty node that uses other voters than the latest in its log. */
function ignoresItsLog(state: NodeState): boolean {
  const latest = (findLastChange(state) ?? state.snapshot)?.configuration;
  if (!latest) return false;
  return !isSameConfiguration(latest, groupsOf(state));
}

/** Picks the smallest majority, preferring the voters with the lowest ranks. */
function pickMajority(voters: readonly NodeId[], rankOf: (id: NodeId) => number): ChosenMajority {
  const size = Math.floor(voters.length / 2) + 1;
  return { voters, chosen: voters.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, size) };
}

const listNodesUsing = (configuration: Configuration, states: readonly NodeState[]): NodeId[] =>
  states.filter((state) => isSameConfiguration(groupsOf(state), configuration)).map(({ id }) => id);

/** Picks a majority of each set of voters, with as few shared nodes as possible. */
function pickDistantMajorities(
  oldVoters: readonly NodeId[],
  newVoters: readonly NodeId[],
  nodesUsingNew: readonly NodeId[],
): [ChosenMajority, ChosenMajority] {
  // A node that could be shared is picked last. Among the others, a majority prefers the nodes that
  // use its configuration, so that the picture agrees with the run.
  const rank = (risksOverlap: boolean, isOnOtherSide: boolean) =>
    (risksOverlap ? 2 : 0) + (isOnOtherSide ? 1 : 0);

  const oldMajority = pickMajority(oldVoters, (id) =>
    rank(newVoters.includes(id), nodesUsingNew.includes(id)),
  );
  const newMajority = pickMajority(newVoters, (id) =>
    rank(oldMajority.chosen.includes(id), !nodesUsingNew.includes(id)),
  );
  return [oldMajority, newMajority];
}

/** The configuration before the change at `index`, from an earlier entry or else the snapshot. */
const findConfigurationBefore = (state: NodeState, index: number) =>
  (findLastChange(state, index - 1) ?? state.snapshot)?.configuration;

/** Returns undefined unless two different configurations are in use at once. */
export function findMajorityOverlap({ world, contradiction }: Moment): MajorityOverlap | undefined {
  const states = Object.values(world.states);
  const changes = states.flatMap((state) => findLastChange(state) ?? []);
  const [newest] = changes.sort((a, b) => b.term - a.term || b.index - a.index);
  if (!newest) return undefined;
  const { state, index, configuration: newer } = newest;

  // Normally, the newest change is compared with the configuration before it. But a "rival" node
  // may use yet another: its last change was abandoned (the log with the newest change lacks it),
  // or it ignores its log.
  const abandoned = changes.find((each) => !logOf(state).mayHold(each.index, each.term));
  const rival = abandoned?.state ?? states.find(ignoresItsLog);

  // With all of Raft's rules, a node with an abandoned change can't win an election. So a rival's
  // majorities would be a false alarm, unless the run has broken a guarantee (a `contradiction`).
  if (rival && !contradiction) return undefined;
  const older = rival ? rival.configuration : findConfigurationBefore(state, index);

  // A configuration is a list of groups of voters. A joint one has two, so its quorums are not
  // mere majorities.
  if (older?.length !== 1 || newer.length !== 1) return undefined;
  if (isSameConfiguration(older, newer)) return undefined;

  const nodesUsingNew = listNodesUsing(newer, states);
  if (listNodesUsing(older, states).length === 0 || nodesUsingNew.length === 0) return undefined;

  const [oldMajority, newMajority] = pickDistantMajorities(
    older.flat(),
    newer.flat(),
    nodesUsingNew,
  );
  return {
    majorities: [oldMajority, newMajority],
    nodes: [...new Set([...oldMajority.voters, ...newMajority.voters])].sort(),
    shared: oldMajority.chosen.filter((id) => newMajority.chosen.includes(id)),
    isCommitted: states.some(
      ({ id, commitIndex = 0 }) => nodesUsingNew.includes(id) && commitIndex >= index,
    ),
  };
}
