// A node's whole state is too much to show next to a faulty rule. This picks the fields that a
// student needs for the repair, mainly by watching which fields the reference version of the rule
// reads.

import type { NodeEvent, NodeState } from '../../node/contract.ts';
import { byRule } from '../../rules/by-rule.ts';
import type { RuleNode } from '../../rules/node.ts';
import { hasPart } from '../../rules/node.ts';
import { watched } from '../../rules/step.ts';
import type { CauseBySwapping } from './evidence.ts';

/**
 * If `conditions` are to blame, picks the fields that they or the reference conditions read.
 * Otherwise, picks the term, the wrong `fields`, and the fields that the reference action reads.
 * The result keeps the state's order, so that the order doesn't give away which field matters.
 */
export function pickRelevantFields(
  reference: RuleNode,
  { rule, conditions, fields }: Pick<CauseBySwapping, 'rule' | 'conditions' | 'fields'>,
  state: NodeState,
  event: NodeEvent,
): Record<string, unknown> {
  const referenceConditions = byRule(reference)?.conditionsOf(rule, state, event) ?? [];
  const names = conditions
    ? [...referenceConditions, ...conditions].flatMap(({ values }) =>
        values.map(({ field }) => field),
      )
    : [
        'currentTerm',
        ...fields.map(({ name }) => name),
        ...listFieldsReadByAction(reference, rule, state, event),
      ];

  return Object.fromEntries(
    Object.entries(state).filter(([name]) => name !== 'id' && names.includes(name)),
  );
}

function listFieldsReadByAction(
  reference: RuleNode,
  rule: string,
  state: NodeState,
  event: NodeEvent,
) {
  // The student may have added a rule that the reference doesn't have.
  if (!hasPart(reference, { rule })) return [];

  const reads = new Map<string, unknown>();
  // `then` is a rule's action, and `me` its state. `watched` records each field that is read.
  const noPrefix = '';
  const watchedNode = reference.edited(rule, (each) => ({
    ...each,
    then: (me, ...rest) => each.then(watched(me, noPrefix, reads), ...rest),
  }));

  try {
    byRule(watchedNode)?.stepBy(rule, state, event);
  } catch {
    // The reference rule may throw on a faulty node's state. What it has read so far still helps.
  }
  return [...reads.keys()];
}
