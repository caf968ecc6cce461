// Lets an unfinished node run, so that a student can watch it, debug it, or test its written rules.
// Whenever a rule reaches a todo, directly or in a helper, what it has done with that event is
// discarded, and the reference rule of the same name, its "stand-in", handles the event instead.
// A stand-in calls the reference helpers, and never the student's.

import { GapError } from '../../exercise/todo.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import type { Fallback } from '../../rules/fallback.ts';
import { withFallback } from '../../rules/fallback.ts';
import type { RuleNode } from '../../rules/node.ts';
import { listenersTo } from '../../rules/step.ts';
import type { SubmittedNode } from './isolated-rule.ts';
import { guardRules } from './isolated-rule.ts';

/** A cluster that a student watches can run much longer than an attack. */
const maxCounter = 100_000;

/** The rule named `required` gets no stand-in, and neither does a todo with its name. */
export function withStandIns(
  reference: RuleNode,
  { node, rules }: SubmittedNode,
  required?: string,
): SubmittedNode {
  const standIns = guardRules(reference, maxCounter);

  const standIn: Fallback = (error, rule, state, event) => {
    if (!(error instanceof GapError)) throw error;
    if (rule === required || error.gap === required) throw error;

    // The student may have added the rule, or have made it listen to other events.
    const hasStandIn = listenersTo(event, standIns.rules).some(({ name }) => name === rule);
    if (!hasStandIn) throw error;
    return standIns.stepBy(rule, state, event);
  };

  const completeRules = (written: ByRule): ByRule => ({
    rules: written.rules,
    stepBy: (rule, state, event) => written.stepBy(rule, state, withFallback(event, standIn)),
    conditionsOf(...call) {
      try {
        // Explaining the conditions would not reveal a todo, but running the rule does.
        written.stepBy(...call);
      } catch (error) {
        if (error instanceof GapError) return standIns.conditionsOf(...call);
        throw error;
      }
      return written.conditionsOf(...call);
    },
  });

  return {
    node: {
      init: (...args) => node.init(...args),
      step: (state, event) => node.step(state, withFallback(event, standIn)),
    },
    rules: rules && completeRules(rules),
  };
}
