// Finds the declaration behind a name in the source files of chapters and myths, also through their imports.

import { posix } from 'node:path';
import ts from 'typescript';

/** A statement that declares something, and the file that contains it. */
export interface Declaration {
  readonly file: string;
  readonly statement: ts.Statement;
}

export class SourceFiles {
  private readonly parsed = new Map<string, ts.SourceFile>();
  private readonly found = new Map<string, Declaration | undefined>();
  private readonly read: (file: string) => string;

  /** `read` returns the text of a file, by its path from the root of the project. */
  constructor(read: (file: string) => string) {
    this.read = read;
  }

  parse(file: string): ts.SourceFile {
    const known = this.parsed.get(file);
    if (known) return known;
    const source = ts.createSourceFile(file, this.read(file), ts.ScriptTarget.Latest, true);
    this.parsed.set(file, source);
    return source;
  }

  /**
   * The declaration of a name as a file uses it: `majority`, or `chapter3.majority` after
   * `import * as chapter3`. Undefined for what lib/ and packages declare.
   */
  find(file: string, name: string): Declaration | undefined {
    const key = `${file} ${name}`;
    if (!this.found.has(key)) this.found.set(key, this.search(file, name));
    return this.found.get(key);
  }

  private search(file: string, name: string): Declaration | undefined {
    if (file.startsWith('lib/')) return undefined;
    const [first = '', second] = name.split('.');
    for (const statement of this.parse(file).statements) {
      if (second === undefined && declares(statement, first)) return { file, statement };
      const from = this.moduleOf(statement, file);
      if (from === undefined) continue;
      const found = ts.isExportDeclaration(statement)
        ? this.find(from, name)
        : ts.isImportDeclaration(statement) && this.imported(statement, from, first, second);
      if (found) return found;
    }
    return undefined;
  }

  private imported(
    { importClause }: ts.ImportDeclaration,
    from: string,
    name: string,
    member: string | undefined,
  ): Declaration | undefined {
    const bindings = importClause?.namedBindings;
    if (!bindings) return undefined;
    if (ts.isNamespaceImport(bindings)) {
      return bindings.name.text === name && member ? this.find(from, member) : undefined;
    }
    const found = bindings.elements.find((element) => element.name.text === name);
    return found && this.find(from, (found.propertyName ?? found.name).text);
  }

  /** The file that an import or `export * from` names. */
  private moduleOf(statement: ts.Statement, file: string): string | undefined {
    if (!ts.isImportDeclaration(statement) && !ts.isExportDeclaration(statement)) return undefined;
    const { moduleSpecifier } = statement;
    return moduleSpecifier && ts.isStringLiteral(moduleSpecifier) && moduleSpecifier.text[0] === '.'
      ? posix.join(posix.dirname(file), moduleSpecifier.text)
      : undefined;
  }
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
