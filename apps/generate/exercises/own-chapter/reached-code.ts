// Decides which of a solution's statements go into the blank: the node, and whatever it reaches
// without passing through the code of an assigned rule. Nothing else does, even if it is exported.

import ts from 'typescript';
import type { ParsedFile } from './parsed-file.ts';
import { findTopLevelStatement, listDeclarations, listDescendants } from './parsed-file.ts';

export interface ReachedCode {
  /** The declarations at the top level, without the imports. */
  readonly statements: ReadonlySet<ts.Statement>;
  /** The imported names that those use. */
  readonly importedNames: ReadonlySet<string>;
  /** The names after `typeof` in a type, with their declarations. They are not followed. */
  readonly typeQueries: ReadonlyMap<ts.Identifier, ts.Statement>;
}

/** `partsOf` lists the parts of a statement whose names are followed. */
export function findReachedCode(
  file: ParsedFile,
  roots: readonly ts.Statement[],
  partsOf: (statement: ts.Statement) => readonly ts.Node[],
): ReachedCode {
  const statements = new Set(roots);
  const importedNames = new Set<string>();
  const typeQueries = new Map<ts.Identifier, ts.Statement>();

  // A loop over a Set also visits what is added on the way.
  for (const user of statements) {
    const names = partsOf(user).flatMap(listDescendants).filter(isReference);
    const uses = names.flatMap((name) => listTargets(file, name).map((to) => ({ name, to })));
    for (const { name, to } of uses) {
      if (ts.isImportDeclaration(to)) importedNames.add(name.text);
      else if (ts.findAncestor(name, ts.isTypeQueryNode)) typeQueries.set(name, to);
      else statements.add(to);
    }
  }

  return { statements, importedNames, typeQueries };
}

/** False for a name that is being declared, and for the name of a field, as in `me.log`. */
function isReference(node: ts.Node): node is ts.Identifier {
  if (!ts.isIdentifier(node)) return false;

  const { parent } = node;
  if (ts.isShorthandPropertyAssignment(parent)) return true;
  if (ts.isQualifiedName(parent)) return parent.left === node;
  if (ts.isBindingElement(parent) && parent.propertyName === node) return false;
  return !('name' in parent && parent.name === node);
}

/** Lists the top-level statements that declare a name. A type and a value may share a name. */
function listTargets(file: ParsedFile, name: ts.Identifier): ts.Statement[] {
  const declarations = listDeclarations(file, name);
  const types = declarations.filter(
    (each) => ts.isInterfaceDeclaration(each) || ts.isTypeAliasDeclaration(each),
  );
  const meansType = ts.isPartOfTypeNode(name) || ts.isExpressionWithTypeArguments(name.parent);
  const meant = meansType && types.length > 0 ? types : declarations;
  return meant.flatMap((each) => findTopLevelStatement(each) ?? []);
}
