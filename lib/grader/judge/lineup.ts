// Mixes a student's code with ours for an attack. The judge plays this mix, and a student who makes a move goes on with it.

import type { Attack } from '../../chapter/attack.ts';
import type { Chapter } from '../../chapter/scenario.ts';
import type { Lineup } from '../../exercise/attack-progress.ts';
import type { NodeId, RaftNode } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import { ValidatingNode } from '../contract/contract.ts';
import type { RuleCall } from './isolated-rule.ts';
import { buildGuardedReferenceNode, isolateRule } from './isolated-rule.ts';

export const hasRule = ({ rules }: ByRule, rule: string): boolean =>
  rules.some(({ name }) => name === rule);

/** `node` runs the whole cluster. `target` is the part with the student's code, which notes a todo or a limit that it reaches. */
export function buildLineupNode(
  chapter: Chapter,
  { rule, targets }: Pick<Attack, 'rule' | 'targets'>,
  lineup: Lineup,
  submitted: { readonly node: RaftNode; readonly rules: ByRule },
  onCall: (call: RuleCall) => void = () => {},
): { readonly node: RaftNode; readonly target: ValidatingNode } {
  // A rule that was renamed, or merged into another, can't be isolated.
  const isIsolated = lineup === 'rule on targets' && hasRule(submitted.rules, rule);
  const target = new ValidatingNode(
    isIsolated
      ? isolateRule(chapter.node, submitted.node, submitted.rules, rule, onCall)
      : submitted.node,
    chapter,
  );
  if (lineup === 'node everywhere') return { node: target, target };
  const peer = buildGuardedReferenceNode(chapter.node);
  const nodeOf = (id: NodeId) => (targets.includes(id) ? target : peer);
  const node: RaftNode = {
    init: (id, peers, saved) => nodeOf(id).init(id, peers, saved),
    step: (state, event) => nodeOf(state.id).step(state, event),
  };
  return { node, target };
}
