// Builds the reference node with just one of the student's rules in it, so that an attack (a script
// that tries to make that rule fail) is not affected by the student's other mistakes. The reference
// rules are guarded against absurd values that the student's rule may leave behind.
// The opposite mix is the student's node with reference rules in place of the unwritten ones.

import { GapError } from '../../exercise/todo.ts';
import { isRecord } from '../../node/canonical.ts';
import type { Effect, NodeEvent, NodeState, RaftNode, RuleOutcome } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import { byRule } from '../../rules/by-rule.ts';
import type { RuleNode } from '../../rules/node.ts';
import { listenersTo } from '../../rules/step.ts';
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

/**
 * Lets an unfinished node run: whenever one of its rules reaches a todo, the reference rule of that
 * name stands in for it. The rule named `required` gets no stand-in, so its todo still throws.
 */
export function withStandIns(
  reference: RuleNode,
  submitted: SubmittedNode,
  required?: string,
): SubmittedNode {
  const { node, rules } = submitted;
  if (!rules) return submitted;

  const standIns = guardRules(reference);
  function orAtTodo<Result>(attempt: () => Result, standIn: () => Result): Result {
    try {
      return attempt();
    } catch (error) {
      if (error instanceof GapError && error.gap !== required) return standIn();
      throw error;
    }
  }

  const stepBy: ByRule['stepBy'] = (name, ...input) => {
    const attempt = () => rules.stepBy(name, ...input);
    if (name === required) return attempt();
    return orAtTodo(attempt, () => standIns.stepBy(name, ...input));
  };
  const conditionsOf: ByRule['conditionsOf'] = (...call) =>
    orAtTodo(
      () => {
        // Explaining the conditions would not reveal a todo, but running the rule does.
        rules.stepBy(...call);
        return rules.conditionsOf(...call);
      },
      () => standIns.conditionsOf(...call),
    );

  // The node's own `step` comes first, because it may do more than run the rules that it lists.
  const stepRuleByRule = createStep(rules.rules, stepBy);
  const step: RaftNode['step'] = (...call) =>
    orAtTodo(
      () => node.step(...call),
      () => stepRuleByRule(...call),
    );

  return {
    node: { init: (...args) => node.init(...args), step },
    rules: { rules: rules.rules, stepBy, conditionsOf },
  };
}

/** Builds the reference node for use as a peer, which receives a student's messages. */
export function buildGuardedReferenceNode(reference: RuleNode): RaftNode {
  const { rules, stepBy } = guardRules(reference);
  return { init: (...args) => reference.init(...args), step: createStep(rules, stepBy) };
}

/** Far beyond any term or index in an attack. */
const maxCounter = 2000;

/**
 * The reference rules run outside the sandbox, and some of them loop up to a term or an index that
 * the student's code has chosen. The guarded rules throw before they see a huge value.
 */
function guardRules(reference: RuleNode): ByRule {
  const referenceRules = byRule(reference);
  if (!referenceRules) throw new Error('our node has no rules');

  const initialState = reference.init('A', ['B', 'C']);
  const counters = (['currentTerm', 'commitIndex', 'lastApplied'] as const).filter(
    (field) => field in initialState,
  );

  const stepBy: ByRule['stepBy'] = (name, state, event) => {
    for (const field of counters) checkCounter(field, state[field]);
    checkCounter('lastIncludedIndex', logOf(state).lastIncludedIndex);
    return referenceRules.stepBy(name, state, event);
  };
  return { ...referenceRules, stepBy };
}

function checkCounter(name: string, value: unknown): void {
  if (!Number.isInteger(value) || Math.abs(Number(value)) > maxCounter) {
    throw new Error(`${name} is ${previewValue(value)}, which is not a possible value in this run`);
  }
}

/**
 * Returns a `step` that passes an event to each rule that listens to it. `stepBy` runs one rule by
 * its name. Once a rule that is marked `last` has fired, later rules don't see the event.
 */
function createStep(rules: ByRule['rules'], stepBy: ByRule['stepBy']): RaftNode['step'] {
  return (before, event) => {
    let state = before;
    const effects: Effect[] = [];
    const fired: RuleOutcome[] = [];
    for (const { name, last } of listenersTo(event, rules)) {
      const result = stepBy(name, state, event);
      // The student's program may report anything as `fired`, even something that is not a list.
      const outcomes = [result.fired ?? []].flat().filter((each) => isRecord(each));
      state = result.state;
      effects.push(...result.effects);
      fired.push(...outcomes);

      // `refused` names the condition that kept a rule from firing.
      const hasFired = outcomes.some(({ refused }) => refused === undefined);
      if (last && hasFired) break;
    }
    return { state, effects, fired };
  };
}
