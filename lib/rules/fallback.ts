// A fallback takes over for a rule that throws, so that the other rules can finish the step. It is
// attached to the event, because that is all that reaches the rules of a node which hides them, or
// which wraps them in a `step` of its own. JSON leaves it out, and no rule sees it.

import type { NodeEvent, NodeState, StepResult } from '../node/contract.ts';

/** Returns what happens in place of the named rule, which got `state`. It may rethrow `error`. */
export type Fallback = (
  error: unknown,
  rule: string,
  state: NodeState,
  event: NodeEvent,
) => StepResult<NodeState>;

const key = Symbol('fallback');

type EventWithFallback = NodeEvent & { readonly [key]?: Fallback };

export const withFallback = (event: NodeEvent, fallback: Fallback): EventWithFallback => ({
  ...event,
  [key]: fallback,
});

export const fallbackOf = (event: EventWithFallback): Fallback | undefined => event[key];

export function withoutFallback({ [key]: _fallback, ...event }: EventWithFallback): NodeEvent {
  return event;
}
