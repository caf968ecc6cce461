// Joins the files of a chapter's solution into one text, and reads and prints imports.

import ts from 'typescript';
import type { SourceText } from './typescript-ast.ts';
import { listDeclaredNames, parseTypeScript } from './typescript-ast.ts';

export type { SourceText };

/** The contents of source files, keyed by their paths in the project. */
export type TextsByPath = Readonly<Record<string, string>>;

/** What a browser needs to check and run an exercise. */
export interface ExerciseTexts {
  /** The exercise, and every file that it imports. */
  readonly files: TextsByPath;
  /** Our solution, at the exercise's path. The editor's completions look up names in it. */
  readonly solution: SourceText;
}

/** One name that a file imports. */
interface Import {
  readonly keyword: 'import' | 'import type';
  /** The specifier: `refine`, `* as chapter3`, or `default as helper` for a default import. */
  readonly specifier: string;
  /** The name that the importing file uses: `chapter3` for `* as chapter3`. */
  readonly localName: string;
  readonly from: string;
  readonly declaration: ts.Node;
}

/**
 * Matches the left side of `const { rule, refine } = rulesFor<…>`, the statement by which a file
 * gets the functions that define rules.
 */
const rulesForPattern = /^const \{.*\}(?= = rulesFor<)/;

const callsRulesFor = (statement: ts.Statement) => rulesForPattern.test(statement.getText());

/** Joins the files of a solution into one readable source text. */
export function mergeSources(files: readonly SourceText[]): string {
  const statements = files.flatMap((file) => [...parseTypeScript(file).statements]);
  const imports = statements.flatMap(listImports);
  const isInternal = ({ from }: Import) =>
    files.some(({ file }) => from === `./${file.split('/').at(-1)}`);
  const externalImports = imports.filter(
    (each) => !isInternal(each) && !isRedundantTypeImport(each, imports),
  );

  // Each file has its own call of `rulesFor`, but the merged text may declare `rule` and `refine`
  // only once, so the first call replaces all of them.
  const rulesForCalls = statements.filter(callsRulesFor);
  const leftSide = `const { ${[...new Set(rulesForCalls.flatMap(listDeclaredNames))].join(', ')} }`;
  const body = statements
    .filter((each) => listDeclaredNames(each).length > 0 && !rulesForCalls.includes(each, 1))
    .map((each) => each.getFullText().trim().replace(rulesForPattern, leftSide))
    .join('\n\n');

  return `${printImports(externalImports)}\n\n${removeNamespaces(body, imports.filter(isInternal))}\n`;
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

/** Lists the names that a statement imports. */
export function listImports(statement: ts.Statement): Import[] {
  if (!ts.isImportDeclaration(statement) || !statement.importClause) return [];

  const { importClause } = statement;
  const { isTypeOnly, namedBindings } = importClause;
  const keyword = isTypeOnly ? 'import type' : 'import';
  const from = statement.moduleSpecifier.getText().slice(1, -1);
  const named = namedBindings && ts.isNamedImports(namedBindings);
  const bindings = named ? namedBindings.elements : [namedBindings ?? []].flat();

  return [importClause, ...bindings].flatMap((declaration): Import[] => {
    const localName = declaration.name?.text;
    if (localName === undefined) return [];

    // Written as `default as helper`, a default import can share a statement with named imports.
    // Any other is put together from its tokens, which leaves out a comment between them.
    const tokens = declaration.getChildren().map((token) => token.getText());
    const specifier = declaration === importClause ? `default as ${localName}` : tokens.join(' ');
    return [{ keyword, specifier, localName, from, declaration }];
  });
}
