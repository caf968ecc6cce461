// Finds what a student's module declares, imports, and exports, without running it. It reads the
// tree from lezer-tree.ts, in which keywords and punctuation are children, too, next to the names.

import type { SyntaxTreeNode } from './lezer-tree.ts';
import {
  flattenTree,
  argumentsOf,
  unwrapExpression,
  childOf,
  mentionsIdentifier,
  stringValueOf,
  parseSyntaxTree,
} from './lezer-tree.ts';

/** A variable, a function, a class, or an enum at the top level. */
export interface TopLevelName {
  readonly name: string;
  /** The declared identifier, or the destructuring pattern that contains it. */
  readonly target: SyntaxTreeNode;
  /** The whole declaring statement, which may declare other names, too. */
  readonly statement: SyntaxTreeNode;
  /** A variable's initializer. Undefined for a destructured name. */
  readonly value: SyntaxTreeNode | undefined;
}

/** What an import or an export stands for. */
export interface ModuleBinding {
  /** The original name, before any `as`, or `*` for the whole module. */
  readonly name: string;
  /** The path of the module that has this name. Undefined for the module itself. */
  readonly from: string | undefined;
}

/** A module's top-level declarations, imports, and exports, without types. */
export interface ModuleOutline {
  readonly declared: readonly TopLevelName[];
  /** The imports, keyed by local name. */
  readonly imports: ReadonlyMap<string, ModuleBinding>;
  /** The exports, keyed by exported name. */
  readonly exports: ReadonlyMap<string, ModuleBinding>;
  /** The path in each `export * from`. */
  readonly exportsAllOf: readonly string[];
}

const outlines = new WeakMap<SyntaxTreeNode, ModuleOutline>();

export function parseModuleOutline(text: string): ModuleOutline {
  const tree = parseSyntaxTree(text);
  const outline = outlines.get(tree) ?? buildOutline(tree.children);
  outlines.set(tree, outline);
  return outline;
}

function buildOutline(statements: readonly SyntaxTreeNode[]): ModuleOutline {
  // `import type` and `export type` are left out. A keyword's kind is its text, such as 'type'.
  const statementsOfKind = (kind: string) =>
    statements.filter((statement) => statement.kind === kind && !childOf(statement, 'type'));

  const declared = statements.flatMap(listDeclarations);
  const imports = new Map(statementsOfKind('ImportDeclaration').flatMap(listBindings));
  const valueNames = new Set([...declared.map(({ name }) => name), ...imports.keys()]);

  const exportStatements = statementsOfKind('ExportDeclaration').filter(
    (statement) => !childOf(statement, 'default'),
  );
  const exports = new Map<string, ModuleBinding>();
  for (const { name } of exportStatements.flatMap(listDeclarations)) {
    exports.set(name, { name, from: undefined });
  }
  for (const [alias, binding] of exportStatements.flatMap(listBindings)) {
    // `export { Entry }` may export a type, so a local name counts only if it is a known value. A
    // name from another module can't be checked, and always counts.
    const isReexport = binding.from !== undefined;
    if (isReexport || valueNames.has(binding.name)) exports.set(alias, binding);
  }

  const exportsAllOf = exportStatements
    .filter((statement) => childOf(statement, 'Star') && !childOf(statement, 'as'))
    .map(importPathOf)
    .filter((path) => path !== undefined);
  return { declared, imports, exports, exportsAllOf };
}

const isDeclaration = ({ kind }: SyntaxTreeNode) =>
  /^(Variable|Function|Class|Enum)Declaration$/.test(kind);

function listDeclarations(statement: SyntaxTreeNode): TopLevelName[] {
  const candidates = statement.kind === 'ExportDeclaration' ? statement.children : [statement];
  const parts = candidates.find(isDeclaration)?.children ?? [];

  // The parts are a flat list. For `const a: T = 1, b = 2`, they are `const`, `a`, `: T`, `=`, `1`,
  // and so on.
  const declared: TopLevelName[] = [];
  for (const [position, target] of parts.entries()) {
    // A `Pattern` destructures, as in `{ a, b }`. A `Definition` is a single declared name.
    if (target.kind.endsWith('Pattern')) {
      for (const name of listNamesInPattern(target)) {
        declared.push({ name, target, statement, value: undefined });
      }
    } else if (target.kind.endsWith('Definition')) {
      const hasType = parts[position + 1]?.kind === 'TypeAnnotation';
      const equalsAt = position + (hasType ? 2 : 1);
      const initializer = parts[equalsAt]?.kind === 'Equals' ? parts[equalsAt + 1] : undefined;
      declared.push({ name: target.text, target, statement, value: unwrapExpression(initializer) });
    }
  }
  return declared;
}

