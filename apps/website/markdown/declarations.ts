// Finds the declaration behind a name in the source files of chapters and myths, also through their imports.

import { posix } from 'node:path';
import ts from 'typescript';
import { readPackageFile } from '../../../lib/root.ts';

/** A statement that declares something, and the file that contains it. */
export interface SourceDeclaration {
  readonly file: string;
  readonly statement: ts.Statement;
}

const parsed = new Map<string, ts.SourceFile>();
const declarations = new Map<string, SourceDeclaration | undefined>();

/** `file` is a path from the root of the project. */
export function parseProjectFile(file: string): ts.SourceFile {
  const known = parsed.get(file);
  if (known) return known;
  const source = ts.createSourceFile(file, readPackageFile(file), ts.ScriptTarget.Latest, true);
  parsed.set(file, source);
  return source;
}

/**
 * The declaration of a name as a file uses it: `majority`, or `chapter3.majority` after
 * `import * as chapter3`. Undefined for what lib/ and packages declare.
 */
export function resolveDeclaration(file: string, name: string): SourceDeclaration | undefined {
  const key = `${file} ${name}`;
  if (!declarations.has(key)) declarations.set(key, search(file, name));
  return declarations.get(key);
}

function search(file: string, name: string): SourceDeclaration | undefined {
  if (file.startsWith('lib/')) return undefined;
  const [first = '', second] = name.split('.');
  for (const statement of parseProjectFile(file).statements) {
    if (second === undefined && declares(statement, first)) return { file, statement };
    const from = moduleOf(statement, file);
    if (from === undefined) continue;
    const found = ts.isExportDeclaration(statement)
      ? resolveDeclaration(from, name)
      : ts.isImportDeclaration(statement) && imported(statement, from, first, second);
    if (found) return found;
  }
  return undefined;
}

function imported(
  { importClause }: ts.ImportDeclaration,
  from: string,
  name: string,
  member: string | undefined,
): SourceDeclaration | undefined {
  const bindings = importClause?.namedBindings;
  if (!bindings) return undefined;
  if (ts.isNamespaceImport(bindings)) {
    return bindings.name.text === name && member ? resolveDeclaration(from, member) : undefined;
  }
  const found = bindings.elements.find((element) => element.name.text === name);
  return found && resolveDeclaration(from, (found.propertyName ?? found.name).text);
}

/** The file that an import or `export * from` names. */
function moduleOf(statement: ts.Statement, file: string): string | undefined {
  if (!ts.isImportDeclaration(statement) && !ts.isExportDeclaration(statement)) return undefined;
  const { moduleSpecifier } = statement;
  return moduleSpecifier && ts.isStringLiteral(moduleSpecifier) && moduleSpecifier.text[0] === '.'
    ? posix.join(posix.dirname(file), moduleSpecifier.text)
    : undefined;
}

/** True for a statement that declares a variable, function, class or type of that name. */
function declares(statement: ts.Statement, name: string): boolean {
  if (ts.isVariableStatement(statement)) {
    return statement.declarationList.declarations.some((each) => each.name.getText() === name);
  }
  return (
    (ts.isFunctionDeclaration(statement) ||
      ts.isInterfaceDeclaration(statement) ||
      ts.isTypeAliasDeclaration(statement) ||
      ts.isClassDeclaration(statement)) &&
    statement.name?.text === name
  );
}
