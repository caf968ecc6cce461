// Lists the editor's completions. TypeScript would offer every global, and the fields and actions
// of all chapters. A student should see only what their chapter has, so such names are offered only
// if they are "known": if our reference code uses them up to this chapter.

import ts from 'typescript';

export interface Completion {
  readonly label: string;
  /** The parameters of a function, or the type of anything else. */
  readonly detail: string;
  /** The doc comment. */
  readonly says: string;
}

/** Collects the known names from the texts of our reference code. */
export function collectIdentifiers(texts: readonly string[]): ReadonlySet<string> {
  // Any chapter can send and print, even if our own rules do not.
  const names = new Set(['send', 'reply', 'console']);
  const visit = (node: ts.Node): void => {
    if (ts.isIdentifier(node)) names.add(node.text);
    ts.forEachChild(node, visit);
  };
  for (const text of texts) visit(ts.createSourceFile('', text, ts.ScriptTarget.Latest));
  return names;
}

export function listCompletionsAt(
  service: ts.LanguageService,
  file: string,
  offset: number,
  knownNames: ReadonlySet<string>,
): Completion[] {
  const info = service.getCompletionsAtPosition(file, offset, { includeSymbol: true });
  const checker = service.getProgram()?.getTypeChecker();
  if (!info || !checker) return [];

  const completions: Completion[] = [];
  for (const { name, kind, symbol } of info.entries) {
    // TypeScript gives this kind to a mere guess.
    if (kind === ts.ScriptElementKind.warning) continue;

    if (!symbol) {
      // A keyword, for example, has no symbol.
      completions.push({ label: name, detail: '', says: '' });
      continue;
    }
    if (isPlaceholderField(symbol)) continue;
    if (isSharedByAllChapters(symbol, info) && !knownNames.has(name)) continue;

    completions.push({
      label: name,
      detail: formatDetail(checker.getTypeOfSymbol(symbol), checker, info),
      says: ts.displayPartsToString(symbol.getDocumentationComment(checker)),
    });
  }
  return completions;
}

/** `NodeState` has optional fields for all chapters. A chapter that has one declares it again. */
const isPlaceholderField = (symbol: ts.Symbol): boolean =>
  isOptional(symbol) && findInterfaceName(symbol) === 'NodeState';

/** Whether a name is visible in every chapter, even in those that have no use for it. */
function isSharedByAllChapters(symbol: ts.Symbol, info: ts.CompletionInfo): boolean {
  const source = symbol.declarations?.[0]?.getSourceFile();
  const isBuiltIn = !source || source.isDeclarationFile;
  if (isBuiltIn && !info.isMemberCompletion) return true;

  if (source?.fileName === '/lib/node/contract.ts') return isOptional(symbol);
  if (source?.fileName === '/lib/rules/rule.ts') {
    const isAction = findInterfaceName(symbol)?.endsWith('Actions') ?? false;
    return isAction || isOptional(symbol);
  }
  return false;
}

const isOptional = (symbol: ts.Symbol): boolean => (symbol.flags & ts.SymbolFlags.Optional) !== 0;

/** Returns the name of the interface of which the symbol is a member, if there is one. */
function findInterfaceName(symbol: ts.Symbol): string | undefined {
  const owner = symbol.declarations?.[0]?.parent;
  return owner && ts.isInterfaceDeclaration(owner) ? owner.name.text : undefined;
}

/** For example, `(to, message)` for a function, `: number` for a field, and '' for a variable. */
function formatDetail(type: ts.Type, checker: ts.TypeChecker, info: ts.CompletionInfo): string {
  const parameters = type.getCallSignatures()[0]?.parameters.map(({ name }) => name);
  if (parameters) return `(${parameters.join(', ')})`;
  if (!info.isMemberCompletion) return '';
  return `: ${checker.typeToString(type)}`.replaceAll('"', "'");
}
