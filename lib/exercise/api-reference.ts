// Builds the reference that comes with an exercise: the fields, actions, and functions that our
// solution uses, each with its signature and the first sentence of its doc comment. All of it is
// read from the source with the TypeScript compiler. A rule's functions take up to three
// parameters: the node's state (`me`), the event, and the actions that it can take (`act`).

import ts from 'typescript';
import { findEventParameter } from './typescript-ast.ts';

export interface ApiEntry {
  /** The name as a rule would write it, with its type: `me.log.lastIndex: number`. */
  readonly signature: string;
  /** The first sentence of the doc comment. */
  readonly says: string;
  /** The file that declares the field or function. */
  readonly file: string;
}

/**
 * Lists what a rule and its helpers use. `declarations` has the helpers, and then the rule. Code
 * that `isFinished` accepts is skipped, because the student doesn't write it. `isGiven` says
 * whether a student may call a function of that name, rather than having to come up with it.
 */
export function buildApiReference(
  checker: ts.TypeChecker,
  declarations: readonly ts.Statement[],
  isGiven: (name: string) => boolean,
  isFinished: (part: ts.Node) => boolean,
): ApiEntry[] {
  const entries: ApiEntry[] = [];
  const rule = declarations.at(-1);
  const eventName = rule && findEventParameter(rule);
  const prefixOf = (object: ts.Node) => findPrefix(checker, object, eventName);
  const add = (name: string, symbol: ts.Symbol | undefined, call?: ts.Node) => {
    if (symbol) entries.push(buildEntry(checker, name, symbol, call));
  };

  const addProperty = (access: ts.PropertyAccessExpression) => {
    const prefix = prefixOf(access.expression);
    // `me.log.lastIndex` gets an entry, but the `me.log` inside it does not.
    const leadsToLogMember =
      ts.isPropertyAccessExpression(access.parent) && prefixOf(access) === 'me.log.';
    if (!prefix || leadsToLogMember) return;
    add(prefix + access.name.text, checker.getSymbolAtLocation(access), access.parent);
  };

  const addDestructuredField = (element: ts.BindingElement) => {
    const pattern = element.parent;
    const declaration = pattern.parent;
    // The fields come from `x` in `const { term } = x`, or from the parameter in `({ term }) =>`.
    const object = ts.isVariableDeclaration(declaration) ? declaration.initializer : declaration;
    const prefix = object && prefixOf(object);
    if (prefix === undefined) return;
    const name = element.name.getText();
    add(prefix + name, checker.getTypeAtLocation(pattern).getProperty(name));
  };

  const visit = (node: ts.Node, isInFunction: boolean): void => {
    if (isFinished(node) || ts.isTypeNode(node)) return;

    if (isInFunction && ts.isPropertyAccessExpression(node)) {
      addProperty(node);
    } else if (ts.isBindingElement(node) && ts.isObjectBindingPattern(node.parent)) {
      addDestructuredField(node);
    } else if (isInFunction && ts.isIdentifier(node) && isGiven(node.text)) {
      if (refersToTopLevel(checker, node)) add(node.text, checker.getSymbolAtLocation(node));
    }
    ts.forEachChild(node, (child) => visit(child, isInFunction || ts.isFunctionLike(node)));
  };

  for (const declaration of declarations) visit(declaration, false);
  return entries;
}

/** Lists public members of a type, such as those of the log with the prefix `me.log.`. */
export function listMemberEntries(
  checker: ts.TypeChecker,
  prefix: string,
  type: ts.Type,
  isWanted: (member: ts.Symbol) => boolean,
): ApiEntry[] {
  const isPublic = ({ valueDeclaration: declaration, name }: ts.Symbol) =>
    // The compiler's names for `#field` and `[Symbol.iterator]` don't start with a letter.
    /^[a-z]/i.test(name) &&
    !(declaration && ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.Private);
  return checker
    .getPropertiesOfType(type)
    .filter((member) => isPublic(member) && isWanted(member))
    .map((member) => buildEntry(checker, prefix + member.name, member, undefined));
}

