// Defines a fix: a suggestion of what to write instead of one node of a student's syntax tree.
// A fixer is a function that recognizes one kind of mistake, and returns its fix. mistakes.ts runs
// the fixers, and combines the fixes of a line into one corrected line.
// This file also has the questions about syntax and types that several fixers ask.

import ts from 'typescript';

/**
 * Returns a node's text with all fixes applied, to the node itself and inside it. This lets fixes
 * nest. A fix must not print the very node that it replaces, because that would never end.
 */
export type PrintFixed = (node: ts.Node) => string;

export interface Fix {
  /** The explanation, in complete sentences with code between backticks. It may be empty. */
  readonly why: string;
  /** Returns the code that replaces the node. */
  readonly write: (print: PrintFixed) => string;
  /** An import statement that the new code needs. */
  readonly requiredImport?: string;
  /**
   * Makes the mistake at least this serious, whatever the compiler reports. A `misspelling` is a
   * wrong name for which we know the right one. A `slip` is any other certain mistake.
   */
  readonly kind?: 'misspelling' | 'slip';
}

export type Fixer = (node: ts.Node, code: CheckedFile) => Fix | undefined;

/** A student's file, as the compiler sees it. */
export interface CheckedFile {
  readonly file: ts.SourceFile;
  readonly program: ts.Program;
  readonly checker: ts.TypeChecker;
  /** For a wrong name, such as `me.votes`, this gives the type of the intended field. */
  readonly typeOf: (node: ts.Node) => ts.Type;
  /** Returns the compiler's error that covers exactly this node. */
  readonly errorAt: (node: ts.Node) => ts.Diagnostic | undefined;
}

/** In `me.log.push(entry)`, the owner is `me.log`, and the name is `push`. */
export interface MethodCall {
  readonly owner: ts.Expression;
  readonly name: string;
  readonly args: readonly ts.Expression[];
}

export function matchMethodCall(node: ts.Node): MethodCall | undefined {
  if (!ts.isCallExpression(node)) return undefined;
  if (!ts.isPropertyAccessExpression(node.expression)) return undefined;
  const { expression: owner, name } = node.expression;
  return { owner, name: name.text, args: node.arguments };
}

/** Matches `a = b`, but no compound assignment such as `a += b`. */
export const matchAssignment = (node: ts.Node) =>
  ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.EqualsToken
    ? node
    : undefined;

interface Mutation {
  readonly target: ts.Expression;
  /** Writes the target's new value, which is `a + 1` for `a++`. */
  readonly writeValue: Fix['write'];
}

/** Matches a use of `=`, `+=`, `-=`, `??=`, `||=`, `++`, or `--`. */
export function matchMutation(node: ts.Node): Mutation | undefined {
  if (ts.isPostfixUnaryExpression(node) || ts.isPrefixUnaryExpression(node)) {
    const token = ts.tokenToString(node.operator);
    if (token !== '++' && token !== '--') return undefined;
    const target = node.operand;
    return { target, writeValue: (print) => `${print(target)} ${token[0]} 1` };
  }
  if (!ts.isBinaryExpression(node)) return undefined;

  const { left: target, right } = node;
  const token = node.operatorToken.getText();
  if (token === '=') return { target, writeValue: (print) => print(right) };
  if (!['+=', '-=', '??=', '||='].includes(token)) return undefined;

  const operator = token.slice(0, -1);
  return {
    target,
    writeValue: (print) => `${print(target)} ${operator} ${printAsOperand(right, print)}`,
  };
}

/** Prints a node, in parentheses if an operator beside it could change its meaning. */
export function printAsOperand(node: ts.Node, print: PrintFixed): string {
  const needsParentheses = ts.isBinaryExpression(node) || ts.isConditionalExpression(node);
  return needsParentheses ? `(${print(node)})` : print(node);
}

/** Whether nothing uses the value of an expression. */
export const isUsedAsStatement = (node: ts.Node): boolean => ts.isExpressionStatement(node.parent);

export const isEquality = (node: ts.Node): node is ts.BinaryExpression =>
  ts.isBinaryExpression(node) && ['==', '===', '!=', '!=='].includes(node.operatorToken.getText());

/** Whether we provide a file: it is not the checked file, an exercise, or a `.d.ts` file. */
export const isProvidedSourceFile = (
  { fileName, isDeclarationFile }: ts.SourceFile,
  { file }: CheckedFile,
): boolean =>
  !isDeclarationFile && fileName !== file.fileName && !fileName.endsWith('/exercise.ts');

export const hasNumberType = (node: ts.Node, { typeOf }: CheckedFile): boolean =>
  (typeOf(node).flags & ts.TypeFlags.NumberLike) !== 0;

export const unionMembers = (type: ts.Type): readonly ts.Type[] =>
  type.isUnion() ? type.types : [type];

/** Lists which of `null` and `undefined` a type allows, in backticks. The result may be empty. */
export const formatNullishTypes = (type: ts.Type, { checker }: CheckedFile): string =>
  unionMembers(type)
    .filter((each) => each.flags & (ts.TypeFlags.Null | ts.TypeFlags.Undefined))
    .map((each) => `\`${checker.typeToString(each)}\``)
    .join(' or ');

export const isOptionalSymbol = ({ flags }: ts.Symbol): boolean =>
  (flags & ts.SymbolFlags.Optional) !== 0;

/** Lists field names in backticks, with a question mark after each optional one. */
export function formatFieldNames(fields: readonly ts.Symbol[]): string {
  const labels = fields.map((field) => (isOptionalSymbol(field) ? `${field.name}?` : field.name));
  return labels.map((label) => `\`${label}\``).join(', ');
}

/** Lists the named parameters of the functions around a node, the innermost function first. */
export function listEnclosingParameters(node: ts.Node): ts.ParameterDeclaration[] {
  const enclosing = ts.findAncestor(node.parent, ts.isFunctionLike);
  if (!enclosing) return [];
  return [
    ...enclosing.parameters.filter(({ name }) => ts.isIdentifier(name)),
    ...listEnclosingParameters(enclosing),
  ];
}

export const enclosingParameterNames = (node: ts.Node): ts.BindingName[] =>
  listEnclosingParameters(node).map(({ name }) => name);
