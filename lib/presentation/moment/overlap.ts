// Finds two configurations that are in use at once, and a majority of each, as far apart as they can be (thesis §4.1).

import { groupsOf, isSameConfiguration } from '../../checks/quorums.ts';
import type { NodeId, NodeState } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import type { Moment } from './moment.ts';

export interface ChosenMajority {
  readonly voters: readonly NodeId[];
  readonly chosen: readonly NodeId[];
}

export interface MajorityOverlap {
  /** That of the older configuration first. */
  readonly majorities: readonly [ChosenMajority, ChosenMajority];
  /** The voters of either configuration. */
  readonly nodes: readonly NodeId[];
  /** No two majorities share fewer nodes. */
  readonly shared: readonly NodeId[];
  /** True if the newer configuration is known to be committed. */
  readonly isCommitted: boolean;
}

/** The last entry up to an index that changes the configuration. */
function changeIn(state: NodeState, upTo = Infinity) {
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
  const latest = (changeIn(state) ?? state.snapshot)?.configuration;
  return !!latest && !isSameConfiguration(latest, groupsOf(state));
}

/** The voters with the lowest ranks. */
const majorityOf = (voters: readonly NodeId[], rankOf: (id: NodeId) => number): ChosenMajority => ({
  voters,
  chosen: voters.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, (voters.length >> 1) + 1),
});

/** Undefined for a joint configuration, whose quorums are not mere majorities. */
export function findMajorityOverlap({ world, contradiction }: Moment): MajorityOverlap | undefined {
  const states = Object.values(world.states);
  const changes = states.flatMap((state) => changeIn(state) ?? []);
  const [newest] = changes.sort((a, b) => b.term - a.term || b.index - a.index);
  if (!newest) return undefined;
  const { state, index, configuration: newer } = newest;
  const rival =
    changes.find((each) => !logOf(state).mayHold(each.index, each.term))?.state ??
    states.find(ignoresItsLog);
  // With all rules, a node with an abandoned change can't win an election, so its majorities would be a false alarm.
  if (rival && !contradiction) return undefined;
  const older = (rival ?? changeIn(state, index - 1) ?? state.snapshot)?.configuration;
  if (older?.length !== 1 || newer.length !== 1 || isSameConfiguration(older, newer)) {
    return undefined;
  }
  const [behind = [], ahead = []] = [older, newer].map((configuration) =>
    states.flatMap((each) => (isSameConfiguration(groupsOf(each), configuration) ? each.id : [])),
  );
  if (behind.length === 0 || ahead.length === 0) return undefined;
  const next = newer.flat();
  // Where there is a choice, a node is on the side that it takes in the run.
  const one = majorityOf(
    older.flat(),
    (id) => 2 * Number(next.includes(id)) + Number(ahead.includes(id)),
  );
  const other = majorityOf(
    next,
    (id) => 2 * Number(one.chosen.includes(id)) + Number(!ahead.includes(id)),
  );
  return {
    majorities: [one, other],
    nodes: [...new Set([...one.voters, ...next])].sort(),
    shared: one.chosen.filter((id) => other.chosen.includes(id)),
    isCommitted: states.some(
      ({ id, commitIndex = 0 }) => ahead.includes(id) && commitIndex >= index,
    ),
  };
}