/** Drops duplicates, and sorts by name, functions first, so that the order gives nothing away. */
export function mergeApiEntries(entries: readonly ApiEntry[]): ApiEntry[] {
  const sortKeyOf = ({ signature }: ApiEntry) => {
    const isFunction = /^[\w.]+\(/.test(signature);
    return (isFunction ? '0' : '1') + signature;
  };
  const byKey = new Map(entries.map((entry) => [sortKeyOf(entry), entry]));
  return [...byKey].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, entry]) => entry);
}

const declarationOf = (checker: ts.TypeChecker, node: ts.Node) =>
  checker.getSymbolAtLocation(node)?.declarations?.[0];

/** True for a use of a top-level or imported name, but not of a built-in or a namespace. */
function refersToTopLevel(checker: ts.TypeChecker, identifier: ts.Identifier): boolean {
  const declaration = declarationOf(checker, identifier);
  if (!declaration || declaration.getSourceFile().isDeclarationFile) return false;

  const isLocal = ts.findAncestor(declaration.parent, ts.isFunctionLike) !== undefined;
  const isFieldName = 'name' in identifier.parent && identifier.parent.name === identifier;
  return !isLocal && !isFieldName && !ts.isNamespaceImport(declaration);
}

/**
 * Finds the prefix under which an object's fields are listed, such as `me.` or `me.log.`. There is
 * none unless the object is a log, an imported namespace, or a parameter of an outermost function.
 */
function findPrefix(
  checker: ts.TypeChecker,
  object: ts.Node,
  eventName: string | undefined,
): string | undefined {
  if (checker.getTypeAtLocation(object).getSymbol()?.name === 'Log') return 'me.log.';

  // `object` is either a use of a name, or the declaration of a destructured parameter.
  const declaration = ts.isIdentifier(object) ? declarationOf(checker, object) : object;
  if (!declaration) return undefined;
  if (ts.isNamespaceImport(declaration)) return `${declaration.name.text}.`;
  if (!ts.isParameter(declaration)) return undefined;

  const owner = declaration.parent;
  const isInNestedFunction = ts.findAncestor(owner.parent, ts.isFunctionLike) !== undefined;
  if (isInNestedFunction) return undefined;
  if (ts.isIdentifier(declaration.name)) return `${declaration.name.text}.`;

  // A destructured parameter has no name, so its position tells what it is.
  const isState = owner.parameters[0] === declaration;
  return isState ? 'me.' : `${eventName ?? 'message'}.`;
}

