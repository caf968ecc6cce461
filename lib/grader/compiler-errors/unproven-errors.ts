// Recognizes the complaints that correct JavaScript often earns: the compiler only can't prove that a value is there, or what its type is.

import ts from 'typescript';
import { errorCode } from './error-codes.ts';
import type { CheckedFile } from './fix.ts';
import { formatNullishTypes, matchAssignment } from './fix.ts';
import { describeCompilerDiagnostic, findAstNodeAt } from './describe-diagnostic.ts';

const mayBeMissing = [
  errorCode.objectPossiblyNull,
  errorCode.objectPossiblyUndefined,
  errorCode.objectPossiblyNullOrUndefined,
  errorCode.namePossiblyNull,
  errorCode.namePossiblyUndefined,
  errorCode.namePossiblyNullOrUndefined,
];

const hasNoType = [
  errorCode.untypedVariableUsed,
  errorCode.untypedParameter,
  errorCode.untypedRestParameter,
  errorCode.untypedRecursion,
  errorCode.untypedBinding,
  errorCode.untypedVariable,
];

const doesNotFit = [errorCode.notAssignable, errorCode.argumentNotAssignable];

/** What to underline, and what to say about it. Undefined if the complaint is more than a doubt. */
export function describeUnprovenError(error: ts.Diagnostic, code: CheckedFile) {
  const { start = 0, length = 0 } = error;
  const node = ts.findAncestor(findAstNodeAt(code.file, start), ({ end }) => end >= start + length);
  const subject = node && error.code === errorCode.notAssignable ? valueGivenAt(node) : node;
  const message =
    subject && (aboutMissingType(error, subject, code) ?? aboutMissingValue(error, subject, code));
  return subject && message ? { from: subject.getStart(), to: subject.end, message } : undefined;
}

function aboutMissingType(error: ts.Diagnostic, node: ts.Node, { typeOf }: CheckedFile) {
  if (hasNoType.includes(error.code)) {
    return `\`${node.getText()}\` has no type, so the compiler can't check how it is used.`;
  }
  if (error.code !== errorCode.untypedElement || !ts.isElementAccessExpression(node)) {
    return undefined;
  }
  const { expression: owner } = node;
  return (typeOf(owner).getSymbol()?.flags ?? 0) & ts.SymbolFlags.ObjectLiteral
    ? `\`${owner.getText()}\` has no type for its keys. Give it one, such as \`Record<string, number>\`.`
    : undefined;
}

function aboutMissingValue(error: ts.Diagnostic, value: ts.Node, code: CheckedFile) {
  const { checker, typeOf } = code;
  if (error.code === errorCode.usedBeforeAssigned) return describeCompilerDiagnostic(error, code);
  const isGiven = doesNotFit.includes(error.code);
  if ((!isGiven && !mayBeMissing.includes(error.code)) || !ts.isExpression(value)) return undefined;
  const type = typeOf(value);
  const present = type.getNonNullableType();
  const wanted = isGiven ? checker.getContextualType(value) : present;
  if (present === type || present.flags & ts.TypeFlags.Never) return undefined;
  if (!wanted || !checker.isTypeAssignableTo(present, wanted)) return undefined;
  // After any other expression, a `!` would apply only to its last part.
  if (!ts.isLeftHandSideExpression(value)) return describeCompilerDiagnostic(error, code);
  const nothings = formatNullishTypes(type, code);
  if (nothings === '') return undefined;
  const text = value.getText().replace(/\s+/g, ' ');
  const key = ts.isShorthandPropertyAssignment(value.parent) ? `${text}: ` : '';
  return `\`${text}\` may be ${nothings}. Check for that first, or write \`${key}${text}!\` if that can't happen here.`;
}

/** The compiler complains about a value at the name that gets it, or at its `return`. */
function valueGivenAt(node: ts.Node): ts.Node {
  const { parent } = node;
  const assignment = matchAssignment(parent);
  if (assignment?.left === node) return assignment.right;
  if (ts.isPropertyAssignment(parent) || ts.isVariableDeclaration(parent)) {
    return parent.initializer ?? node;
  }
  return ts.isReturnStatement(node) ? (node.expression ?? node) : node;
}
