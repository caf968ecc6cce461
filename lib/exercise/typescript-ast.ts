// Helpers on the TypeScript compiler's syntax tree, for generating and completing exercises. They
// find the names that statements declare and use. They go by spelling alone, and ignore scopes.

import ts from 'typescript';

export interface SourceText {
  readonly file: string;
  readonly text: string;
}

/** Caches the latest syntax tree of each file. */
const latestTreeByFile = new Map<string, ts.SourceFile>();

export function parseTypeScript({ file, text }: SourceText): ts.SourceFile {
  const known = latestTreeByFile.get(file);
  if (known?.text === text) return known;
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  latestTreeByFile.set(file, source);
  return source;
}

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

/** Collects the names that some code refers to, but not declared names or property names. */
export function collectUsedNames(node: ts.Node): ReadonlySet<string> {
  const names = new Set<string>();
  const visit = (each: ts.Node): void => {
    const { parent } = each;
    // In `{ term }`, the name of the property is also that of a variable.
    const isNameOfParent =
      'name' in parent && parent.name === each && !ts.isShorthandPropertyAssignment(parent);
    if (ts.isIdentifier(each) && !isNameOfParent) names.add(each.text);
    ts.forEachChild(each, visit);
  };
  visit(node);
  return names;
}

/**
 * Lists the statements that a statement depends on, directly or indirectly. Each helper comes
 * before the helpers that use it.
 */
export function listHelperStatements(
  statement: ts.Statement,
  among: readonly ts.Statement[],
): ts.Statement[] {
  const seen = new Set([statement]);
  const collectHelpers = (user: ts.Statement): ts.Statement[] =>
    [...collectUsedNames(user)].flatMap((name) => {
      const helper = among.find((each) => listDeclaredNames(each).includes(name));
      if (!helper || seen.has(helper)) return [];
      seen.add(helper);
      return [...collectHelpers(helper), helper];
    });
  return collectHelpers(statement);
}

export function isExported(statement: ts.Statement): boolean {
  const modifiers = ts.canHaveModifiers(statement) ? ts.getModifiers(statement) : undefined;
  return modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword) ?? false;
}