function buildEntry(
  checker: ts.TypeChecker,
  name: string,
  symbol: ts.Symbol,
  call: ts.Node | undefined,
): ApiEntry {
  const target = symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
  const messageShape = call && formatMessageShape(call);
  const signature = name + formatSignature(checker, target, messageShape);

  // A sentence ends at a period that is followed by a capital letter or by code.
  const comment = ts.displayPartsToString(target.getDocumentationComment(checker));
  const [says = ''] = comment.replace(/\s+/g, ' ').split(/(?<=\.) (?=[A-Z`])/);
  return { signature, says, file: target.declarations?.[0]?.getSourceFile().fileName ?? '' };
}

/** Formats the message that a call sends, without its values: `{ type: 'RequestVote', term }`. */
function formatMessageShape(call: ts.Node): string | undefined {
  const body = ts.isCallExpression(call) ? call.arguments.at(-1) : undefined;
  if (!body || !ts.isObjectLiteralExpression(body)) return undefined;

  const [typeField, ...otherFields] = body.properties;
  if (typeField?.name?.getText() !== 'type') return undefined;
  const fields = [typeField.getText(), ...otherFields.map(({ name }) => name?.getText())];
  return `{ ${fields.join(', ')} }`;
}

/** Formats what follows a name: `(index: number): Entry` for a function, or else `: number`. */
function formatSignature(
  checker: ts.TypeChecker,
  symbol: ts.Symbol,
  messageShape?: string,
): string {
  const type = checker.getTypeOfSymbol(symbol);
  const [signature] = type.getCallSignatures();
  if (!signature) return `: ${formatType(checker, type, symbol.declarations?.[0])}`;

  const parameters = signature.parameters
    .map((parameter) => formatParameter(checker, parameter, messageShape))
    .join(', ');
  const result = signature.getReturnType();
  if (result.flags & ts.TypeFlags.Void) return `(${parameters})`;
  return `(${parameters}): ${formatType(checker, result, signature.declaration)}`;
}

/** Formats a parameter. The state, the actions, and messages appear as a rule would pass them. */
function formatParameter(
  checker: ts.TypeChecker,
  parameter: ts.Symbol,
  messageShape?: string,
): string {
  const { name, valueDeclaration: declaration } = parameter;
  if (!declaration || !ts.isParameter(declaration)) return name;

  // A type with a `role` is the node's state, unless it is the `fields` to change in that state.
  const type = checker.getTypeOfSymbol(parameter);
  if (name !== 'fields' && type.getProperty('role')) return 'me';
  if (name === 'act') return 'act';
  if (name === 'body') return messageShape ?? 'message';

  const isOptional = checker.isOptionalParameter(declaration);
  const typeText = formatFamiliarType(
    checker,
    isOptional ? type.getNonNullableType() : type,
    declaration,
  );
  const isDestructured = !ts.isIdentifier(declaration.name);
  if (isDestructured) {
    // The parameter has no name to show, so its type has to describe it.
    if (typeText !== undefined) return typeText;
    const isMessage = type.getProperty('from') !== undefined;
    return isMessage ? 'message' : formatFields(checker, type);
  }

  const label = isOptional ? `${name}?` : name;
  return typeText ? `${label}: ${typeText}` : label;
}

/**
 * The words in types that students know from the lessons. Other types are shown by their fields.
 */
const familiarWords = new Set([
  'string',
  'number',
  'boolean',
  'true',
  'false',
  'null',
  'undefined',
  'readonly',
  'Readonly',
  'Record',
  'NodeId',
  'Entry',
  'Log',
  'Configuration',
  'Snapshot',
]);

/** Formats a type as declared, or else as the compiler prints it, if students can read either. */
function formatFamiliarType(
  checker: ts.TypeChecker,
  type: ts.Type,
  declaration?: ts.Node,
): string | undefined {
  // The declared type of `field?: T` would leave out the `undefined`.
  const declared =
    declaration && 'type' in declaration && !isOptionalProperty(declaration)
      ? (declaration.type as ts.Node | undefined)?.getText()
      : undefined;
  const printed = checker.typeToString(type, undefined, ts.TypeFormatFlags.InTypeAlias);
  return [declared, printed]
    .filter((text) => text !== undefined)
    .map((text) => text.replaceAll('"', "'"))
    .find(isFamiliar);
}

/** String literals such as `'leader'` are always familiar, and a type with a `{` never is. */
function isFamiliar(typeText: string): boolean {
  const words = typeText.replace(/'[^']*'/g, '').match(/\w+|[{]/g) ?? [];
  return words.every((word) => familiarWords.has(word));
}

const isOptionalProperty = (declaration: ts.Node) =>
  ts.isPropertySignature(declaration) && declaration.questionToken !== undefined;

/** Formats a type, and expands the names that students don't know: `{ term, command } | null`. */
function formatType(checker: ts.TypeChecker, type: ts.Type, declaration?: ts.Node): string {
  const widened = type.isLiteral() ? checker.getBaseTypeOfLiteralType(type) : type;
  const familiar = formatFamiliarType(checker, widened, declaration);
  if (familiar !== undefined) return familiar;

  if (type.isUnion()) {
    // Objects come first, so that `null` and `undefined` follow them.
    const rankOf = (member: ts.Type) => (member.flags & ts.TypeFlags.Object ? 0 : 1);
    const members = type.types.toSorted((one, other) => rankOf(one) - rankOf(other));
    return members.map((member) => formatType(checker, member)).join(' | ');
  }

  const valueType = type.getStringIndexType();
  if (valueType) return `Readonly<Record<string, ${formatType(checker, valueType)}>>`;

  const elementType = type.getNumberIndexType();
  if (!elementType) return formatFields(checker, type);
  const element = formatType(checker, elementType);
  return elementType.isUnion() ? `readonly (${element})[]` : `readonly ${element}[]`;
}

function formatFields(checker: ts.TypeChecker, type: ts.Type): string {
  const fields = checker
    .getPropertiesOfType(type)
    .map(({ name, flags }) => name + (flags & ts.SymbolFlags.Optional ? '?' : ''));
  return `{ ${fields.join(', ')} }`;
}
