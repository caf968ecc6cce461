// What a comparison of two nodes finds in one step.

import type { Effect, NodeEvent, NodeState, StepResult } from '../../node/contract.ts';
import type { HandledStep } from './evidence.ts';

/** How a step of the other node differs from what ours would have done. */
export interface Difference {
  readonly fields: readonly string[];
  readonly missing: readonly Effect[];
  readonly extra: readonly Effect[];
}

/** A step of the other node, and the same step of ours. */
export interface ComparedStep extends Difference {
  readonly theirs: HandledStep;
  readonly before: NodeState;
  readonly event: NodeEvent;
  readonly ours: StepResult<NodeState>;
}

export const sizeOf = ({ fields, missing, extra }: Difference): number =>
  fields.length + missing.length + extra.length;
