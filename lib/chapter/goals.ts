// Building blocks for challenges, the puzzles in which a player acts as the network: goals that
// several chapters share, queries for writing other goals, and a common starting position. A
// `World` is the state of the whole cluster at one time.

import type { Run } from '../cluster/run.ts';
import type { Step } from '../cluster/step.ts';
import type { World } from '../cluster/world.ts';
import type { NodeId, NodeState } from '../node/contract.ts';
import { logOf } from '../node/log.ts';
import { leadersIn } from '../presentation/moment/reach.ts';
import type { Goal } from './challenge.ts';
import { aCommit, aLaterLeader } from './needs.ts';

/** Whether the log of a node has an entry with this command. */
export const stores = (state: NodeState, command: string): boolean =>
  logOf(state)
    .entriesFrom(1, Infinity)
    .some((entry) => entry.command === command);

/** The nodes that store a command, including those that are down. */
export const storing = ({ states }: World, command: string): NodeState[] =>
  Object.values(states).filter((state) => stores(state, command));

/** The nodes that have applied a command in these steps. */
export function applying(steps: readonly Step[], command: string): Set<NodeId> {
  const nodes = new Set<NodeId>();
  for (const { node, effects = [] } of steps) {
    const applies = effects.some((effect) => effect.type === 'apply' && effect.command === command);
    if (node && applies) nodes.add(node);
  }
  return nodes;
}

/** Builds a goal's `holds` from a test of a node's states before and after the latest step. */
export function justNow(test: (before: NodeState, after: NodeState) => boolean) {
  return (_world: World, steps: readonly Step[]): boolean => {
    const { before, after } = steps.at(-1) ?? {};
    return before !== undefined && after !== undefined && test(before, after);
  };
}

/**
 * Lists the entry at a leader's commitIndex after each step, if it is from that leader's own term.
 * Older entries are left out: the leaders before chapter 6 commit those by counting replicas, too,
 * but that is not safe (§5.4.2).
 */
export function ownCommits(steps: readonly Step[]): { index: number; term: number }[] {
  const commits = [];
  for (const { after } of steps) {
    if (after?.role !== 'leader') continue;

    const index = after.commitIndex ?? 0;
    const term = after.currentTerm ?? 0;
    if (logOf(after).termAt(index) === term) commits.push({ index, term });
  }
  return commits;
}

export const commitsOwnEntry: Goal = {
  says: 'A leader commits an entry from its own term',
  needs: [aCommit],
  holds: (_, steps) => ownCommits(steps).length > 0,
};

/** The goal that comes after `commitsOwnEntry`. Together, they violate Leader Completeness. */
export const laterLeaderLacksIt: Goal = {
  says: 'A later leader lacks that entry',
  needs: [aLaterLeader],
  holds: (world, steps) =>
    ownCommits(steps).some(({ index, term }) =>
      leadersIn(world).some(
        (leader) => (leader.currentTerm ?? 0) > term && logOf(leader).termAt(index) !== term,
      ),
    ),
};

/** The fields of a challenge that starts with A leading term 1, and no message in flight. */
export const ledByA = (nodes: readonly NodeId[] = ['A', 'B', 'C']) => ({
  nodes,
  setup: (run: Run): void => {
    run.timeout('A');
    run.settle();
  },
});
