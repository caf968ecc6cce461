// When a run fails, the grader looks for the mistake behind the failure. A requirement is a demand
// of the paper, such as one item of Figure 2, that it can cite for this. It pairs a property with
// the named rules of a node that are responsible for keeping that property.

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
  /** The requirement applies only where this property is graded, and may explain its violation. */
  readonly needs?: Property;
  /**
   * Which failures a breach may explain besides a liveness failure: safety violations (`unsafety`),
   * or any. A requirement about timers, for example, never explains a lost entry. With
   * `only throws`, a breach explains an exception, but not a liveness failure.
   */
  readonly explains?: 'unsafety' | 'anything' | 'only throws';
  /** True if the mistake is in the step of the earlier fact, and the later step only proves it. */
  readonly isEarlier?: true;
  /**
   * Whether the blame may lie with the sender of the reply that the node handles. An implementation
   * defines its own reply fields, so we can't tell whether the follower wrote a wrong value or the
   * leader misread it.
   */
  readonly isShared?: (breach: Breach) => boolean;
}
