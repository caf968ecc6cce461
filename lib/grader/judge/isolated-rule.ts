// Builds our node with one rule of the student's, so that an attack tests that rule and nothing else.

import type { Effect, NodeEvent, NodeState, RaftNode, RuleOutcome } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import { byRule } from '../../rules/by-rule.ts';
import type { RuleNode } from '../../rules/node.ts';
import { listenersTo } from '../../rules/step.ts';

/** What a rule is given: the event, and the state that the rules before it have left. */
export interface RuleCall {
  readonly state: NodeState;
  readonly event: NodeEvent;
}

/** The node also starts with the student's own fields, which the rule may need. */
export function isolateRule(
  reference: RuleNode,
  submitted: RaftNode,
  theirs: ByRule,
  isolated: string,
  onCall: (call: RuleCall) => void,
): RaftNode {
  const ours = byRule(reference);
  if (!ours) throw new Error('our node has no rules');
  const rules = ours.rules.flatMap((rule) =>
    rule.name === isolated ? (theirs.rules.find(({ name }) => name === isolated) ?? []) : rule,
  );
  return {
    init: (...given) => ({ ...submitted.init(...given), ...reference.init(...given) }),
    step(before, event) {
      let state = before;
      const effects: Effect[] = [];
      const fired: RuleOutcome[] = [];
      for (const { name, last } of listenersTo(event, rules)) {
        if (name === isolated) onCall({ state, event });
        const result = (name === isolated ? theirs : ours).stepBy(name, state, event);
        state = result.state;
        effects.push(...result.effects);
        fired.push(...(result.fired ?? []));
        if (last && result.fired?.some(({ refused }) => refused === undefined)) break;
      }
      return { state, effects, fired };
    },
  };
}
