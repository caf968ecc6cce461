// Rearranges the TypeScript source of a chapter's rules, one top-level statement at a time.
//
// apps/generate/exercises uses it to generate the exercises from our solutions. The website's
// editor imports it, so it must also work in a browser.

import ts from 'typescript';
import type { SourceText } from './typescript-ast.ts';
import {
  isExported,
  listDeclaredNames,
  collectUsedNames,
  parseTypeScript,
} from './typescript-ast.ts';

export type { SourceText };

/** The contents of source files, keyed by their paths in the project. */
export type TextsByPath = Readonly<Record<string, string>>;

/** What a browser needs to check and run an exercise. */
export interface ExerciseTexts {
  /** The exercise, and every file that it imports. */
  readonly files: TextsByPath;
  /** Our solution, which supplies the rules that the student has not written yet. */
  readonly filling: SourceText;
}

/** One name that a file imports. */
interface Import {
  readonly keyword: 'import' | 'import type';
  /** The specifier: `refine`, `* as chapter3`, or `default as helper` for a default import. */
  readonly specifier: string;
  /** The name that the importing file uses: `chapter3` for `* as chapter3`. */
  readonly localName: string;
  readonly from: string;
}

/**
 * Matches the left side of `const { rule, refine } = rulesFor<…>`, the statement by which a file
 * gets the functions that define rules.
 */
export const rulesForPattern = /^const \{.*\}(?= = rulesFor<)/;

const callsRulesFor = (statement: ts.Statement) => rulesForPattern.test(statement.getText());

/**
 * Bundles several files into one readable source text. It keeps the exported declarations except
 * those in `leftOut`, and everything that they use. It also keeps the declarations and imports of
 * the names in `kept`, even if nothing uses them yet.
 */
export function mergeSources(
  files: readonly SourceText[],
  leftOut: ReadonlySet<string> = new Set(),
  kept: ReadonlySet<string> = new Set(),
): { readonly text: string } {
  const statements = files.flatMap((file) => [...parseTypeScript(file).statements]);
  const { needed, usedNames } = findNeededStatements(statements, leftOut, kept);

  const imports = statements.flatMap(listImports);
  const isInternal = ({ from }: Import) =>
    files.some(({ file }) => from === `./${file.split('/').at(-1)}`);
  const externalImports = imports
    .filter((each) => !isInternal(each) && usedNames.has(each.localName))
    .filter((each) => !isRedundantTypeImport(each, imports));

  const body = removeNamespaces(printStatements(needed, usedNames), imports.filter(isInternal));
  return { text: `${printImports(externalImports)}\n\n${body}\n` };
}

/** Finds the wanted declarations and all that they depend on, in their original order. */
function findNeededStatements(
  statements: readonly ts.Statement[],
  leftOut: ReadonlySet<string>,
  kept: ReadonlySet<string>,
) {
  // If several files declare the same name, the first one wins.
  const declarationByName = new Map<string, ts.Statement>();
  for (const statement of statements) {
    for (const name of listDeclaredNames(statement)) {
      if (!declarationByName.has(name)) declarationByName.set(name, statement);
    }
  }

  const isWanted = (statement: ts.Statement) =>
    listDeclaredNames(statement).some(
      (name) => kept.has(name) || (isExported(statement) && !leftOut.has(name)),
    );
  const reached = new Set(statements.filter(isWanted));
  const usedNames = new Set(kept);

  // A loop over a Set also visits what is added on the way, so this finds indirect uses too.
  for (const statement of reached) {
    for (const name of collectUsedNames(statement)) {
      usedNames.add(name);
      const declaration = declarationByName.get(name);
      if (declaration) reached.add(declaration);
    }
  }

  return { needed: statements.filter((statement) => reached.has(statement)), usedNames };
}

/**
 * Prints statements with their comments. Each source file has its own call of `rulesFor`, but the
 * merged text may declare `rule` and `refine` only once, so the first call replaces all of them.
 */
