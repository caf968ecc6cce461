// Builds our node with one rule of the student's, so that an attack tests that rule and nothing else.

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

/** The node also starts with the student's own fields, which the rule may need. */
export function isolateRule(
  reference: RuleNode,
  submitted: RaftNode,
  theirs: ByRule,
  isolated: string,
  onCall: (call: RuleCall) => void,
): RaftNode {
  const ours = guardRules(reference);
  const rules = ours.rules.flatMap((rule) =>
    rule.name === isolated ? (theirs.rules.find(({ name }) => name === isolated) ?? []) : rule,
  );
  return {
    init: (...given) => ({ ...submitted.init(...given), ...reference.init(...given) }),
    step: stepThrough(rules, (name, state, event) => {
      if (name !== isolated) return ours.stepBy(name, state, event);
      onCall({ state, event });
      return theirs.stepBy(name, state, event);
    }),
  };
}

/** Our node, as a peer that gets a student's messages. */
export function buildGuardedReferenceNode(reference: RuleNode): RaftNode {
  const { rules, stepBy } = guardRules(reference);
  return { init: (...given) => reference.init(...given), step: stepThrough(rules, stepBy) };
}

/** Far beyond any term or index in an attack. */
const maxCounter = 2000;

/** Our rules run outside the sandbox, and some of them count up to a term or an index that the student's code has chosen. */
function guardRules(reference: RuleNode) {
  const ours = byRule(reference);
  if (!ours) throw new Error('our node has no rules');
  const initial = reference.init('A', ['B', 'C']);
  const counters = (['currentTerm', 'commitIndex', 'lastApplied'] as const).filter(
    (field) => field in initial,
  );
  const stepBy: ByRule['stepBy'] = (name, state, event) => {
    for (const field of counters) checkCounter(field, state[field]);
    checkCounter('lastIncludedIndex', logOf(state).lastIncludedIndex);
    return ours.stepBy(name, state, event);
  };
  return { rules: ours.rules, stepBy };
}

function checkCounter(name: string, value: unknown): void {
  if (!Number.isInteger(value) || Math.abs(Number(value)) > maxCounter) {
    throw new Error(`${name} cannot be ${previewValue(value)} in this run`);
  }
}

const stepThrough =
  (rules: ByRule['rules'], stepBy: ByRule['stepBy']): RaftNode['step'] =>
  (before, event) => {
    let state = before;
    const effects: Effect[] = [];
    const fired: RuleOutcome[] = [];
    for (const { name, last } of listenersTo(event, rules)) {
      const result = stepBy(name, state, event);
      const outcomes = [result.fired ?? []].flat().filter((each) => isRecord(each));
      state = result.state;
      effects.push(...result.effects);
      fired.push(...outcomes);
      if (last && outcomes.some(({ refused }) => refused === undefined)) break;
    }
    return { state, effects, fired };
  };
