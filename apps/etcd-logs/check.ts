// Defines a check of an event trace. A check tests one of Raft's properties on the trace's events
// ("observations"). The simulator's properties need a node's full state, which a trace lacks, so
// most checks borrow only a property's name. `checkBetweenRestarts` adapts those that need no more
// than the role, the term, and the vote.

import type { Contradiction, NodeStep, Property, Watch } from '../../lib/checks/property.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { ObservedLeaders } from './leaders.ts';
import type { LogTermTracker } from './log-terms.ts';
import type { Observation } from './observation.ts';

/** Checks one property as far as a log shows it. */
export interface LogCheck {
  readonly property: Pick<Property, 'name' | 'paper' | 'says'>;
  /** A sentence for the report that says what the check cannot see, if it is incomplete. */
  readonly limitation?: string;
  /** Starts checking one trace. */
  watch(): LogWatch;
}

/** The limitation of the checks that compare entries. */
export const onlyTermsLimitation = 'Only the terms of entries can be checked, not their commands.';

/** What has been inferred from all observations up to and including the current one. */
export interface LogCheckContext {
  readonly leaders: ObservedLeaders;
  readonly logs: LogTermTracker;
}

/**
 * Is called for each observation in order, and reports a violation as two statements that
 * contradict each other. Their `step` is a line number, and a plain string is about the current
 * line. `before` is the same node's previous observation. It is undefined if the node has just
 * started, or if events may be missing in between.
 */
export type LogWatch = (
  now: Observation,
  before: Observation | undefined,
  context: LogCheckContext,
) => Contradiction | undefined;

/** Converts an observation to the input of the simulator's properties. */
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

/** Checks a property of one node's role, term, and vote, and starts afresh after each restart. */
export const checkBetweenRestarts = (property: Property): LogCheck => ({
  property,
  watch() {
    const checkersSinceRestart = new Map<NodeId, Watch>();
    return (now, before) => {
      const { node, currentTerm, votedFor, role } = now;
      if (currentTerm === undefined) return undefined;

      // The event with which a node starts has no term yet, so it is no basis for a comparison.
      const previous = before?.currentTerm === undefined ? undefined : before;
      const isUnchanged =
        previous?.currentTerm === currentTerm &&
        previous.votedFor === votedFor &&
        previous.role === role;
      if (isUnchanged) return undefined;

      // After a restart or missing events, a new checker forgets what the node did earlier.
      if (!previous) checkersSinceRestart.delete(node);
      const checker = checkersSinceRestart.get(node) ?? property.watch();
      checkersSinceRestart.set(node, checker);
      return checker(toObservedNodeStep(now), previous && toObservedNodeStep(previous));
    };
  },
});
