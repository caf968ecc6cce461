// Reads a file of a chapter, in order to decide what students may see of it, and prints pieces of
// it. Names are resolved by scope, and not by spelling. Otherwise, a parameter named `quorum` would
// put the function `quorum` into the blank.

import ts from 'typescript';
import { isExported } from '../../../lib/exercise/typescript-ast.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';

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

/** Builds the error for code that can't go into a blank or a handout. */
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
export function isImported(file: ParsedFile, expression: ts.Node): boolean {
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

/** True for parentheses, `as`, `satisfies`, and `Object.freeze(…)`, which keep their value. */
export const isWrapper = (node: ts.Node): boolean => unwrap(node) !== node;

export function unwrap(node: ts.Node): ts.Node {
  if (ts.isCallExpression(node) && node.expression.getText() === 'Object.freeze') {
    return node.arguments[0] ? unwrap(node.arguments[0]) : node;
  }

  const isWrapped =
    ts.isParenthesizedExpression(node) || ts.isAsExpression(node) || ts.isSatisfiesExpression(node);
  return isWrapped ? unwrap(node.expression) : node;
}

/** A statement `const name = initializer` at the top level. */
export interface Constant {
  readonly name: string;
  readonly statement: ts.VariableStatement;
  readonly initializer: ts.Node;
  /** The constant's value, if it is exported. */
  readonly value: unknown;
}

/** `exports` is what the file exports when it runs. */
export function listConstants(
  { source }: ParsedFile,
  exports: Readonly<Record<string, unknown>> = {},
): Constant[] {
  return source.statements.filter(ts.isVariableStatement).flatMap((statement) => {
    const [declaration] = statement.declarationList.declarations;
    if (!declaration?.initializer || !ts.isIdentifier(declaration.name)) return [];

    const name = declaration.name.text;
    const value = isExported(statement) ? exports[name] : undefined;
    return [{ name, statement, initializer: unwrap(declaration.initializer), value }];
  });
}

/** Finds the constant that a name refers to. */
export function findConstant(file: ParsedFile, constants: readonly Constant[], name: ts.Node) {
  if (!ts.isIdentifier(name)) return undefined;

  const declarations: ts.Node[] = listDeclarations(file, name).map(({ parent }) => parent.parent);
  return constants.find(({ statement }) => declarations.includes(statement));
}

/** The key of a member, unless it is computed or a spread. */
export const keyOf = ({ name }: { readonly name?: ts.Node | undefined }): string | undefined =>
  name && (ts.isMemberName(name) || ts.isStringLiteral(name)) ? name.text : undefined;

/** The value of a field such as `rules: all` or `rules`. A method has none. */
export function valueOf(field: ts.ObjectLiteralElementLike): ts.Expression | undefined {
  if (ts.isShorthandPropertyAssignment(field)) return field.name;
  return ts.isPropertyAssignment(field) ? field.initializer : undefined;
}

interface PrintOptions {
  readonly hasComments?: boolean;
  /** Returns the text that replaces a node, if any. With '', an item of a list is omitted. */
  readonly edit?: (node: ts.Node) => string | undefined;
}

/**
 * Prints code in its author's layout. Without `hasComments`, only tokens are copied. Of the text
 * between two tokens, this then keeps a line break, a blank line, and the indentation.
 */
export function printCode(root: ts.Node, { hasComments, edit }: PrintOptions = {}): string {
  const { text } = root.getSourceFile();

  const print = (node: ts.Node): string => {
    if (ts.isJSDoc(node) || node.pos === node.end) return '';

    const replacement = edit?.(node);
    const children = node.getChildren();
    if (replacement === undefined && children.length > 0) {
      return omitItems(children, (child) => edit?.(child) === '')
        .map(print)
        .join('');
    }

    const gap = text.slice(node.pos, node.getStart());
    return (hasComments ? gap : reduceToSpacing(gap)) + (replacement ?? node.getText());
  };
  return print(root).replace(/\r\n?/g, '\n').trim();
}

/** Removes some items of a list, with their commas: `a, b, c` without `a` and `c` becomes `b`. */
function omitItems(list: readonly ts.Node[], isOmitted: (item: ts.Node) => boolean): ts.Node[] {
  const isComma = (node?: ts.Node) => node?.kind === ts.SyntaxKind.CommaToken;
  const omitted = list.filter((node) => !isComma(node) && isOmitted(node));
  const kept = list.filter(
    (node) => !omitted.some((item) => item === node || (isComma(node) && item.end === node.pos)),
  );
  return isComma(kept.at(-1)) && !isComma(list.at(-1)) ? kept.slice(0, -1) : kept;
}

function reduceToSpacing(gap: string): string {
  const lines = gap.split(/\r\n?|\n/);
  if (lines.length === 1) return gap === '' ? '' : ' ';

  const hasBlankLine = lines.slice(1, -1).some((line) => line.trim() === '');
  const indentation = /^[ \t]*/.exec(lines.at(-1) ?? '')?.[0] ?? '';
  return `${hasBlankLine ? '\n\n' : '\n'}${indentation}`;
}
