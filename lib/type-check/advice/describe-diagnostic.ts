// Puts a compiler error into plain words for a student, with code between backticks. TypeScript's
// messages name our internal types, so we say "the state of a node" or "a list" instead. Most
// details come from parsing the English text of the error.
// Students write rules: conditions under `when`, and an action that gets `(me, event, act)`.

import ts from 'typescript';
import { errorCode } from './error-codes.ts';
import type { CheckedFile } from './fix.ts';
import { isProvidedSourceFile, formatFieldNames } from './fix.ts';
import { findWrongField } from './wrong-field.ts';

const maxListedFields = 8;

const simpleTypeDescriptions = new Map([
  ['string', 'a string'],
  ['number', 'a number'],
  ['boolean', '`true` or `false`'],
  ['Role', "a role, such as `'follower'`"],
]);

/** The first pattern that matches a type's text decides. */
const complexTypeDescriptions: readonly (readonly [pattern: RegExp, description: string])[] = [
  [/^\(.*\) =>|^(Test|Action)</, 'a function'],
  [/\[\]$|^Configuration$/, 'a list'],
  [/^Set</, 'a `Set`'],
  [/^Map</, 'a `Map`'],
  [/^Trigger</, "the name of an event, such as `'ElectionTimeout'`"],
  [/^Log$/, 'a log'],
  [/^Entry$/, 'an entry'],
  [/^\w*Actions\w*</, '`act`'],
  [/^(Readonly<)?\w+State>?$/, 'the state of a node'],
  [/^BodyOf<|^Readonly<\{ type: /, 'a message (an object with a `type`)'],
];

interface ParsedError {
  /** The compiler's message, with all of its lines. */
  readonly text: string;
  /** The offsets of the underlined code, and the innermost node at its start. */
  readonly start: number;
  readonly end: number;
  readonly node: ts.Node;
  /** `A` and `B` in "Type 'A' is not assignable to type 'B'". Each is empty if it is absent. */
  readonly firstQuoted: string;
  readonly secondQuoted: string;
  /** The compiler's " Did you mean …?", with its leading space, or else empty. */
  readonly suggestion: string;
  readonly isInCondition: boolean;
}

export function describeCompilerDiagnostic(diagnostic: ts.Diagnostic, code: CheckedFile): string {
  const error = parseError(diagnostic, code.file);
  const description =
    describeWrongShape(error.text) ?? describeByCode(diagnostic.code, error, code);

  // If an object doesn't fit because of one field, point to that field.
  const field = findWrongField(error.text);
  if (!field) return description;
  const path = formatCode(field.path);
  if (description.includes(path)) return description;

  const actual = field.actual && describeType(field.actual, code);
  const expected = field.expected && describeType(field.expected, code);
  // There is nothing to contrast if the compiler names neither type, or if both read alike.
  if (actual === expected) return `${description} The mistake is in the field ${path}.`;
  return `${description} The field ${path} is ${actual}, but it must be ${expected}.`;
}

function parseError(diagnostic: ts.Diagnostic, file: ts.SourceFile): ParsedError {
  const text = ts.flattenDiagnosticMessageText(diagnostic.messageText, '\n');
  const start = diagnostic.start ?? 0;
  const node = findAstNodeAt(file, start);

  // This captures the first text in single quotes, and the second one if there is any.
  const quotations = /'(.+?)'(?:[^']+'(.+?)'(?=[ .]|$))?/.exec(text);
  const suggestedName = /Did you mean (?:to write )?'(.+)'\?/.exec(text)?.[1];
  const conditions = ts.findAncestor(
    node,
    (ancestor) => ts.isPropertyAssignment(ancestor) && ancestor.name.getText() === 'when',
  );
  return {
    text,
    start,
    end: start + (diagnostic.length ?? 0),
    node,
    firstQuoted: quotations?.[1] ?? '',
    secondQuoted: quotations?.[2] ?? '',
    suggestion: suggestedName === undefined ? '' : ` Did you mean ${formatCode(suggestedName)}?`,
    isInCondition: conditions !== undefined,
  };
}

/** Finds the innermost node at an offset. */
export function findAstNodeAt(node: ts.Node, offset: number): ts.Node {
  const inner = ts.forEachChild(node, (child) =>
    child.pos <= offset && offset < child.end ? child : undefined,
  );
  return inner ? findAstNodeAt(inner, offset) : node;
}

/** Describes a wrong log or missing fields, which the compiler reports under various codes. */
function describeWrongShape(text: string): string | undefined {
  if (/^Type '.*' is missing .* from type 'Log'/.test(text)) {
    return 'This must be a log, such as `Log.empty` or `Log.of(entries)`.';
  }
  if (/Type 'Log' is not assignable to type 'LogWrite'|types of '?(log\.)?upTo/i.test(text)) {
    return 'Persist only the changes to the log, not the whole log. `log: { upTo, from, entries }` deletes all entries after index `upTo`, and writes `entries` starting at index `from`.';
  }

  const missingFields =
    /Property '(\w+)' is missing/.exec(text)?.[1] ??
    /is missing the following properties from .*: (.+)/.exec(text)?.[1];
  if (missingFields === undefined) return undefined;

  // If an array is expected, the compiler lists its members as missing: "length, pop, push, …".
  if (missingFields.startsWith('length, ')) return 'This must be an array.';

  // "term, success, and 2 more." becomes "`term`, `success`, and 2 more".
  const list = missingFields.replace(/\b(?!and|more|\d)\w+/g, '`$&`').replace(/\.$/, '');
  const noun = list.includes(',') ? 'required fields' : 'a required field';
  return `This value is missing ${noun}: ${list}.`;
}

// oxlint-disable-next-line complexity -- a flat list of error codes
function describeByCode(errorNumber: number, error: ParsedError, code: CheckedFile): string {
  const { node } = error;
  switch (errorNumber) {
    case errorCode.identifierExpected:
      return 'A name is missing here.';
    case errorCode.tokenExpected:
      return describeMissingToken(error, code.file);
    case errorCode.expressionExpected:
      return 'A value is missing here.';
    case errorCode.unknownName:
    case errorCode.misspelledName:
      return describeUnknownName(error);
    case errorCode.unknownProperty:
    case errorCode.misspelledProperty:
      return describeUnknownField(error, code);
    case errorCode.readOnlyProperty: {
      if (error.isInCondition) {
        return 'A condition must not change anything. If you meant to compare, write `===`.';
      }
      const owner = findOwner(node)?.getText() ?? '';
      return `\`${owner}.${node.getText()}\` is read-only.`;
    }
    case errorCode.readOnlyIndex: {
      const record = ts.findAncestor(node, ts.isElementAccessExpression)?.expression.getText();
      return `\`${record}\` is read-only. Replace it with a modified copy.`;
    }
    case errorCode.excessProperty:
    case errorCode.misspelledExcessProperty:
      return `There is no field \`${node.getText()}\` here.${error.suggestion}`;
    case errorCode.noOverlap: {
      const left = describeType(error.firstQuoted, code);
      const right = describeType(error.secondQuoted, code);
      return `These two values can never be equal: one is ${left}, and the other is ${right}.`;
    }
    case errorCode.notAssignable:
    case errorCode.argumentNotAssignable:
    case errorCode.misspelledValue:
      return describeWrongType(error, code);
    case errorCode.wrongArgumentCount:
      return describeArgumentCount(error.text);
    case errorCode.notCallable:
      return 'This is not a function, so it cannot be called.';
    default:
      return simplifyCompilerText(error.text, code);
  }
}

/** The compiler names the token that would let it read on, which is often not the one to write. */
function describeMissingToken(error: ParsedError, file: ts.SourceFile): string {
  const { firstQuoted: token, start, node } = error;

  // In `isLeader && me.role = 'leader'`, the expression seems to end before the `=`.
  const endsExpression = [',', ';', ')'].includes(token);
  // The pattern matches `=`, but neither `==` nor `=>`.
  const isAtAssignment = /^=[^=>]/.test(file.text.slice(start, start + 2));
  if (endsExpression && isAtAssignment) {
    return '`=` is an assignment, which is not allowed here. To compare, write `===`.';
  }

  // If a call lacks its `)`, the parser takes the code after it for more arguments, and asks for a
  // comma. Such a call ends exactly where its arguments end, since no `)` follows them.
  const enclosing = ts.findAncestor(
    node,
    (each) => ts.isCallExpression(each) || ts.isObjectLiteralExpression(each) || ts.isBlock(each),
  );
  const isUnclosedCall =
    enclosing && ts.isCallExpression(enclosing) && enclosing.arguments.end === enclosing.end;
  if (token === ',' && isUnclosedCall) {
    const line = file.getLineAndCharacterOfPosition(enclosing.arguments.pos).line + 1;
    return `A \`)\` is missing. The \`(\` after \`${enclosing.expression.getText()}\` on line ${line} is never closed.`;
  }

  return `A ${formatCode(token)} is missing here, or there is a mistake just before this point.`;
}

function describeUnknownName({ node, suggestion, isInCondition }: ParsedError): string {
  const name = node.getText();
  if (name !== 'act') return `The name \`${name}\` is not defined here.${suggestion}`;
  if (isInCondition) return 'A condition cannot use `act`. Only an action can.';

  const action = ts.findAncestor(node, ts.isMethodDeclaration);
  const actionName = action?.name.getText() ?? '';
  const state = action?.parameters[0]?.getText() ?? 'me';
  const event = action?.parameters[1]?.getText() ?? 'event';
  return `\`act\` is not defined here. Add it as the third parameter: \`${actionName}(${state}, ${event}, act)\`.`;
}

function describeUnknownField({ node, suggestion }: ParsedError, code: CheckedFile): string {
  const name = node.getText();
  const owner = findOwner(node);
  const ownerText = owner?.getText() ?? '';
  if (ownerText === 'act' && name === 'reply') {
    return '`act.reply` is not available, because this rule does not always have a message to reply to. Use `act.send` or `act.broadcast`.';
  }

  // An array that lacks a method such as `reverse` is a read-only array.
  const ownerType = owner && code.typeOf(owner);
  if (ownerType && name in Array.prototype && code.checker.isArrayType(ownerType)) {
    return `\`${ownerText}\` is read-only. Work on a copy instead: \`const copy = [...${ownerText}];\``;
  }

  const hint = suggestion || describeAvailableFields(ownerType);
  // A field in a pattern, as in `const { foo } = act`, has no owner before it.
  const subject = owner ? `\`${ownerText}\`` : 'This value';
  return `${subject} has no field or method \`${name}\`.${hint}`;
}

/** Finds `me.log` from the `length` in `me.log.length`. */
const findOwner = (fieldName: ts.Node) =>
  ts.findAncestor(fieldName, ts.isPropertyAccessExpression)?.expression;

function describeWrongType(error: ParsedError, code: CheckedFile): string {
  if (error.isInCondition && error.text.includes("type 'boolean'")) {
    const returnsNothing = /Type '(void|undefined)' is not assignable to type 'boolean'/;
    return returnsNothing.test(error.text)
      ? 'A condition must return `true` or `false`. A function body in braces needs a `return` statement.'
      : 'A condition must return `true` or `false`.';
  }

  const actual = describeType(error.firstQuoted, code);
  const expected = describeType(error.secondQuoted, code);
  if (actual === expected) {
    return `This is ${actual}, but its type does not match the type that is expected here.`;
  }

  const hint = error.suggestion || describeExpectedFields(error, code);
  return `This is ${actual}, but it must be ${expected}.${hint}`;
}

/** If the error is about an argument that has to be an object, lists the fields of that object. */
function describeExpectedFields({ node, end }: ParsedError, { checker }: CheckedFile): string {
  // `node` is just the start of the underlined code, so climb to the node that covers all of it.
  const argument = ts.findAncestor(node, (ancestor) => ancestor.end >= end);
  if (!argument || !ts.isExpression(argument) || !ts.isCallExpression(argument.parent)) return '';

  const expected = checker.getContextualType(argument)?.getNonNullableType();
  if (!expected || !(expected.flags & ts.TypeFlags.Object)) return '';

  const fields = expected.getProperties();
  return isWorthListing(fields) ? ` The expected object has ${formatFieldNames(fields)}.` : '';
}

/** Returns a sentence to append, with its leading space, or nothing if the list would be long. */
export function describeAvailableFields(type: ts.Type | undefined): string {
  const fields = type?.getProperties() ?? [];
  return isWorthListing(fields) ? ` It has ${formatFieldNames(fields)}.` : '';
}

const isWorthListing = (fields: readonly ts.Symbol[]) =>
  fields.length > 0 && fields.length <= maxListedFields;

function describeArgumentCount(text: string): string {
  const counts = /Expected (\S+) arguments, but got (\d+)/;
  return text.replace(counts, (_, expected: string, actual: string) => {
    const noun = expected === '1' ? 'argument' : 'arguments';
    return `This function takes ${expected} ${noun}, not ${actual}`;
  });
}

/** Keeps the compiler's wording, but replaces "type 'Log'" with "a log", and 'x' with `x`. */
function simplifyCompilerText(text: string, code: CheckedFile): string {
  // The lines after the first one follow the mistake into our types.
  const firstLine = text.split('\n')[0] ?? '';

  // This matches a quoted text, along with a noun such as "type" before it. The lookarounds keep
  // an apostrophe, as in "doesn't", from counting as a quote.
  const quotation = /(?:\b(type|constraint|signature) )?(?<!\w)'(.+?)'(?=[ .,?]|$)/gi;
  const simplified = firstLine.replace(quotation, (_, noun: string | undefined, quoted: string) => {
    const prefix = noun === undefined ? '' : `${noun} `;
    return describeComplexType(quoted, code) ?? prefix + formatCode(quoted);
  });
  return simplified.replace(/^[a-z]/, (letter) => letter.toUpperCase());
}

function describeType(type: string, code: CheckedFile): string {
  return simpleTypeDescriptions.get(type) ?? describeComplexType(type, code) ?? formatCode(type);
}

/** Describes a type that is nullable, ours, or hard to read. Any other text gives undefined. */
function describeComplexType(type: string, code: CheckedFile): string | undefined {
  const [, nonNullType, nullish] = /^(.+) \| (null|undefined)$/.exec(type) ?? [];
  if (nonNullType) return `${describeType(nonNullType, code)} or \`${nullish}\``;

  // This matches generics, object types, functions, arrays, and names such as `VotingState`.
  const isHardToRead = /[<{]|=>|\[\]$|\wState$/.test(type);
  if (!isHardToRead && !mentionsProvidedType(type, code)) return undefined;

  const description = complexTypeDescriptions.find(([pattern]) => pattern.test(type))?.[1];
  if (description !== undefined) return description;

  // `Role` gets here, too, because it is one of our types.
  return simpleTypeDescriptions.get(type) ?? 'an object';
}

function mentionsProvidedType(type: string, code: CheckedFile): boolean {
  const providedNames = code.program
    .getSourceFiles()
    .filter((file) => isProvidedSourceFile(file, code))
    .flatMap(({ statements }) => [...statements])
    .filter(
      (statement) =>
        ts.isInterfaceDeclaration(statement) ||
        ts.isTypeAliasDeclaration(statement) ||
        ts.isClassDeclaration(statement),
    )
    .map(({ name }) => name?.text);

  const withoutStrings = type.replace(/"[^"]*"/g, '');
  return withoutStrings.split(/\W+/).some((word) => providedNames.includes(word));
}

/** The compiler writes strings in double quotes, but the exercises use single quotes. */
const formatCode = (text: string) => `\`${text.replaceAll('"', "'")}\``;
