// When a run fails, the grader looks for the mistake behind the failure. A requirement is a demand
// of the paper, such as one item of Figure 2, that it can cite for this. It pairs a property (a
// condition that is checked after every step) with the rules that are responsible for keeping it.
// A rule is a named handler in the code of a node, and an assignment is a task that is graded.

import type { NodeState } from '../../node/contract.ts';
import type { NodeStep, Property } from '../property.ts';

/** The step that violates a requirement. */
export interface Breach extends NodeStep {
  /** The node's state before the step. */
  readonly before: NodeState;
  /** The steps of the same node up to and including this one. */
  readonly history: readonly NodeStep[];
}

export interface Requirement {
  readonly property: Property;
  /**
   * The names of the rules that may be responsible. The first of them that the assignment has is
   * blamed; if it has none, the requirement doesn't apply. The list is empty if the mistake may lie
   * in an earlier step, and then no cause is named.
   */
  readonly rules: (breach: Breach) => readonly string[];
  /**
   * A property that the assignment must grade, or else the requirement doesn't apply. A breach may
   * then explain a violation of that property.
   */
  readonly needs?: Property;
  /**
   * Which failures a breach may explain. By default, it explains a liveness failure, a violation
   * of `needs`, and any safety violation if `needs` is about safety. So a requirement about timers
   * never explains a lost entry.
   * - `unsafety`: it also explains any safety violation.
   * - `anything`: it explains every failure.
   * - `only throws`: it explains an exception that the node throws, and nothing else.
   */
  readonly explains?: 'unsafety' | 'anything' | 'only throws';
  /**
   * A violation is reported as two facts, an earlier and a later one, and the step of the later
   * fact is normally blamed. This is true if the mistake is in the step of the earlier fact.
   */
  readonly isEarlier?: true;
  /**
   * Whether the blame is shared with the sender of the reply that the node handles. An
   * implementation defines its own reply fields, so we can't tell whether the follower wrote a
   * wrong value or the leader misread it.
   */
  readonly isShared?: (breach: Breach) => boolean;
}
