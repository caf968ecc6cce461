// Tells from the source of a tape test whether it ends itself, with `t.end` or `t.plan`. Running
// the test can't tell, because the call may come later, from a timer.

import type { SyntaxTreeNode } from '../../exercise/lezer-tree.ts';
import {
  flattenTree,
  calleeNameOf,
  itemsOf,
  propertyKeyOf,
  splitDottedName,
  parseSyntaxTree,
} from '../../exercise/lezer-tree.ts';

const isEndOrPlan = (name: string | undefined) => name === 'end' || name === 'plan';

/** Matches a pattern such as `{ equal, end }`. */
const isPatternWithEndOrPlan = (pattern: SyntaxTreeNode | undefined) =>
  pattern?.kind === 'ObjectPattern' &&
  itemsOf(pattern).some((field) => isEndOrPlan(propertyKeyOf(field)));

/** `source` is the text of the test's function. */
export function endsExplicitly(source: string): boolean {
  // The parentheses make a function parse as an expression. The first parameter list is the test's.
  const nodes = flattenTree(parseSyntaxTree(`(${source})`));
  const [parameter] = itemsOf(nodes.find(({ kind }) => kind === 'ParamList'));
  const callsEndOrPlan = nodes.some((node) => isEndOrPlan(calleeNameOf(node)));

  // In `(...args) => …`, the test object has no name, so a call on any object counts.
  if (parameter?.kind === 'Spread') return callsEndOrPlan;
  // The parameter may be destructured, as in `({ end }) => …`.
  if (parameter?.kind !== 'VariableDefinition') return isPatternWithEndOrPlan(parameter);

  const isTestObject = (node: SyntaxTreeNode | undefined) =>
    splitDottedName(node).join('.') === parameter.text;
  const memberAccesses = nodes.filter(
    (node) => node.kind === 'MemberExpression' && isTestObject(node.children[0]),
  );
  if (memberAccesses.some((access) => isEndOrPlan(propertyKeyOf(access)))) return true;

  // In `const { end } = t`, the value is two children after the pattern, with `=` between them.
  const destructuresEndOrPlan = ({ children }: SyntaxTreeNode) =>
    children.some(
      (child, position) => isPatternWithEndOrPlan(child) && isTestObject(children[position + 2]),
    );
  if (nodes.some(destructuresEndOrPlan)) return true;

  // Once `t` is passed on, it may come back under another name: `later(t, (same) => same.end())`.
  // It is passed on if it occurs more often than as the object of `t.something`.
  const isPassedOn = nodes.filter(isTestObject).length > memberAccesses.length;
  return isPassedOn && callsEndOrPlan;
}
