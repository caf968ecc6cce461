// Mixes a student's code with the reference code for an attack. The lineup says how much of the
// student's code takes part: one rule on the attack's target nodes, the whole node on the targets,
// or the whole node everywhere. Both the judge and the stepper, where a student can continue a lost
// attack, use this mix.

import type { Attack } from '../../chapter/attack.ts';
import type { Chapter } from '../../chapter/scenario.ts';
import type { Lineup } from '../../exercise/attack-progress.ts';
import type { NodeId, RaftNode } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import { ValidatingNode } from '../contract/contract.ts';
import type { RuleCall, SubmittedNode } from './isolated-rule.ts';
import { buildGuardedReferenceNode, isolateRule } from './isolated-rule.ts';
import { withStandIns } from './stand-ins.ts';
import { hasSolution } from './reference.ts';

export const hasRule = (submitted: ByRule | undefined, rule: string): boolean =>
  submitted?.rules.some(({ name }) => name === rule) ?? false;

/**
 * Returns `node`, which plays every member of the cluster, and `target`, the part with the
 * student's code, which records any todo or limit that it reaches. `onCall` is called whenever an
 * isolated rule of the student's runs.
 */
export function buildLineupNode(
  chapter: Chapter,
  { rule, targets }: Pick<Attack, 'rule' | 'targets'>,
  lineup: Lineup,
  submitted: SubmittedNode,
  onCall: (call: RuleCall) => void = () => {},
): { readonly node: RaftNode; readonly target: ValidatingNode } {
  // Without the solution, all nodes are the student's. Unwritten rules other than the attacked one
  // act as in the base chapter, so that the student can go rule by rule.
  if (!hasSolution(chapter)) {
    const target = new ValidatingNode(withStandIns(chapter.node, submitted, rule).node, chapter);
    return { node: target, target };
  }

  // A rule that is hidden, renamed, or merged into another, can't be isolated.
  const isIsolated = lineup === 'rule on targets' && hasRule(submitted.rules, rule);
  const studentNode =
    isIsolated && submitted.rules
      ? isolateRule(chapter.node, submitted.node, submitted.rules, rule, onCall)
      : submitted.node;
  const target = new ValidatingNode(studentNode, chapter);
  if (lineup === 'node everywhere') return { node: target, target };

  const peer = buildGuardedReferenceNode(chapter.node);
  const nodeOf = (id: NodeId) => (targets.includes(id) ? target : peer);
  const node: RaftNode = {
    init: (id, peers, saved) => nodeOf(id).init(id, peers, saved),
    step: (state, event) => nodeOf(state.id).step(state, event),
  };
  return { node, target };
}
