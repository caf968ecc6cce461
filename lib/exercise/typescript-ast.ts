// Parses source text, and finds the names that it declares and uses.

import ts from 'typescript';

export interface SourceText {
  readonly file: string;
  readonly text: string;
}

/** Caches the latest syntax tree of each file. */
const parsed = new Map<string, ts.SourceFile>();

export function parseTypeScript({ file, text }: SourceText): ts.SourceFile {
  const known = parsed.get(file);
  if (known?.text === text) return known;
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  parsed.set(file, source);
  return source;
}

/** The names that a statement declares. */
export function listDeclaredNames(statement: ts.Statement): string[] {
  if (ts.isVariableStatement(statement)) {
    return statement.declarationList.declarations.flatMap(({ name }) => namesBoundBy(name));
  }
  const isNamed =
    ts.isFunctionDeclaration(statement) ||
    ts.isClassDeclaration(statement) ||
    ts.isEnumDeclaration(statement) ||
    ts.isTypeAliasDeclaration(statement) ||
    ts.isInterfaceDeclaration(statement);
  return isNamed && statement.name ? [statement.name.text] : [];
}

function namesBoundBy(name: ts.BindingName): string[] {
  if (ts.isIdentifier(name)) return [name.text];
  return name.elements.flatMap((each) =>
    ts.isBindingElement(each) ? namesBoundBy(each.name) : [],
  );
}

/** Every name that is used under a node. The names of what it declares, and of properties, are not. */
export function collectUsedNames(node: ts.Node): ReadonlySet<string> {
  const names = new Set<string>();
  const visit = (each: ts.Node): void => {
    const { parent } = each;
    // In `{ term }`, the name of the property is also that of a variable.
    const isNew =
      'name' in parent && parent.name === each && !ts.isShorthandPropertyAssignment(parent);
    if (ts.isIdentifier(each) && !isNew) names.add(each.text);
    ts.forEachChild(each, visit);
  };
  visit(node);
  return names;
}

/** The statements that declare what a statement uses, directly or through one another. Each comes before those that use it. */
export function listHelperStatements(
  statement: ts.Statement,
  among: readonly ts.Statement[],
): ts.Statement[] {
  const seen = new Set([statement]);
  const below = (user: ts.Statement): ts.Statement[] =>
    [...collectUsedNames(user)].flatMap((name) => {
      const helper = among.find((each) => listDeclaredNames(each).includes(name));
      if (!helper || seen.has(helper)) return [];
      seen.add(helper);
      return [...below(helper), helper];
    });
  return below(statement);
}

/** The name of a rule's event parameter, such as `request`. Undefined if it is always destructured or omitted. */
export function findEventParameter(node: ts.Node): string | undefined {
  if (!ts.isFunctionLike(node)) return ts.forEachChild(node, findEventParameter);
  const name = node.parameters[1]?.name;
  return name && ts.isIdentifier(name) ? name.text : undefined;
}

export function isExported(statement: ts.Statement): boolean {
  const modifiers = ts.canHaveModifiers(statement) ? ts.getModifiers(statement) : undefined;
  return modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword) ?? false;
}
