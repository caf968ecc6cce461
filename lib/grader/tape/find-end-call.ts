// Tells from the source of a test whether it ends by `t.end` or `t.plan`. A run can't tell: the call may come from a timer.

import type { SyntaxTreeNode } from '../../exercise/lezer-tree.ts';
import {
  flattenTree,
  calleeNameOf,
  itemsOf,
  propertyKeyOf,
  splitDottedName,
  parseSyntaxTree,
} from '../../exercise/lezer-tree.ts';

const isEnding = (name: string | undefined) => name === 'end' || name === 'plan';

const takesEnding = (pattern: SyntaxTreeNode | undefined) =>
  pattern?.kind === 'ObjectPattern' &&
  itemsOf(pattern).some((field) => isEnding(propertyKeyOf(field)));

export function endsExplicitly(source: string): boolean {
  const all = flattenTree(parseSyntaxTree(`(${source})`));
  const [parameter] = itemsOf(all.find(({ kind }) => kind === 'ParamList'));
  const callsEnding = all.some((each) => isEnding(calleeNameOf(each)));
  if (parameter?.kind === 'Spread') return callsEnding;
  if (parameter?.kind !== 'VariableDefinition') return takesEnding(parameter);
  const isTest = (each: SyntaxTreeNode | undefined) =>
    splitDottedName(each).join('.') === parameter.text;
  const members = all.filter(
    (each) => each.kind === 'MemberExpression' && isTest(each.children[0]),
  );
  const destructuresEnding = ({ children }: SyntaxTreeNode) =>
    children.some((each, at) => takesEnding(each) && isTest(children[at + 2]));
  // Once `t` is passed to a function, it may come back under another name, as in `later(t, (same) => same.end())`.
  const isPassedOn = all.filter(isTest).length > members.length;
  return (
    members.some((each) => isEnding(propertyKeyOf(each))) ||
    all.some(destructuresEnding) ||
    (isPassedOn && callsEnding)
  );
}
