// Reads a TypeScript file of an instructor's own chapter, in order to decide what students may see
// of it. Names are resolved by scope, and not by spelling as in lib/exercise/typescript-ast.ts.
// Otherwise, a parameter named `quorum` would put the function `quorum` into the handout.

import ts from 'typescript';
import { UsageError } from '../../../../lib/terminal/flags.ts';

export interface ParsedFile {
  readonly source: ts.SourceFile;
  /** Knows only this file, so it resolves an imported name to the import. */
  readonly checker: ts.TypeChecker;
  /** The file's path, for messages. */
  readonly path: string;
}

export function parseFile(path: string, text: string): ParsedFile {
  const name = '/file.ts';
  const source = ts.createSourceFile(name, text, ts.ScriptTarget.Latest, true);
  const options = { noLib: true, noResolve: true, types: [] };
  const host = { ...ts.createCompilerHost(options), getSourceFile: () => source };
  return { source, path, checker: ts.createProgram([name], options, host).getTypeChecker() };
}

/** Builds the error for code that can't go into a handout. */
export function refusalAt({ source, path }: ParsedFile, node: ts.Node, reason: string): UsageError {
  const { line } = source.getLineAndCharacterOfPosition(node.getStart());
  return new UsageError(`${path}:${line + 1}: ${reason}`);
}

/** Lists a node and all nodes below it, in the order of the source. */
export function listDescendants(root: ts.Node): ts.Node[] {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    nodes.push(node);
    ts.forEachChild(node, visit);
  };
  visit(root);
  return nodes;
}

/** Lists the declarations of the variable, type, or import that an identifier refers to. */
export function listDeclarations({ checker }: ParsedFile, name: ts.Identifier): ts.Declaration[] {
  const symbol = ts.isShorthandPropertyAssignment(name.parent)
    ? checker.getShorthandAssignmentValueSymbol(name.parent)
    : checker.getSymbolAtLocation(name);
  return symbol?.declarations ?? [];
}

/** Finds the statement at the top level of the file that contains a node. */
export const findTopLevelStatement = (node: ts.Node): ts.Statement | undefined =>
  node.getSourceFile().statements.find(({ pos, end }) => pos <= node.pos && node.end <= end);

/** Whether an expression is an imported name, such as `grantVote` or `chapter4.grantVote`. */
export function isImported(file: ParsedFile, expression: ts.Expression): boolean {
  if (ts.isPropertyAccessExpression(expression)) return isImported(file, expression.expression);
  if (!ts.isIdentifier(expression)) return false;

  return listDeclarations(file, expression).some(
    (each) => ts.isImportSpecifier(each) || ts.isNamespaceImport(each),
  );
}

/** Finds the name under which an imported function is exported, even if it is renamed here. */
export function findImportedName(file: ParsedFile, callee: ts.Expression): string | undefined {
  if (!isImported(file, callee)) return undefined;
  if (ts.isPropertyAccessExpression(callee)) return callee.name.text;
  if (!ts.isIdentifier(callee)) return undefined;

  const specifier = listDeclarations(file, callee).find(ts.isImportSpecifier);
  return specifier && (specifier.propertyName ?? specifier.name).text;
}

/** Strips parentheses, `as`, and `satisfies` from an expression. */
export function unwrap(expression: ts.Expression): ts.Expression {
  const isWrapped =
    ts.isParenthesizedExpression(expression) ||
    ts.isAsExpression(expression) ||
    ts.isSatisfiesExpression(expression);
  return isWrapped ? unwrap(expression.expression) : expression;
}

/** The key of a field, unless it is computed or a spread. */
export const keyOf = ({ name }: ts.ObjectLiteralElementLike): string | undefined =>
  name && (ts.isIdentifier(name) || ts.isStringLiteral(name)) ? name.text : undefined;

/** The value of a field such as `rules: all` or `rules`. A method has none. */
export function valueOf(field: ts.ObjectLiteralElementLike): ts.Expression | undefined {
  if (ts.isShorthandPropertyAssignment(field)) return field.name;
  return ts.isPropertyAssignment(field) ? field.initializer : undefined;
}

/**
 * Prints code in its author's layout, but without comments. Only tokens are copied. Of the text
 * between two tokens, this keeps a line break, a blank line, and the indentation.
 */
export function printWithoutComments(root: ts.Node): string {
  const { text } = root.getSourceFile();

  const print = (node: ts.Node): string => {
    if (ts.isJSDoc(node) || node.pos === node.end) return '';
    const children = node.getChildren();
    if (children.length > 0) return children.map(print).join('');
    return reduceToSpacing(text.slice(node.pos, node.getStart())) + node.getText();
  };
  return print(root).replace(/\r\n?/g, '\n').trim();
}

function reduceToSpacing(gap: string): string {
  const lines = gap.split(/\r\n?|\n/);
  if (lines.length === 1) return gap === '' ? '' : ' ';

  const hasBlankLine = lines.slice(1, -1).some((line) => line.trim() === '');
  const indentation = /^[ \t]*/.exec(lines.at(-1) ?? '')?.[0] ?? '';
  return `${hasBlankLine ? '\n\n' : '\n'}${indentation}`;
}
