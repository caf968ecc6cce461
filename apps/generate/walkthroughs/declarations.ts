// Generated pages quote the source code of chapters/. This file finds the statement that
// declares a name there, and follows relative imports and re-exports to do so. It goes by syntax
// alone, without a type checker. All paths are relative to the root of the project.

import { posix } from 'node:path';
import ts from 'typescript';
import { readPackageFile } from '../../../lib/files/root.ts';

/** A statement that declares something, and the file that contains it. */
export interface SourceDeclaration {
  readonly file: string;
  readonly statement: ts.Statement;
}

const sourceFileCache = new Map<string, ts.SourceFile>();
const declarationCache = new Map<string, SourceDeclaration | undefined>();

export function parseProjectFile(file: string): ts.SourceFile {
  const cached = sourceFileCache.get(file);
  if (cached) return cached;

  const setParentNodes = true;
  const text = readPackageFile(file);
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, setParentNodes);
  sourceFileCache.set(file, source);
  return source;
}

/**
 * Resolves a name as `file` uses it: `majority`, or `chapter3.majority` after
 * `import * as chapter3`. Returns undefined for a name that lib/ or a package declares.
 */
export function resolveDeclaration(file: string, name: string): SourceDeclaration | undefined {
  const key = `${file} ${name}`;
  if (!declarationCache.has(key)) declarationCache.set(key, findDeclaration(file, name));
  return declarationCache.get(key);
}

function findDeclaration(file: string, name: string): SourceDeclaration | undefined {
  if (file.startsWith('lib/')) return undefined;

  const [identifier = '', member] = name.split('.');
  for (const statement of parseProjectFile(file).statements) {
    if (member === undefined && declares(statement, identifier)) return { file, statement };

    const moduleFile = findReferencedFile(statement, file);
    if (moduleFile === undefined) continue;

    // A statement that refers to a file is either an import or a re-export.
    const declaration = ts.isImportDeclaration(statement)
      ? followImport(statement, moduleFile, identifier, member)
      : resolveDeclaration(moduleFile, name);
    if (declaration) return declaration;
  }
  return undefined;
}

/** Returns undefined if this import does not bind `identifier`. */
function followImport(
  { importClause }: ts.ImportDeclaration,
  moduleFile: string,
  identifier: string,
  member: string | undefined,
): SourceDeclaration | undefined {
  const bindings = importClause?.namedBindings;
  if (!bindings) return undefined;

  if (ts.isNamespaceImport(bindings)) {
    if (bindings.name.text !== identifier || !member) return undefined;
    return resolveDeclaration(moduleFile, member);
  }

  const specifier = bindings.elements.find((element) => element.name.text === identifier);
  if (!specifier) return undefined;

  // In `import { a as b }`, the property name is `a`.
  const exportedName = specifier.propertyName ?? specifier.name;
  return resolveDeclaration(moduleFile, exportedName.text);
}

/** Returns the file that an import or a re-export names, if it does so by a relative path. */
function findReferencedFile(statement: ts.Statement, file: string): string | undefined {
  if (!ts.isImportDeclaration(statement) && !ts.isExportDeclaration(statement)) return undefined;

  const { moduleSpecifier } = statement;
  if (!moduleSpecifier || !ts.isStringLiteral(moduleSpecifier)) return undefined;
  if (!moduleSpecifier.text.startsWith('.')) return undefined;
  return posix.join(posix.dirname(file), moduleSpecifier.text);
}

/** True for a statement that declares a variable, function, class, or type of that name. */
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
