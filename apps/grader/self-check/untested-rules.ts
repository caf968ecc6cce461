// Finds the assigned rules that a student could skip. The runs that a chapter inherits know nothing
// of its new idea, so unless the author adds a goal, a check, or an attack, a rule that does
// nothing can get full points. We try such "shortcuts" on the built-in tests, because those decide
// whether `watch` calls an exercise solved.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { judgeAttacks } from '../../../lib/grader/judge/attacks.ts';
import { computeVerdict } from '../../../lib/grader/judge/judge.ts';
import { decideAttack } from '../../../lib/grader/score/attacks.ts';
import { scoreVerdict } from '../../../lib/grader/score/score.ts';
import type { RuleNode } from '../../../lib/rules/node.ts';
import type { Protocol, Rule } from '../../../lib/rules/rule.ts';

/** Returns a sentence for each shortcut that costs no points. `base` is the chapter's base. */
export function listFreeShortcuts(chapter: Chapter, base: Chapter, seed: number): string[] {
  const assigned = Object.keys(chapter.hints);
  const isFree = (node: RuleNode) => !losesPoints(chapter, node, seed);

  const shortcuts: string[] = [];
  for (const name of assigned) {
    const isChanged = base.node.rules.some((rule) => rule.name === name);
    if (isChanged && isFree(withBaseRule(chapter.node, name, base))) {
      shortcuts.push(`The rule '${name}' can stay as it is in ${base.name}.`);
    } else if (isFree(withIdleRule(chapter.node, name))) {
      shortcuts.push(`The rule '${name}' can do nothing.`);
    }
  }
  if (shortcuts.length > 0 || assigned.length === 1) return shortcuts;

  // Rules that depend on each other may fail if one is left out, and yet pass if all are.
  let unchanged = chapter.node;
  for (const name of assigned) unchanged = withBaseRule(unchanged, name, base);
  if (!isFree(unchanged)) return [];

  const names = assigned.map((name) => `'${name}'`).join(', ');
  return [`The rules ${names} can all be skipped together, which leaves ${base.name}.`];
}

/** The rule stays in the list, so that an attack can still play it alone. */
const withIdleRule = (node: RuleNode, name: string): RuleNode =>
  node.edited(name, (rule) => ({ ...rule, then() {}, otherwise() {}, last: false }));

/** A rule that the base chapter lacks does nothing. */
function withBaseRule(node: RuleNode, name: string, base: Chapter): RuleNode {
  const baseRule = base.node.rules.find((rule) => rule.name === name);
  if (!baseRule) return withIdleRule(node, name);

  // A chapter's rules fit into every later chapter, but `Chapter` has erased their types.
  return node.edited(name, <P extends Protocol>() => baseRule as Rule<P>);
}

function losesPoints(chapter: Chapter, node: RuleNode, seed: number): boolean {
  // The attacks are quick, so they come first. A node that fails `safety` loses points anyway.
  const passesSafety = true;
  const outcomes = judgeAttacks(chapter, node);
  if (outcomes.some((outcome) => decideAttack(outcome, passesSafety) !== 'passed')) return true;

  const verdict = computeVerdict(chapter, node, seed, { stopsAtFailure: true });
  if (verdict.contract !== undefined) return true;
  return [...scoreVerdict(chapter, verdict).values()].some((failure) => failure !== undefined);
}
