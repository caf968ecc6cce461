// What the challenges of several chapters share: goals, what they ask about a run, and the usual start.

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
export const applying = (steps: readonly Step[], command: string): Set<NodeId> =>
  new Set(
    steps.flatMap(({ node, effects = [] }) =>
      node && effects.some((effect) => effect.type === 'apply' && effect.command === command)
        ? [node]
        : [],
    ),
  );

/** A goal that holds if the latest step has changed a node in this way. */
export const justNow =
  (test: (before: NodeState, after: NodeState) => boolean) =>
  (_: World, steps: readonly Step[]): boolean => {
    const { before, after } = steps.at(-1) ?? {};
    return before !== undefined && after !== undefined && test(before, after);
  };

/** The entries that leaders have committed in their own terms. Only these are safe before chapter 6 (§5.4.2). */
export const ownCommits = (steps: readonly Step[]): { index: number; term: number }[] =>
  steps.flatMap(({ after }) => {
    if (after?.role !== 'leader') return [];
    const { commitIndex: index = 0, currentTerm: term = 0 } = after;
    return logOf(after).termAt(index) === term ? [{ index, term }] : [];
  });

export const commitsOwnEntry: Goal = {
  says: 'A leader commits an entry from its own term',
  needs: [aCommit],
  holds: (_, steps) => ownCommits(steps).length > 0,
};

/** Follows `commitsOwnEntry`. */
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

/** A start in which A leads term 1, and no message is in flight. */
export const ledByA = (nodes: readonly NodeId[] = ['A', 'B', 'C']) => ({
  nodes,
  setup: (run: Run): void => {
    run.timeout('A');
    run.settle();
  },
});
