// Recognizes the compiler errors that correct JavaScript often gets: the compiler just can't prove
// that a value is present, or what its type is. mistakes.ts gives these unproven errors the least
// serious kind, `doubt`.

import ts from 'typescript';
import { errorCode } from './error-codes.ts';
import type { CheckedFile } from './fix.ts';
import { formatNullishTypes, matchAssignment } from './fix.ts';
import { describeCompilerDiagnostic, findAstNodeAt } from './describe-diagnostic.ts';

const possiblyNullishCodes = [
  errorCode.objectPossiblyNull,
  errorCode.objectPossiblyUndefined,
  errorCode.objectPossiblyNullOrUndefined,
  errorCode.namePossiblyNull,
  errorCode.namePossiblyUndefined,
  errorCode.namePossiblyNullOrUndefined,
];

const untypedCodes = [
  errorCode.untypedVariableUsed,
  errorCode.untypedParameter,
  errorCode.untypedRestParameter,
  errorCode.untypedRecursion,
  errorCode.untypedBinding,
  errorCode.untypedVariable,
];

const notAssignableCodes = [errorCode.notAssignable, errorCode.argumentNotAssignable];

/** Returns the range to underline and a message, or undefined for any other kind of error. */
export function describeUnprovenError(error: ts.Diagnostic, code: CheckedFile) {
  const start = error.start ?? 0;
  const end = start + (error.length ?? 0);
  const node = ts.findAncestor(findAstNodeAt(code.file, start), (each) => each.end >= end);
  if (!node) return undefined;

  const subject = error.code === errorCode.notAssignable ? findAssignedValue(node) : node;
  const message =
    describeMissingType(error, subject, code) ?? describeMissingValue(error, subject, code);
  return message ? { from: subject.getStart(), to: subject.end, message } : undefined;
}

/** The compiler reports a wrong value at the name that receives it, or at its `return`. */
function findAssignedValue(node: ts.Node): ts.Node {
  const { parent } = node;
  const assignment = matchAssignment(parent);
  if (assignment?.left === node) return assignment.right;
  if (ts.isPropertyAssignment(parent) || ts.isVariableDeclaration(parent)) {
    return parent.initializer ?? node;
  }
  return ts.isReturnStatement(node) ? (node.expression ?? node) : node;
}

function describeMissingType(error: ts.Diagnostic, node: ts.Node, { typeOf }: CheckedFile) {
  if (untypedCodes.includes(error.code)) {
    return `\`${node.getText()}\` has no type annotation, so the compiler can't check how it is used.`;
  }

  // The remaining case is `counts[peer]` after `const counts = {}`.
  if (error.code !== errorCode.untypedElement) return undefined;
  if (!ts.isElementAccessExpression(node)) return undefined;
  const owner = node.expression;
  const ownerFlags = typeOf(owner).getSymbol()?.flags ?? 0;
  if (!(ownerFlags & ts.SymbolFlags.ObjectLiteral)) return undefined;
  return `The type of \`${owner.getText()}\` does not allow these keys. Declare it with a type such as \`Record<string, number>\`.`;
}

/** Describes a value whose only fault is that it may be null, undefined, or not yet assigned. */
function describeMissingValue(error: ts.Diagnostic, value: ts.Node, code: CheckedFile) {
  const { checker, typeOf } = code;
  if (error.code === errorCode.usedBeforeAssigned) return describeCompilerDiagnostic(error, code);

  const isNotAssignable = notAssignableCodes.includes(error.code);
  if (!isNotAssignable && !possiblyNullishCodes.includes(error.code)) return undefined;
  if (!ts.isExpression(value)) return undefined;

  const type = typeOf(value);
  const nonNullType = type.getNonNullableType();

  // If the value is never missing, or always missing, the error is a real one.
  const isNeverMissing = nonNullType === type;
  const isAlwaysMissing = (nonNullType.flags & ts.TypeFlags.Never) !== 0;
  if (isNeverMissing || isAlwaysMissing) return undefined;

  // It is also real if the value would not fit where it is assigned or passed, even when present.
  if (isNotAssignable) {
    const expected = checker.getContextualType(value);
    if (!expected || !checker.isTypeAssignableTo(nonNullType, expected)) return undefined;
  }

  // After an expression such as `a ? b : c`, a `!` would apply only to the last part.
  if (!ts.isLeftHandSideExpression(value)) return describeCompilerDiagnostic(error, code);

  const nullishTypes = formatNullishTypes(type, code);
  if (nullishTypes === '') return undefined;
  const text = value.getText().replace(/\s+/g, ' ');
  const key = ts.isShorthandPropertyAssignment(value.parent) ? `${text}: ` : '';
  return `\`${text}\` might be ${nullishTypes}, so check for that first. If you are sure that this can't happen, write \`${key}${text}!\`.`;
}
