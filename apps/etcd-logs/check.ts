// What a check of a log is, and how the properties that judge the states of nodes judge a log as well.

import type { Contradiction, NodeStep, Property, Watch } from '../../lib/checks/property.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { ObservedLeaders } from './leaders.ts';
import type { LogTermTracker } from './log-terms.ts';
import type { Observation } from './observation.ts';

/** Checks one property as far as a log shows it. */
export interface LogCheck {
  readonly property: Pick<Property, 'name' | 'paper' | 'says'>;
  /** What it cannot see, if it does not see everything: `the log does not show the entries`. */
  readonly limitation?: string;
  watch(): LogWatch;
}

/** What a check cannot see that compares entries. */
export const onlyTermsLimitation = 'It knows the terms of entries, but not their commands.';

/** What several checks need of the observations up to this one. */
export interface LogCheckContext {
  readonly leaders: ObservedLeaders;
  readonly logs: LogTermTracker;
}

/**
 * Judges one observation after another. `before` is the previous one of the same node. There is none if the node has just
 * started, or if events may be missing in between. The steps of a contradiction are lines.
 */
export type LogWatch = (
  now: Observation,
  before: Observation | undefined,
  seen: LogCheckContext,
) => Contradiction | undefined;

/** What an observation shows of a node, as properties of states see it. */
export const toObservedNodeStep = ({
  line,
  node,
  role = 'follower',
  currentTerm = 0,
  votedFor = null,
}: Pick<Observation, 'line' | 'node' | 'role' | 'currentTerm' | 'votedFor'>): NodeStep => ({
  step: line,
  node,
  state: { id: node, peers: [], role, currentTerm, votedFor },
});

/** A property of the role, the term and the vote of one node while it runs. A restart is a new beginning. */
export const checkBetweenRestarts = (property: Property): LogCheck => ({
  property,
  watch() {
    const lives = new Map<NodeId, Watch>();
    return (now, before) => {
      const { node, currentTerm, votedFor, role } = now;
      if (currentTerm === undefined) return undefined;
      const last = before?.currentTerm === undefined ? undefined : before;
      const isSame =
        last?.currentTerm === currentTerm && last.votedFor === votedFor && last.role === role;
      if (isSame) return undefined;
      const watch = (last && lives.get(node)) ?? property.watch();
      lives.set(node, watch);
      return watch(toObservedNodeStep(now), last && toObservedNodeStep(last));
    };
  },
});