function printStatements(statements: readonly ts.Statement[], usedNames: ReadonlySet<string>) {
  const rulesForCalls = statements.filter(callsRulesFor);
  const repeatedCalls = rulesForCalls.slice(1);
  const declaredNames = [...new Set(rulesForCalls.flatMap(listDeclaredNames))];
  const leftSide = `const { ${declaredNames.filter((name) => usedNames.has(name)).join(', ')} }`;

  return statements
    .filter((statement) => !repeatedCalls.includes(statement))
    .map((statement) => statement.getFullText().trim().replace(rulesForPattern, leftSide))
    .join('\n\n');
}

/**
 * Turns `transfer.abortTransfer` into `abortTransfer`, if `transfer` is an internal import: one of
 * a file that has been merged into the same text.
 */
function removeNamespaces(text: string, internalImports: readonly Import[]): string {
  if (internalImports.length === 0) return text;

  const namespaces = internalImports.map(({ localName }) => localName).join('|');
  return text.replace(new RegExp(`(?<![\\w.])(${namespaces})\\.(?=\\w)`, 'g'), '');
}

/** True for `import type { Log }` if there is also an `import { Log }` from the same module. */
function isRedundantTypeImport({ keyword, specifier, from }: Import, all: readonly Import[]) {
  if (keyword !== 'import type') return false;

  return all.some(
    (other) => other.keyword === 'import' && other.specifier === specifier && other.from === from,
  );
}

/** Prints import statements, sorted by module. Names share a statement where the syntax allows. */
export function printImports(imports: readonly Import[]): string {
  // Each namespace import needs a statement of its own, even if two are of the same module.
  const statementKey = ({ keyword, specifier, from }: Import) =>
    `${from} ${keyword} ${specifier.startsWith('*') ? specifier : ''}`;
  const importByKey = new Map(imports.map((each) => [statementKey(each), each]));

  return [...importByKey]
    .sort(([oneKey], [otherKey]) => (oneKey < otherKey ? -1 : 1))
    .map(([key, { keyword, from }]) => {
      const group = imports.filter((each) => statementKey(each) === key);
      const specifiers = [...new Set(group.map(({ specifier }) => specifier))].sort().join(', ');
      const clause = specifiers.startsWith('*') ? specifiers : `{ ${specifiers} }`;
      return `${keyword} ${clause} from '${from}';`;
    })
    .join('\n');
}

/**
 * Sorts the declarations of the names in `order` among themselves, and leaves all other statements
 * in place. With the order `[b, a]`, the declarations `a, x, b` become `b, x, a`.
 */
export function reorderDeclarations(source: SourceText, order: readonly string[]): string {
  const statements = [...parseTypeScript(source).statements];
  const declarationsOf = (name: string) =>
    statements.filter((statement) => listDeclaredNames(statement).includes(name));
  const toMove = new Set(order.flatMap(declarationsOf));

  // `toMove` is in the wanted order. Each position of such a statement gets the next one in line.
  const queue = [...toMove];
  const reordered = statements.map((statement) => {
    if (!toMove.has(statement)) return statement;
    return queue.shift() ?? statement;
  });
  return fullTextOf(reordered);
}

function fullTextOf(statements: readonly ts.Statement[]): string {
  return statements.map((statement) => statement.getFullText()).join('');
}

/** Lists the names that a statement imports. */
export function listImports(statement: ts.Statement): Import[] {
  if (!ts.isImportDeclaration(statement) || !statement.importClause) return [];

  const { isTypeOnly, name: defaultName, namedBindings } = statement.importClause;
  const keyword = isTypeOnly ? 'import type' : 'import';
  const from = statement.moduleSpecifier.getText().slice(1, -1);
  const imports: Import[] = [];

  // Written as `default as helper`, a default import can share a statement with named imports.
  if (defaultName) {
    const localName = defaultName.text;
    imports.push({ keyword, specifier: `default as ${localName}`, localName, from });
  }

  if (namedBindings) {
    const bindings = ts.isNamedImports(namedBindings) ? namedBindings.elements : [namedBindings];
    for (const binding of bindings) {
      imports.push({ keyword, specifier: binding.getText(), localName: binding.name.text, from });
    }
  }
  return imports;
}
