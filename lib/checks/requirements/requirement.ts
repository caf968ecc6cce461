// Defines a line of the specification: a property, plus which rule's job it is to keep it.

import type { NodeState } from '../../node/contract.ts';
import type { NodeStep, Property } from '../property.ts';

/** The step that breaks a line. */
export interface Breach extends NodeStep {
  readonly before: NodeState;
  /** The steps of the same node up to and including this one. */
  readonly history: readonly NodeStep[];
}

export interface Requirement {
  readonly property: Property;
  /**
   * The first of these that an assignment has is named. If it has none, it doesn't ask for this line. The list is empty if the
   * mistake may lie in an earlier step, and then no cause is named.
   */
  readonly rules: (breach: Breach) => readonly string[];
  /** It applies only where this property is graded, and may explain a violation of it. */
  readonly needs?: Property;
  /** What else a breach may explain, besides a stall. A line about timers, for example, never explains a lost entry. */
  readonly explains?: 'unsafety' | 'anything';
  /** Whether the mistake is in the step of the earlier fact, and the later one only proves it. */
  readonly isEarlier?: true;
  /** Whether the node acts on a reply whose fields are its own, so that the reply's sender may be at fault instead. */
  readonly isShared?: (breach: Breach) => boolean;
}
