// Formats the entries of the reference that comes with an exercise: fields, actions, and functions,
// each with its signature and the first sentence of its doc comment. All of it is read from the
// source with the TypeScript compiler. A rule's functions take up to three parameters: the node's
// state (`me`), the event, and the actions that it can take (`act`).

import ts from 'typescript';

export interface ApiEntry {
  /** The name as a rule would write it, with its type: `me.log.lastIndex: number`. */
  readonly signature: string;
  /** The first sentence of the doc comment. */
  readonly says: string;
  /** The file that declares the field or function. */
  readonly file: string;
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

/** `call` is a call of the symbol. If it sends a message, the entry shows that message's fields. */
export function buildApiEntry(
  checker: ts.TypeChecker,
  name: string,
  symbol: ts.Symbol,
  call?: ts.Node,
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
