// Suggests fixes for a message that a student sends with the wrong fields, or as a string. Students
// copy messages from the paper's Figure 2, but ours have a `type`, leave out the sender, and gain
// fields in later chapters. A builder is a function that we provide to make such a message, as
// `replyTo` does. A fix's `why` explains it, and `write` returns the new code. There, `print` gives
// the text of an inner node with its own fixes applied.

import ts from 'typescript';
import {
  suggestArguments,
  listImportableExports,
  formatImport,
  formatArguments,
  callSignatureOf,
  placeholder,
} from './calls.ts';
import { messageTypeOf } from './field-holders.ts';
import type { CheckedFile, Fix, PrintFixed } from './fix.ts';
import {
  isOptionalSymbol,
  matchMethodCall,
  listEnclosingParameters,
  unionMembers,
  formatFieldNames,
} from './fix.ts';
import { synonymsOf } from './names.ts';

/** The fields of the student's object literal, by name. */
type WrittenFields = ReadonlyMap<string, ts.ObjectLiteralElementLike>;

/** The student's fields that stay, by their correct names. Each function writes `name: value`. */
type KeptFields = ReadonlyMap<string, Fix['write']>;

/** Fixes the message in a method call such as `act.send(peer, message)` or `act.reply(message)`. */
export function fixMessage(node: ts.Node, code: CheckedFile): Fix | undefined {
  const call = matchMethodCall(node.parent);
  if (!call) return undefined;
  if (ts.isStringLiteral(node) && code.errorAt(node)) return fixStringMessage(node, code);

  if (!ts.isObjectLiteralExpression(node)) return undefined;
  if (node.properties.some(ts.isSpreadAssignment)) return undefined;

  const written = new Map(node.properties.map((field) => [field.name?.getText() ?? '', field]));
  const message = findIntendedMessage(node, written, call.name, code);
  return message && fixFields(node, written, message, code);
}

/** Fixes `act.broadcast('heartbeat')`, if the string names a message or only one can be sent. */
function fixStringMessage(node: ts.StringLiteral, { checker }: CheckedFile): Fix | undefined {
  const expected = checker.getContextualType(node);
  const candidates = expected ? unionMembers(expected) : [];
  const message =
    candidates.length === 1
      ? candidates[0]
      : candidates.find((candidate) => messageTypeOf(candidate, checker) === node.text);
  const typeName = message && messageTypeOf(message, checker);
  if (!message || !typeName) return undefined;

  const fields = message
    .getProperties()
    .filter((field) => !isOptionalSymbol(field))
    .map(({ name }) => (name === 'type' ? `type: '${typeName}'` : `${name}: ${placeholder}`));
  return { why: 'A message must be an object.', write: () => `{ ${fields.join(', ')} }` };
}

