// Copies code from the chapters into one file, and collects the helpers and imports that the copies need.

import { relative, resolve } from 'node:path';
import ts from 'typescript';
import { parsedFile } from '../../apps/website/markdown/source-files.ts';
import { root } from '../../lib/root.ts';

/** A type checker that knows the very nodes that `parsedFile` returns. */
export function checkerFor(files: readonly string[]): ts.TypeChecker {
  const options = {
    strict: true,
    exactOptionalPropertyTypes: true,
    module: ts.ModuleKind.NodeNext,
    types: [],
    lib: ['lib.es2023.d.ts'],
  };
  const host = ts.createCompilerHost(options);
  const getSourceFile: typeof host.getSourceFile = (name, how) =>
    name.endsWith('.d.ts') ? host.getSourceFile(name, how) : parsedFile(fromRoot(name));
  const paths = files.map((file) => `${root}/${file}`);
  return ts
    .createProgram(paths, options, { ...host, getSourceFile, getCurrentDirectory: () => root })
    .getTypeChecker();
}

/** The first node of a kind in a piece of code. Throws if there is none. */
export function first<T extends ts.Node>(within: ts.Node, is: (node: ts.Node) => node is T): T {
  const search = (node: ts.Node): T | undefined =>
    is(node) ? node : ts.forEachChild(node, search);
  const found = search(within);
  if (!found)
    throw new Error(`${fileOf(within)}: nothing in ${within.getText()} passes ${is.name}`);
  return found;
}

const fromRoot = (path: string) => relative(root, resolve(root, path)).replaceAll('\\', '/');
const fileOf = (node: ts.Node) => fromRoot(node.getSourceFile().fileName);
const placeOf = (node: ts.Node) => fileOf(node).replace(/^lib\//, '0');

/** Sorts declarations as the book introduces them, after those of lib/. */
export const inBookOrder = (one: ts.Node, other: ts.Node): number =>
  placeOf(one).localeCompare(placeOf(other), 'en') || one.pos - other.pos;

/** The comments in front of a node. */
export const commentOn = (node: ts.Node): string =>
  node.getFullText().slice(0, node.getLeadingTriviaWidth()).split('\n\n').at(-1)?.trimStart() ?? '';

export const isType = (node: ts.Node): boolean =>
  ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node);

/** What to write in place of a parameter, by its declaration. */
type Names = ReadonlyMap<ts.Node, string>;

export class Copier {
  /** The names to import, by file. */
  readonly imports = new Map<string, Set<string>>();
  /** A copy of each function, constant, and type that the copied code uses. */
  readonly helpers = new Map<ts.Node, string>();
  readonly checker: ts.TypeChecker;

  constructor(checker: ts.TypeChecker) {
    this.checker = checker;
  }

  addImport(name: string, file = 'lib/node/contract.ts'): void {
    this.imports.set(file, (this.imports.get(file) ?? new Set<string>()).add(name));
  }

  declarationOf(node: ts.Node): ts.Declaration | undefined {
    const symbol = ts.isShorthandPropertyAssignment(node.parent)
      ? this.checker.getShorthandAssignmentValueSymbol(node.parent)
      : this.checker.getSymbolAtLocation(node);
    const isImported = symbol && symbol.flags & ts.SymbolFlags.Alias;
    return (isImported ? this.checker.getAliasedSymbol(symbol) : symbol)?.declarations?.[0];
  }

  withComment(node: ts.Node): string {
    return commentOn(node) + this.copy(node);
  }

  copy(node: ts.Node, names: Names = new Map()): string {
    const plain = ts.isTypeReferenceNode(node) && this.plainType(node);
    if (plain) return plain;
    if (ts.isIdentifier(node)) return this.nameFor(node, names);
    if (ts.isPropertyAccessExpression(node)) {
      // `chapter3.majority` becomes `majority`.
      const owner = this.declarationOf(node.expression);
      if (owner && ts.isSourceFile(owner)) return this.copy(node.name);
    }
    const { text } = node.getSourceFile();
    let copied = '';
    let done = node.getStart();
    ts.forEachChild(node, (child) => {
      copied += text.slice(done, child.getStart()) + this.copy(child, names);
      done = child.end;
    });
    return copied + text.slice(done, node.end);
  }

  /** Each chapter has its own types for the state, the messages, and the actions. The file has only one of each. */
  private plainType({ typeName, typeArguments }: ts.TypeReferenceNode): string | undefined {
    const name = typeName.getText();
    if (name.endsWith('State')) return 'State';
    if (/^(ActionsOf|(Local)?Actions)$/.test(name)) return 'Actions';
    if (name === 'MessageOf') return typeArguments?.[1]?.getText().replaceAll("'", '');
    const alias = this.declarationOf(typeName);
    if (!alias || !ts.isTypeAliasDeclaration(alias)) return undefined;
    const isShorthand = /^(MessageOf|ActionsOf|Readonly<\w+State>)/.test(alias.type.getText());
    return isShorthand ? this.copy(alias.type) : undefined;
  }

  private nameFor(node: ts.Identifier, names: Names): string {
    const found = this.declarationOf(node);
    if (!found || found.getSourceFile().isDeclarationFile) return node.text;
    const other = names.get(found);
    if (other)
      return ts.isShorthandPropertyAssignment(node.parent) ? `${node.text}: ${other}` : other;
    const statement = ts.isVariableDeclaration(found) ? found.parent.parent : found;
    if (!ts.isSourceFile(statement.parent) || this.helpers.has(statement)) return node.text;
    if (fileOf(found).startsWith('lib/node/') && statement.getText().startsWith('export')) {
      this.addImport(isType(found) ? `type ${node.text}` : node.text, fileOf(found));
    } else {
      // A declaration contains its own name, so it must be known before it is copied.
      this.helpers.set(statement, '');
      this.helpers.set(statement, this.withComment(statement).replace(/^export /m, ''));
    }
    return node.text;
  }
}
