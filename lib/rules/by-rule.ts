// Runs a node's rules one at a time, so that they can be explained or mixed with other rules. The node may be in a sandbox.

import { asPartOf } from '../../compat/running-node.ts';
import type { NodeEvent, NodeState, RaftNode, StepResult } from '../node/contract.ts';
import { Log } from '../node/log.ts';
import type { Protocol, Rule, RuleInfo } from './rule.ts';
import type { ConditionExplanation } from './step.ts';
import { explainCondition, runRules } from './step.ts';

export interface ByRule {
  /** In the order in which they see an event. */
  readonly rules: readonly Pick<RuleInfo, 'name' | 'paper' | 'on' | 'last'>[];
  /** What one rule does with an event. */
  stepBy(rule: string, state: NodeState, event: NodeEvent): StepResult<NodeState>;
  /** Whether its conditions hold, and the values that they read. */
  conditionsOf(rule: string, state: NodeState, event: NodeEvent): readonly ConditionExplanation[];
}

/** Undefined unless the node is a list of rules. */
export function byRule(node: RaftNode): ByRule | undefined {
  if (!hasRules(node)) return undefined;
  const named = (wanted: string) => node.rules.filter(({ name }) => name === wanted);
  const withLog = (state: NodeState) =>
    state.log && !(state.log instanceof Log) ? { ...state, log: Log.of(state.log) } : state;
  return {
    rules: node.rules.map(({ name, paper, on, last }) => ({ name, paper, on, last })),
    stepBy: (rule, state, event) =>
      asPartOf(node.rules, runRules, named(rule), withLog(state), event),
    conditionsOf: (rule, state, event) =>
      named(rule).flatMap(({ conditions }) =>
        conditions.map((each) =>
          asPartOf(node.rules, explainCondition, each, withLog(state), event),
        ),
      ),
  };
}

const hasRules = (node: object): node is { readonly rules: readonly Rule<Protocol>[] } =>
  'rules' in node &&
  Array.isArray(node.rules) &&
  node.rules.every((rule: Partial<Rule<Protocol>> | null) => Array.isArray(rule?.conditions));
