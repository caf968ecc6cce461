// Builds the reference node with just one of the student's rules in it, so that an attack is not
// affected by the student's other mistakes. The reference rules are guarded against absurd values
// that the student's rule may leave behind.

import type { NodeEvent, NodeState, RaftNode } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import { byRule } from '../../rules/by-rule.ts';
import type { RuleNode } from '../../rules/node.ts';
import { listenersTo, runOneByOne } from '../../rules/step.ts';
import { previewValue } from '../contract/shapes.ts';

/** What a rule is given: the event, and the state that the rules before it have left. */
export interface RuleCall {
  readonly state: NodeState;
  readonly event: NodeEvent;
}

/**
 * Builds the reference node with the student's version of the rule named `isolated`. The node also
 * starts with any extra fields of the student's state, which that rule may need.
 */
export function isolateRule(
  reference: RuleNode,
  submitted: RaftNode,
  submittedRules: ByRule,
  isolated: string,
  onCall: (call: RuleCall) => void,
): RaftNode {
  const referenceRules = guardRules(reference);
  const submittedRule = submittedRules.rules.find(({ name }) => name === isolated);
  // The student's declaration of the rule decides which events it gets.
  const rules = referenceRules.rules
    .map((rule) => (rule.name === isolated ? submittedRule : rule))
    .filter((rule) => rule !== undefined);

  return {
    init: (...args) => ({ ...submitted.init(...args), ...reference.init(...args) }),
    step: createStep(rules, (name, state, event) => {
      if (name !== isolated) return referenceRules.stepBy(name, state, event);
      onCall({ state, event });
      return submittedRules.stepBy(name, state, event);
    }),
  };
}

/** A student's node, and its rules if it lists them. */
export interface SubmittedNode {
  readonly node: RaftNode;
  readonly rules: ByRule | undefined;
}

/** Builds the reference node for use as a peer, which receives a student's messages. */
export function buildGuardedReferenceNode(reference: RuleNode): RaftNode {
  const { rules, stepBy } = guardRules(reference);
  return { init: (...args) => reference.init(...args), step: createStep(rules, stepBy) };
}

/** Far beyond any term or index in an attack. */
const maxCounterInAttack = 2000;

/**
 * The reference rules run outside the sandbox, and some of them loop up to a term or an index that
 * the student's code has chosen. The guarded rules throw before they see a huge value.
 */
export function guardRules(reference: RuleNode, maxCounter = maxCounterInAttack): ByRule {
  const referenceRules = byRule(reference);
  if (!referenceRules) throw new Error('our node has no rules');

  const initialState = reference.init('A', ['B', 'C']);
  const counters = (['currentTerm', 'commitIndex', 'lastApplied'] as const).filter(
    (field) => field in initialState,
  );

  const stepBy: ByRule['stepBy'] = (name, state, event) => {
    for (const field of counters) checkCounter(field, state[field], maxCounter);
    checkCounter('lastIncludedIndex', logOf(state).lastIncludedIndex, maxCounter);
    return referenceRules.stepBy(name, state, event);
  };
  return { ...referenceRules, stepBy };
}

function checkCounter(name: string, value: unknown, maxCounter: number): void {
  if (!Number.isInteger(value) || Math.abs(Number(value)) > maxCounter) {
    throw new Error(`${name} is ${previewValue(value)}, which is not a possible value in this run`);
  }
}

/** Returns a `step` that passes an event to the rules, which `stepBy` runs by their names. */
function createStep(rules: ByRule['rules'], stepBy: ByRule['stepBy']): RaftNode['step'] {
  return (before, event) =>
    runOneByOne(listenersTo(event, rules), before, ({ name }, state) => stepBy(name, state, event));
}
