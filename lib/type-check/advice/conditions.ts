// Suggests fixes for tests that assign instead of comparing, and for conditions that return
// nothing. A condition is a function that decides whether a rule applies, such as
// `when: { 'is the leader': (me) => me.role === 'leader' }`.

import ts from 'typescript';
import type { CheckedFile, Fix, Fixer } from './fix.ts';
import { matchAssignment } from './fix.ts';

export const conditionFixers: readonly Fixer[] = [fixAssignmentInCondition, fixMissingReturn];

/** Fixes `me.role = 'leader'` as the test of an `if`, or as a value in a rule's condition. */
export function fixAssignmentInCondition(node: ts.Node, code: CheckedFile): Fix | undefined {
  const assignment = matchAssignment(node);
  if (!assignment) return undefined;
  const { left, right } = assignment;
  if (!ts.isPropertyAccessExpression(left)) return undefined;

  if (!isTestOfIf(node) && !isValueInCondition(node, left.name, code)) return undefined;

  return {
    why: '`=` assigns, and `===` compares.',
    write: (print) => `${print(left)} === ${print(right)}`,
  };
}

/** Whether a condition uses the value of an assignment to a field of the node's state. */
function isValueInCondition(assignment: ts.Node, fieldName: ts.Node, { errorAt }: CheckedFile) {
  const isValueUnused = ts.isExpressionStatement(assignment.parent);
  if (isValueUnused) return false;

  // A condition gets a read-only state. So without an error, the field is not part of the state.
  if (!errorAt(fieldName)) return false;
  return ts.findAncestor(assignment, isCondition) !== undefined;
}

/** Fixes a condition such as `(me) => { me.role === 'leader'; }`. */
function fixMissingReturn(node: ts.Node, { typeOf }: CheckedFile): Fix | undefined {
  if (!ts.isArrowFunction(node) || !ts.isBlock(node.body)) return undefined;
  if (!isCondition(node.parent) || node.body.statements.length > 1) return undefined;

  const [statement] = node.body.statements;
  if (!statement || !ts.isExpressionStatement(statement)) return undefined;
  if (!(typeOf(statement.expression).flags & ts.TypeFlags.BooleanLike)) return undefined;

  const textBeforeBody = node.getText().slice(0, node.body.getStart() - node.getStart());
  return {
    why: 'This function returns nothing, because a body in braces needs `return`.',
    write: (print) => `${textBeforeBody}{ return ${print(statement.expression)}; }`,
  };
}

function isTestOfIf({ parent }: ts.Node): boolean {
  return ts.isParenthesizedExpression(parent) ? isTestOfIf(parent) : ts.isIfStatement(parent);
}

/**
 * Matches the property `when: …`, or a single condition such as `'is the leader': …`. A condition
 * that several rules share is defined outside of any `when`, so we go by its quoted name alone.
 */
function isCondition(node: ts.Node): boolean {
  if (!ts.isPropertyAssignment(node)) return false;
  return ts.isStringLiteral(node.name) || node.name.getText() === 'when';
}
