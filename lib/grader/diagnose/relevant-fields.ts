// Picks the fields of a state that a student needs to see in order to repair a rule. Those that our rule reads are enough for that.

import type { NodeEvent, NodeState } from '../../node/contract.ts';
import { byRule } from '../../rules/by-rule.ts';
import type { RuleNode } from '../../rules/node.ts';
import { hasPart } from '../../rules/node.ts';
import { watched } from '../../rules/step.ts';
import type { CauseBySwapping } from './evidence.ts';

/** Keeps the fields in the state's own order, so that their order doesn't give away which one matters. */
export function pickRelevantFields(
  reference: RuleNode,
  { rule, conditions, fields }: Pick<CauseBySwapping, 'rule' | 'conditions' | 'fields'>,
  state: NodeState,
  event: NodeEvent,
): Record<string, unknown> {
  const ours = byRule(reference)?.conditionsOf(rule, state, event) ?? [];
  const names = conditions
    ? [...ours, ...conditions].flatMap(({ values }) => values.map(({ field }) => field))
    : [
        'currentTerm',
        ...fields.map(({ name }) => name),
        ...readByAction(reference, rule, state, event),
      ];
  return Object.fromEntries(
    Object.entries(state).filter(([name]) => name !== 'id' && names.includes(name)),
  );
}

function readByAction(reference: RuleNode, rule: string, state: NodeState, event: NodeEvent) {
  if (!hasPart(reference, { rule })) return [];
  const seen = new Map<string, unknown>();
  const watching = reference.edited(rule, (each) => ({
    ...each,
    then: (me, ...rest) => each.then(watched(me, '', seen), ...rest),
  }));
  try {
    byRule(watching)?.stepBy(rule, state, event);
  } catch {
    // Our rule can't work with every state of a faulty node. What it has read until then still helps.
  }
  return [...seen.keys()];
}
