// What a fix of a student's code is, and what all kinds of fixes ask about that code.

import ts from 'typescript';

/** Gives the text of a node, with the fixes inside it. */
export type PrintFixed = (node: ts.Node) => string;

/** What to write in place of one node. */
export interface Fix {
  /** Whole sentences, with code between backticks. */
  readonly why: string;
  readonly write: (show: PrintFixed) => string;
  /** An import that the new code needs. */
  readonly requiredImport?: string;
  /** What the mistake is, whatever the compiler says about its line. */
  readonly kind?: 'misspelling' | 'slip';
}

export type Fixer = (node: ts.Node, code: CheckedFile) => Fix | undefined;

/** A student's file, as the compiler sees it. */
export interface CheckedFile {
  readonly file: ts.SourceFile;
  readonly program: ts.Program;
  readonly checker: ts.TypeChecker;
  /** Also of a name that is wrong, if it is clear which one is meant. */
  readonly typeOf: (node: ts.Node) => ts.Type;
  /** The compiler's complaint about exactly this node. */
  readonly errorAt: (node: ts.Node) => ts.Diagnostic | undefined;
}

/** `me.log.push(entry)` in its parts. */
export function matchMethodCall(node: ts.Node) {
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return;
  const { expression: owner, name } = node.expression;
  return { owner, name: name.text, given: node.arguments };
}

/** `a = b` in its parts. */
export const matchAssignment = (node: ts.Node) =>
  ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.EqualsToken
    ? node
    : undefined;

/** What `a = b`, `a += b`, or `a++` changes, and its new value. */
export function matchMutation(node: ts.Node) {
  if (ts.isPostfixUnaryExpression(node) || ts.isPrefixUnaryExpression(node)) {
    const [, sign] = /^([+-])\1$/.exec(ts.tokenToString(node.operator) ?? '') ?? [];
    const target: ts.Expression = node.operand;
    return sign ? { target, value: (show: PrintFixed) => `${show(target)} ${sign} 1` } : undefined;
  }
  if (!ts.isBinaryExpression(node)) return undefined;
  const { left: target, operatorToken, right } = node;
  const [, operator] = /^(|[+-]|\?\?|\|\|)=$/.exec(operatorToken.getText()) ?? [];
  if (operator === undefined) return undefined;
  const value = (show: PrintFixed) =>
    operator ? `${show(target)} ${operator} ${printAsOperand(right, show)}` : show(right);
  return { target, value };
}

/** The text of a node that can stand beside an operator. */
export const printAsOperand = (node: ts.Node, show: PrintFixed): string =>
  ts.isBinaryExpression(node) || ts.isConditionalExpression(node) ? `(${show(node)})` : show(node);

/** Whether nothing uses the value of an expression. */
export const isUsedAsStatement = (node: ts.Node): boolean => ts.isExpressionStatement(node.parent);

export const isEquality = (node: ts.Node): node is ts.BinaryExpression =>
  ts.isBinaryExpression(node) && /^[=!]==?$/.test(node.operatorToken.getText());

/** The files that a student imports and has not written. */
export const isProvidedSourceFile = (
  { fileName, isDeclarationFile }: ts.SourceFile,
  { file }: CheckedFile,
): boolean =>
  !isDeclarationFile && fileName !== file.fileName && !fileName.endsWith('/exercise.ts');

export const hasNumberType = (node: ts.Node, { typeOf }: CheckedFile): boolean =>
  (typeOf(node).flags & ts.TypeFlags.NumberLike) !== 0;

export const unionMembers = (type: ts.Type): readonly ts.Type[] =>
  type.isUnion() ? type.types : [type];

/** Lists which of `null` and `undefined` a type allows, in backticks. Empty if it allows neither. */
export const formatNullishTypes = (type: ts.Type, { checker }: CheckedFile): string =>
  unionMembers(type)
    .filter((each) => each.flags & (ts.TypeFlags.Null | ts.TypeFlags.Undefined))
    .map((each) => `\`${checker.typeToString(each)}\``)
    .join(' or ');

export const isOptionalSymbol = ({ flags }: ts.Symbol): boolean =>
  (flags & ts.SymbolFlags.Optional) !== 0;

/** Lists field names in backticks, with a question mark after each optional one. */
export const formatFieldNames = (fields: readonly ts.Symbol[]): string =>
  fields.map((each) => `\`${each.name}${isOptionalSymbol(each) ? '?' : ''}\``).join(', ');

/** The parameters of the functions around a node, the innermost first. */
export function listEnclosingParameters(node: ts.Node): ts.ParameterDeclaration[] {
  const outer = ts.findAncestor(node.parent, ts.isFunctionLike);
  if (!outer) return [];
  return [
    ...outer.parameters.filter(({ name }) => ts.isIdentifier(name)),
    ...listEnclosingParameters(outer),
  ];
}
