// Fixes conditions that assign instead of comparing, or that return nothing.

import ts from 'typescript';
import type { Fixer } from './fix.ts';
import { matchAssignment } from './fix.ts';

const isTested = (node: ts.Node): boolean =>
  ts.isIfStatement(node.parent) ||
  (ts.isParenthesizedExpression(node.parent) && isTested(node.parent));

export const fixAssignmentInCondition: Fixer = (node, { errorAt }) => {
  const { left, right } = matchAssignment(node) ?? {};
  if (!left || !right || !ts.isPropertyAccessExpression(left)) return undefined;
  // A condition gets a read-only state, so the compiler objects to the field.
  const isRefused = !ts.isExpressionStatement(node.parent) && errorAt(left.name) !== undefined;
  if (!isTested(node) && !(isRefused && ts.findAncestor(node, isCondition))) return undefined;
  return {
    why: '`=` assigns, and `===` compares.',
    write: (show) => `${show(left)} === ${show(right)}`,
  };
};

/** Several rules may share their conditions, so these need not stand in a `when`. Their names are phrases in quotes. */
const isCondition = (node: ts.Node): boolean =>
  ts.isPropertyAssignment(node) &&
  (ts.isStringLiteral(node.name) || node.name.getText() === 'when');

const withoutReturn: Fixer = (node, { typeOf }) => {
  if (!ts.isArrowFunction(node) || !ts.isBlock(node.body) || !isCondition(node.parent)) {
    return undefined;
  }
  const [only, second] = node.body.statements;
  if (!only || second || !ts.isExpressionStatement(only)) return undefined;
  if (!(typeOf(only.expression).flags & ts.TypeFlags.BooleanLike)) return undefined;
  const head = node.getText().slice(0, node.body.getStart() - node.getStart());
  return {
    why: 'A function with braces needs `return`.',
    write: (show) => `${head}{ return ${show(only.expression)}; }`,
  };
};

export const conditionFixers: readonly Fixer[] = [fixAssignmentInCondition, withoutReturn];
