// Completes a name in an exercise: only with what its chapter has, and with a description of each.

import ts from 'typescript';

export interface Completion {
  readonly label: string;
  /** The parameters of a function, or the type of anything else. */
  readonly detail: string;
  readonly says: string;
}

/** Every name in these files. */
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

/** `known` are the names in our own code up to this chapter. */
export function listCompletionsAt(
  service: ts.LanguageService,
  file: string,
  at: number,
  known: ReadonlySet<string>,
): Completion[] {
  const found = service.getCompletionsAtPosition(file, at, { includeSymbol: true });
  const checker = service.getProgram()?.getTypeChecker();
  if (!found || !checker) return [];
  return found.entries.flatMap(({ name, kind, symbol }): Completion[] => {
    if (kind === ts.ScriptElementKind.warning) return [];
    if (!symbol) return [{ label: name, detail: '', says: '' }];
    const declaration = symbol.declarations?.[0];
    const source = declaration?.getSourceFile();
    const isOptional = (symbol.flags & ts.SymbolFlags.Optional) !== 0;
    // These are declared once for all chapters. A chapter that has a field of the state declares it again.
    const isShared =
      source?.fileName === '/lib/rules/rule.ts' ||
      (source?.fileName === '/lib/node/contract.ts' && isOptional);
    const owner = declaration?.parent;
    const isState = owner && ts.isInterfaceDeclaration(owner) && owner.name.text === 'NodeState';
    const isAction =
      owner && ts.isInterfaceDeclaration(owner) && owner.name.text.endsWith('Actions');
    const isGlobal = !found.isMemberCompletion && (source?.isDeclarationFile ?? true);
    if (isOptional && isState) return [];
    if ((isGlobal || (isShared && (isOptional || isAction))) && !known.has(name)) return [];
    const type = checker.getTypeOfSymbol(symbol);
    const parameters = type.getCallSignatures()[0]?.parameters.map((each) => each.name);
    const written = found.isMemberCompletion ? `: ${checker.typeToString(type)}` : '';
    return [
      {
        label: name,
        detail: parameters ? `(${parameters.join(', ')})` : written.replaceAll('"', "'"),
        says: ts.displayPartsToString(symbol.getDocumentationComment(checker)),
      },
    ];
  });
}