/** Lists the variables that a destructuring pattern declares, at any depth. */
function listNamesInPattern(pattern: SyntaxTreeNode): string[] {
  // This is a queue: the loop also visits the parts that it adds.
  const parts = [pattern];
  for (const { kind, children } of parts) {
    if (!kind.includes('Pattern')) continue;
    for (const child of children) parts.push(child);
  }
  return parts.filter(({ kind }) => kind === 'VariableDefinition').map(({ text }) => text);
}

const importPathOf = (statement: SyntaxTreeNode) => stringValueOf(childOf(statement, 'String'));

/**
 * Lists the bindings of an import or export, each under the name that follows its `as`, if it has
 * one. A name in quotes keeps its quotes.
 */
function listBindings(statement: SyntaxTreeNode): [alias: string, ModuleBinding][] {
  const from = importPathOf(statement);
  const bindings: [string, ModuleBinding][] = [];

  // An item is `name` or `name as alias`. Anything else, such as `type Entry`, is skipped.
  for (const [name, keyword, alias] of splitItemsInBraces(statement)) {
    if (name === undefined) continue;
    if (keyword === undefined || keyword === 'as') bindings.push([alias ?? name, { name, from }]);
  }

  // A name outside the braces is either `* as name` or a default import.
  for (const [position, { kind, text }] of statement.children.entries()) {
    if (kind !== 'VariableName' && kind !== 'VariableDefinition') continue;
    const isNamespace = statement.children[position - 1]?.kind === 'as';
    bindings.push([text, { name: isNamespace ? '*' : 'default', from }]);
  }
  return bindings;
}

/**
 * Splits `{ a as b, c }` into `[['a', 'as', 'b'], ['c']]`. It goes by the text of the tokens,
 * because Lezer takes the `type` in `export { type A }` for a name, and `A` for an error.
 */
function splitItemsInBraces(statement: SyntaxTreeNode): string[][] {
  const group = childOf(statement, 'ImportGroup') ?? childOf(statement, 'ExportGroup');
  const items: string[][] = [[]];
  for (const token of group?.children.slice(1, -1) ?? []) {
    if (token.kind === ',') items.push([]);
    else if (token.text !== '') items.at(-1)?.push(token.text);
  }
  return items;
}

/** Lists the path of each module that a text imports, even for types only, or with `require`. */
export function listImportedPaths(text: string): string[] {
  return flattenTree(parseSyntaxTree(text))
    .map(findImportedPath)
    .filter((path) => path !== undefined);
}

function findImportedPath(syntax: SyntaxTreeNode): string | undefined {
  if (syntax.kind === 'CallExpression' && syntax.children[0]?.text === 'require') {
    return stringValueOf(argumentsOf(syntax)[0]);
  }

  const isImport = /^(ImportDeclaration|DynamicImport|ImportType)$/.test(syntax.kind);
  const hasFromClause = childOf(syntax, 'from') !== undefined;
  return isImport || hasFromClause ? importPathOf(syntax) : undefined;
}

/** Guesses whether a source text defines a node, to choose among files without running them. */
export function looksLikeNode(text: string): boolean {
  if (hasOnlyTests(text)) return false;
  if (mentionsIdentifier(text, 'nodeFromRules')) return true;
  return mentionsIdentifier(text, 'init') && mentionsIdentifier(text, 'step');
}

/**
 * Whether a source text tests a node through `underTest`, and can't be a node itself, because it
 * has neither an `export` nor CommonJS's `exports`.
 */
export const hasOnlyTests = (text: string): boolean =>
  mentionsIdentifier(text, 'underTest') &&
  !['export', 'exports'].some((word) => mentionsIdentifier(text, word));
