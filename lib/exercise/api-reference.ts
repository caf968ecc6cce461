// What a student needs for an exercise: the fields, actions, and functions that our solution uses, each with its signature and the
// first sentence of its doc comment. All of that comes from the source, through the compiler.

import ts from 'typescript';
import { findEventParameter } from './typescript-ast.ts';

export interface ApiEntry {
  /** The name as a rule would write it, with its type: `me.log.termAt(index: number): number | undefined`. */
  readonly signature: string;
  readonly says: string;
  /** The file that declares the field or function. */
  readonly file: string;
}

/**
 * What a rule and its helpers use, without the parts that come finished. The rule is the last declaration.
 * `isGiven` says whether a student can call a function of that name, rather than having to come up with it.
 */
export function buildApiReference(
  checker: ts.TypeChecker,
  declarations: readonly ts.Statement[],
  isGiven: (name: string) => boolean,
  isFinished: (part: ts.Node) => boolean,
): ApiEntry[] {
  const found: ApiEntry[] = [];
  const event = declarations.map(findEventParameter).at(-1);
  const add = (name: string, symbol: ts.Symbol | undefined, call?: ts.Node) => {
    if (!symbol) return;
    const target = symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
    const message = call && messageIn(call);
    const signature = name + formatType(checker, target, message);
    const comment = ts.displayPartsToString(target.getDocumentationComment(checker));
    const [says = ''] = comment.replace(/\s+/g, ' ').split(/(?<=\.) (?=[A-Z`])/);
    found.push({ signature, says, file: target.declarations?.[0]?.getSourceFile().fileName ?? '' });
  };
  const declarationOf = (node: ts.Node) => checker.getSymbolAtLocation(node)?.declarations?.[0];
  /** The prefix for an object's fields, such as `me.` or `me.log.`. Undefined for an object that rules aren't given. */
  const ownerOf = (node: ts.Node): string | undefined => {
    if (checker.getTypeAtLocation(node).getSymbol()?.name === 'Log') return 'me.log.';
    const declaration = ts.isIdentifier(node) ? declarationOf(node) : node;
    if (declaration && ts.isNamespaceImport(declaration)) return `${declaration.name.text}.`;
    return declaration && ts.isParameter(declaration) ? prefixOf(declaration, event) : undefined;
  };
  const visit = (node: ts.Node, isInBody: boolean): void => {
    if (isFinished(node) || ts.isTypeNode(node)) return;
    if (isInBody && ts.isPropertyAccessExpression(node)) {
      const owner = ownerOf(node.expression);
      const isOnlyOwner = ts.isPropertyAccessExpression(node.parent) && ownerOf(node) === 'me.log.';
      if (owner && !isOnlyOwner) {
        add(owner + node.name.text, checker.getSymbolAtLocation(node), node.parent);
      }
    } else if (ts.isBindingElement(node) && ts.isObjectBindingPattern(node.parent)) {
      const { parent } = node.parent;
      const whole = ts.isVariableDeclaration(parent) ? parent.initializer : parent;
      const owner = whole && ownerOf(whole);
      const name = node.name.getText();
      if (owner !== undefined) {
        add(owner + name, checker.getTypeAtLocation(node.parent).getProperty(name));
      }
    } else if (isInBody && ts.isIdentifier(node) && isGiven(node.text)) {
      const declaration = declarationOf(node);
      const isOutside =
        declaration &&
        !declaration.getSourceFile().isDeclarationFile &&
        !ts.findAncestor(declaration.parent, ts.isFunctionLike);
      const isField = 'name' in node.parent && node.parent.name === node;
      if (isOutside && !isField && !ts.isNamespaceImport(declaration)) {
        add(node.text, checker.getSymbolAtLocation(node));
      }
    }
    ts.forEachChild(node, (child) => visit(child, isInBody || ts.isFunctionLike(node)));
  };
  for (const each of declarations) visit(each, false);
  return found;
}

/** Removes duplicate entries and sorts them, functions first and then by name, so that the order gives nothing away. */
export function mergeApiEntries(entries: readonly ApiEntry[]): ApiEntry[] {
  const keyOf = ({ signature }: ApiEntry) => `${/^[\w.]+\(/.test(signature) ? 0 : 1}${signature}`;
  const byKey = new Map(entries.map((entry) => [keyOf(entry), entry]));
  return [...byKey].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, entry]) => entry);
}

/** The prefix for a parameter's fields, such as `me.`. Undefined for a parameter of a nested callback. */
function prefixOf(
  parameter: ts.ParameterDeclaration,
  event: string | undefined,
): string | undefined {
  if (ts.findAncestor(parameter.parent.parent, ts.isFunctionLike)) return undefined;
  if (ts.isIdentifier(parameter.name)) return `${parameter.name.text}.`;
  if (parameter.parent.parameters[0] === parameter) return 'me.';
  return `${event ?? 'message'}.`;
}

/** The message that a call writes out, without its values: `{ type: 'RequestVote', term }`. */
function messageIn(call: ts.Node): string | undefined {
  const body = ts.isCallExpression(call) ? call.arguments.at(-1) : undefined;
  if (!body || !ts.isObjectLiteralExpression(body)) return undefined;
  const [type, ...others] = body.properties;
  if (type?.name?.getText() !== 'type') return undefined;
  return `{ ${[type.getText(), ...others.map(({ name }) => name?.getText())].join(', ')} }`;
}

/** What follows the name: the parameters and the result of a function, or the type of anything else. */
function formatType(checker: ts.TypeChecker, symbol: ts.Symbol, message?: string): string {
  const type = checker.getTypeOfSymbol(symbol);
  const [signature] = type.getCallSignatures();
  if (!signature) return `: ${spell(checker, type, symbol.declarations?.[0])}`;
  const parameters = signature.parameters.map((each) => {
    const declaration = each.valueDeclaration;
    if (!declaration || !ts.isParameter(declaration)) return each.name;
    const own = checker.getTypeOfSymbol(each);
    const isState = each.name !== 'fields' && own.getProperty('role') !== undefined;
    if (isState || each.name === 'act') return isState ? 'me' : 'act';
    if (each.name === 'body') return message ?? 'message';
    const isOptional = checker.isOptionalParameter(declaration);
    const shown = typeName(checker, isOptional ? own.getNonNullableType() : own, declaration);
    if (!ts.isIdentifier(declaration.name)) {
      return shown ?? (own.getProperty('from') ? 'message' : fieldsOf(checker, own));
    }
    return `${each.name}${isOptional ? '?' : ''}${shown ? `: ${shown}` : ''}`;
  });
  const result = signature.getReturnType();
  const returns =
    result.flags & ts.TypeFlags.Void ? '' : `: ${spell(checker, result, signature.declaration)}`;
  return `(${parameters.join(', ')})${returns}`;
}

/** The types that the lessons speak of. Any other is shown by its fields. */
const lessonTypes = new Set(
  'string number boolean true false null undefined readonly Readonly Record NodeId Entry Log Configuration Snapshot'.split(
    ' ',
  ),
);

/** A type as it is declared, or else as the compiler writes it. Undefined if both have a name that a student doesn't know. */
function typeName(
  checker: ts.TypeChecker,
  type: ts.Type,
  declaration?: ts.Node,
): string | undefined {
  const declared =
    declaration && 'type' in declaration && !isOptional(declaration)
      ? (declaration.type as ts.Node | undefined)?.getText()
      : undefined;
  return [declared, checker.typeToString(type, undefined, ts.TypeFormatFlags.InTypeAlias)]
    .map((text) => text?.replaceAll('"', "'"))
    .find(
      (text) =>
        text
          ?.replace(/'[^']*'/g, '')
          .match(/\w+|[{]/g)
          ?.every((word) => lessonTypes.has(word)) ?? text !== undefined,
    );
}

const isOptional = (declaration: ts.Node) =>
  ts.isPropertySignature(declaration) && declaration.questionToken !== undefined;

/** Formats a type, and spells out those whose names students don't know: `{ term, command } | null`. */
function spell(checker: ts.TypeChecker, type: ts.Type, declaration?: ts.Node): string {
  const words = typeName(
    checker,
    type.isLiteral() ? checker.getBaseTypeOfLiteralType(type) : type,
    declaration,
  );
  if (words !== undefined) return words;
  if (type.isUnion()) {
    const isNothing = (each: ts.Type) => Number((each.flags & ts.TypeFlags.Object) === 0);
    const types = type.types.toSorted((one, other) => isNothing(one) - isNothing(other));
    return types.map((each) => spell(checker, each)).join(' | ');
  }
  const element = type.getNumberIndexType();
  const value = type.getStringIndexType();
  if (value) return `Readonly<Record<string, ${spell(checker, value)}>>`;
  if (!element) return fieldsOf(checker, type);
  return `readonly ${element.isUnion() ? `(${spell(checker, element)})` : spell(checker, element)}[]`;
}

function fieldsOf(checker: ts.TypeChecker, type: ts.Type): string {
  const fields = checker
    .getPropertiesOfType(type)
    .map(({ name, flags }) => name + (flags & ts.SymbolFlags.Optional ? '?' : ''));
  return `{ ${fields.join(', ')} }`;
}