/** Finds which message the literal is meant to be, of those that the called method can send. */
function findIntendedMessage(
  literal: ts.ObjectLiteralExpression,
  written: WrittenFields,
  methodName: string,
  { checker, typeOf }: CheckedFile,
): ts.Type | undefined {
  const callee = literal.parent.getChildAt(0);
  const messageParameter = typeOf(callee).getCallSignatures()[0]?.parameters.at(-1);
  if (!messageParameter) return undefined;

  const candidates = unionMembers(checker.getTypeOfSymbol(messageParameter)).filter((type) =>
    messageTypeOf(type, checker),
  );
  const findByName = (name: string | undefined) =>
    soleItemOf(candidates.filter((candidate) => messageTypeOf(candidate, checker) === name));

  // The best clue is the literal's own `type: 'RequestVote'`, of which we take the quoted word.
  const typeField = written.get('type');
  if (typeField) return findByName(/['"](\w+)/.exec(typeField.getText())?.[1]);

  // A reply is named after the message that the rule has received, as in `RequestVoteReply`.
  if (methodName === 'reply') {
    const receivedName = listEnclosingParameters(literal)
      .map((parameter) => messageTypeOf(typeOf(parameter), checker))
      .find(Boolean);
    return findByName(`${receivedName}Reply`);
  }

  // Otherwise, take the message that has the most fields in common with the literal.
  const countSharedFields = (candidate: ts.Type) =>
    candidate.getProperties().filter(({ name }) => written.has(name)).length;
  const mostShared = Math.max(...candidates.map(countSharedFields));
  return soleItemOf(candidates.filter((candidate) => countSharedFields(candidate) === mostShared));
}

const soleItemOf = <T>(items: readonly T[]) => (items.length === 1 ? items[0] : undefined);

/** Renames or drops the fields that the message doesn't have, and adds those that are missing. */
function fixFields(
  literal: ts.ObjectLiteralExpression,
  written: WrittenFields,
  message: ts.Type,
  code: CheckedFile,
): Fix | undefined {
  const fields = message.getProperties();
  const { kept, unknown, dropped } = classifyFields(written, message);
  const missing = fields
    .filter((field) => !kept.has(field.name) && !isOptionalSymbol(field))
    .map(({ name }) => name);
  if (unknown.length === 0 && missing.length === 0) return undefined;

  // A builder can fill in the missing fields. But a dropped field may be the student's attempt at
  // one of them, whose value the builder would replace. The sender is the one safe field to drop.
  const missingData = missing.filter((name) => name !== 'type');
  const dropsOnlySender = dropped.every(namesSender);
  if (missingData.length > 0 && dropsOnlySender) {
    const builderCall = suggestBuilderCall(message, literal, kept, code);
    if (builderCall) return builderCall;
  }

  const typeName = messageTypeOf(message, code.checker);
  const senderHint = unknown.some(namesSender)
    ? " The sender's ID is added to the message for you, in the field `from`."
    : '';
  const write = (print: PrintFixed) => {
    const typeField = written.has('type') ? [] : [`type: '${typeName}'`];
    const keptFields = [...kept.values()].map((writeField) => writeField(print));
    const blankFields = missingData.map((name) => `${name}: ${placeholder}`);
    return `{ ${[...typeField, ...keptFields, ...blankFields].join(', ')} }`;
  };
  const why = `The fields of \`${typeName}\` are ${formatFieldNames(fields)}.${senderHint}`;
  return { why, write };
}

/**
 * `unknown` lists the written fields that the message doesn't have. Each of them is also either in
 * `kept`, renamed to a synonym that the message does have, or else in `dropped`.
 */
function classifyFields(written: WrittenFields, message: ts.Type) {
  const kept = new Map<string, Fix['write']>();
  const unknown: string[] = [];
  const dropped: string[] = [];

  for (const [name, field] of written) {
    if (message.getProperty(name)) {
      kept.set(name, (print) => print(field));
      continue;
    }

    unknown.push(name);
    const synonym = synonymsOf(name).findLast(
      (candidate) => message.getProperty(candidate) && !written.has(candidate),
    );
    const value = ts.isPropertyAssignment(field) ? field.initializer : field;
    if (synonym) kept.set(synonym, (print) => `${synonym}: ${print(value)}`);
    else dropped.push(name);
  }
  return { kept, unknown, dropped };
}

const namesSender = (field: string) => field === 'from' || synonymsOf(field).includes('from');

/**
 * Suggests calling the message's builder with the student's values. Their other fields stay, as in
 * `{ ...replyTo(me, append, false), conflictIndex: index }`.
 */
function suggestBuilderCall(
  message: ts.Type,
  literal: ts.ObjectLiteralExpression,
  kept: KeptFields,
  code: CheckedFile,
): Fix | undefined {
  const builder = findBuilder(message, code);
  const signature = builder && callSignatureOf(builder.symbol, code);
  if (!builder || !signature) return undefined;

  const parameterNames = signature.parameters.map((parameter) => parameter.name);
  const values = literal.properties
    .filter(ts.isPropertyAssignment)
    .filter((field) => parameterNames.includes(field.name.getText()))
    .map(({ initializer }) => initializer);
  const args = suggestArguments(signature, values, literal, code);
  if (args.includes(placeholder)) return undefined;

  const { name } = builder.symbol;
  const setByBuilder = ['type', 'term', ...parameterNames];
  const otherFields = [...kept].filter(([field]) => !setByBuilder.includes(field));
  const fix: Fix = {
    why: `This message needs more fields than Figure 2 lists. The function \`${name}\` fills them in.`,
    write(print) {
      const call = `${name}(${formatArguments(args, print)})`;
      if (otherFields.length === 0) return call;
      const fieldTexts = otherFields.map(([, writeField]) => writeField(print));
      return `{ ...${call}, ${fieldTexts.join(', ')} }`;
    },
  };

  const excludesGlobals = true;
  const isInScope = code.checker.resolveName(name, literal, ts.SymbolFlags.Value, excludesGlobals);
  return isInScope ? fix : { ...fix, requiredImport: formatImport(builder, code) };
}

/**
 * Finds the function that returns this message. Several chapters may export one name, and the
 * latest chapter is listed first. If functions of different names fit, we can't choose one.
 */
function findBuilder(message: ts.Type, code: CheckedFile) {
  const { checker } = code;
  const builders = listImportableExports(code).filter(({ symbol }) => {
    if (!(symbol.flags & ts.SymbolFlags.Value)) return false;
    const result = callSignatureOf(symbol, code)?.getReturnType();
    if (!result || !messageTypeOf(result, checker)) return false;
    return checker.isTypeAssignableTo(result, message);
  });

  const names = new Set(builders.map(({ symbol }) => symbol.name));
  return names.size === 1 ? builders[0] : undefined;
}
