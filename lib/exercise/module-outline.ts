// Finds what a module declares, imports, and exports.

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
  const ofKind = (kind: string) =>
    statements.filter((each) => each.kind === kind && !childOf(each, 'type'));
  const declared = statements.flatMap(declaredBy);
  const imports = new Map(ofKind('ImportDeclaration').flatMap(bindingsIn));
  const values = new Set([...declared.map(({ name }) => name), ...imports.keys()]);
  const exporting = ofKind('ExportDeclaration').filter((each) => !childOf(each, 'default'));
  const exports = new Map([
    ...exporting.flatMap(declaredBy).map(({ name }) => [name, { name, from: undefined }] as const),
    ...exporting
      .flatMap(bindingsIn)
      .filter(([, { name, from }]) => from !== undefined || values.has(name)),
  ]);
  const exportsAllOf = exporting
    .filter((each) => childOf(each, 'Star') && !childOf(each, 'as'))
    .flatMap((each) => pathIn(each) ?? []);
  return { declared, imports, exports, exportsAllOf };
}

function declaredBy(statement: SyntaxTreeNode): TopLevelName[] {
  const isDeclaration = ({ kind }: SyntaxTreeNode) =>
    /^(Variable|Function|Class|Enum)Declaration$/.test(kind);
  const parts = [statement, ...statement.children].find(isDeclaration)?.children ?? [];
  const isTopLevel = statement.kind === 'ExportDeclaration' || isDeclaration(statement);
  return (isTopLevel ? parts : []).flatMap((part, at): TopLevelName[] => {
    if (part.kind.endsWith('Pattern')) {
      return namesInPattern(part).map((name) => ({
        name,
        target: part,
        statement,
        value: undefined,
      }));
    }
    if (!part.kind.endsWith('Definition')) return [];
    const equals = at + (parts[at + 1]?.kind === 'TypeAnnotation' ? 2 : 1);
    const value =
      parts[equals]?.kind === 'Equals' ? unwrapExpression(parts[equals + 1]) : undefined;
    return [{ name: part.text, target: part, statement, value }];
  });
}

function namesInPattern(pattern: SyntaxTreeNode): string[] {
  const parts = [pattern];
  for (const { kind, children } of parts) {
    if (kind.includes('Pattern')) for (const child of children) parts.push(child);
  }
  return parts.filter(({ kind }) => kind === 'VariableDefinition').map(({ text }) => text);
}

const pathIn = (statement: SyntaxTreeNode) => stringValueOf(childOf(statement, 'String'));

/** The names that an import or an export lists, each by what follows its `as`. A name in quotes keeps them. */
function bindingsIn(statement: SyntaxTreeNode): [string, ModuleBinding][] {
  const from = pathIn(statement);
  const group = childOf(statement, 'ImportGroup') ?? childOf(statement, 'ExportGroup');
  const items: string[][] = [[]];
  for (const each of group?.children.slice(1, -1) ?? []) {
    if (each.kind === ',') items.push([]);
    // Lezer takes the `type` in `export { type A }` for a name, and `A` for an error.
    else if (each.text !== '') items.at(-1)?.push(each.text);
  }
  const listed = items.flatMap(([name, word, alias]): [string, ModuleBinding][] =>
    name === undefined || (word ?? 'as') !== 'as' ? [] : [[alias ?? name, { name, from }]],
  );
  const others = statement.children.flatMap(({ kind, text }, at): [string, ModuleBinding][] => {
    const name = statement.children[at - 1]?.kind === 'as' ? '*' : 'default';
    return /^Variable(Name|Definition)$/.test(kind) ? [[text, { name, from }]] : [];
  });
  return [...listed, ...others];
}

/** The path of each module that a text imports in any way, also for its types or with `require`. */
export function listImportedPaths(text: string): string[] {
  return flattenTree(parseSyntaxTree(text)).flatMap((each) => {
    if (each.kind === 'CallExpression' && each.children[0]?.text === 'require') {
      return stringValueOf(argumentsOf(each)[0]) ?? [];
    }
    const isLink = /^(ImportDeclaration|DynamicImport|ImportType)$/.test(each.kind);
    return isLink || childOf(each, 'from') ? (pathIn(each) ?? []) : [];
  });
}

/** Guesses whether a source text defines a node, to choose among files without running them. */
export const looksLikeNode = (text: string): boolean =>
  mentionsIdentifier(text, 'nodeFromRules') ||
  (mentionsIdentifier(text, 'init') && mentionsIdentifier(text, 'step'));
