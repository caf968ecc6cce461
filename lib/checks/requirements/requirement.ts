// Defines a requirement of the paper, such as one item of Figure 2: a property, plus the rule that is responsible for it.

import type { NodeState } from '../../node/contract.ts';
import type { NodeStep, Property } from '../property.ts';

/** The step that violates a requirement. */
export interface Breach extends NodeStep {
  readonly before: NodeState;
  /** The steps of the same node up to and including this one. */
  readonly history: readonly NodeStep[];
}

export interface Requirement {
  readonly property: Property;
  /**
   * The names of the rules that may be responsible. The first one that the assignment has is blamed; if it has none, the
   * requirement doesn't apply. The list is empty if the mistake may lie in an earlier step, and then no cause is named.
   */
  readonly rules: (breach: Breach) => readonly string[];
  /** The requirement applies only where this property is graded, and may explain a violation of it. */
  readonly needs?: Property;
  /**
   * Which failures a breach may explain besides a liveness failure: safety violations, or any. A requirement about timers, for
   * example, never explains a lost entry. With `only throws`, it explains no liveness failure either.
   */
  readonly explains?: 'unsafety' | 'anything' | 'only throws';
  /** Whether the mistake is in the step of the earlier fact, and the later one only proves it. */
  readonly isEarlier?: true;
  /**
   * Whether the blame may lie with the sender of the reply that the node handles. An implementation defines its own reply fields,
   * so we can't tell whether the follower wrote a wrong value or the leader misread it.
   */
  readonly isShared?: (breach: Breach) => boolean;
}
