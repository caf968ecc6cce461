// Suggests fixes for code that misuses the collections in a node's state. These are lists (arrays,
// such as `me.votesGranted`) and records (plain objects keyed by name, such as `me.nextIndex`).
// Students treat them as a Set, a Map, or a counter, or change a read-only collection in place.
// For `me.votesGranted.push(id)`, we suggest `me.votesGranted = [...me.votesGranted, id]`.
//
// A fixer returns a fix for a syntax node, or undefined. The fix's `why` explains it, and `write`
// returns the new code. There, `print` gives the text of an inner node with its own fixes applied.

import ts from 'typescript';
import type { CheckedFile, Fix, Fixer, PrintFixed } from './fix.ts';
import {
  formatNullishTypes,
  hasNumberType,
  isUsedAsStatement,
  listEnclosingParameters,
  matchAssignment,
  matchMethodCall,
  matchMutation,
} from './fix.ts';

const listIsNoSet = 'This field is an array, not a `Set`. The state cannot contain a `Set`.';
const listIsNoNumber = 'This is an array of node names, not a number.';

export const collectionFixers: readonly Fixer[] = [
  fixListMethod,
  fixListSize,
  fixComparedList,
  fixFlagInList,
  fixListAssignment,
  fixRecordMethod,
  fixRecordSpread,
  fixRecordAssignment,
  fixReadOnlyMutation,
  fixNullishInRecordWrite,
];

export const isListField = (node: ts.Node, code: CheckedFile): boolean =>
  ts.isPropertyAccessExpression(node) && code.checker.isArrayType(code.typeOf(node));

export const isRecordField = (node: ts.Node, code: CheckedFile): boolean =>
  ts.isPropertyAccessExpression(node) && code.typeOf(node).getStringIndexType() !== undefined;

export const explainRecordKeys = (record: ts.Node): string =>
  `\`${record.getText()}\` is a plain object keyed by node name, not an array or a \`Map\`.`;

/** Fixes a call of a method that the list lacks, such as `add`, or `push` if it is read-only. */
function fixListMethod(node: ts.Node, code: CheckedFile): Fix | undefined {
  const call = matchMethodCall(node);
  if (!call || !isListField(call.owner, code)) return undefined;
  const { owner: list, name, args } = call;
  const hasMethod = code.typeOf(list).getProperty(name) !== undefined;
  if (hasMethod) return undefined;

  const items = (print: PrintFixed) => args.map(print).join(', ');
  const writeSorted = (print: PrintFixed) => `${print(list)}.toSorted(${items(print)})`;
  if (name === 'has' || name === 'contains') {
    return { why: listIsNoSet, write: (print) => `${print(list)}.includes(${items(print)})` };
  }
  if (name === 'sort' && !isUsedAsStatement(node)) {
    return { why: explainReadOnly(list), write: writeSorted };
  }

  // The remaining methods change the list in place, so we suggest assigning a new list instead.
  const newListByMethod = new Map<string, Fix['write']>([
    ['push', (print) => `[...${print(list)}, ${items(print)}]`],
    ['unshift', (print) => `[${items(print)}, ...${print(list)}]`],
    ['shift', (print) => `${print(list)}.slice(1)`],
    ['pop', (print) => `${print(list)}.slice(0, -1)`],
    ['splice', (print) => `${print(list)}.toSpliced(${items(print)})`],
    ['sort', writeSorted],
    ['add', (print) => `[...new Set([...${print(list)}, ${items(print)}])]`],
    ['delete', (print) => `${print(list)}.filter((each) => each !== ${items(print)})`],
    ['clear', () => '[]'],
  ]);
  const writeNewList = newListByMethod.get(name);
  if (!writeNewList || !isUsedAsStatement(node) || isUnassignable(list, code)) return undefined;

  const why = name in Set.prototype ? listIsNoSet : explainReadOnly(list);
  return suggestAssignment(list, why, code, writeNewList);
}

/** Fixes `me.votesGranted.size`. */
function fixListSize(node: ts.Node, code: CheckedFile): Fix | undefined {
  if (!ts.isPropertyAccessExpression(node) || node.name.text !== 'size') return undefined;
  if (!isListField(node.expression, code)) return undefined;
  return {
    why: 'An array has a `length`, not a `size`.',
    write: (print) => `${print(node.expression)}.length`,
  };
}

/** Fixes the list in `me.votesGranted >= 3`. */
function fixComparedList(node: ts.Node, code: CheckedFile): Fix | undefined {
  const { parent } = node;
  const isCompared =
    ts.isBinaryExpression(parent) && /^[<>]=?$/.test(parent.operatorToken.getText());
  if (!isCompared) return undefined;
  if (!ts.isPropertyAccessExpression(node) || !isListField(node, code)) return undefined;

  // `print(node)` would apply this fix again, so the parts are printed separately.
  return {
    why: listIsNoNumber,
    write: (print) => `${print(node.expression)}.${print(node.name)}.length`,
  };
}

/** Fixes `me.votesGranted[id] = true`. */
function fixFlagInList(node: ts.Node, code: CheckedFile): Fix | undefined {
  const assignment = matchAssignment(node);
  if (!assignment || !ts.isElementAccessExpression(assignment.left)) return undefined;
  const { expression: list, argumentExpression: name } = assignment.left;
  if (assignment.right.getText() !== 'true' || !isListField(list, code)) return undefined;

  const writeList = (print: PrintFixed) => `[...new Set([...${print(list)}, ${print(name)}])]`;
  return suggestAssignment(
    list,
    'This is an array of node names, not an object keyed by name.',
    code,
    writeList,
  );
}

/** Fixes `list++`, `list = 0`, `list = 1`, and `list = new Set(…)`, for a list of node names. */
function fixListAssignment(node: ts.Node, code: CheckedFile): Fix | undefined {
  const list = matchMutation(node)?.target;
  if (!list || !ts.isPropertyAccessExpression(list) || !isListField(list, code)) return undefined;
  const localId = `${list.expression.getText()}.id`;

  const value = matchAssignment(node)?.right;
  if (!value) {
    // This is an update such as `me.votesGranted++`. The name to add is the sender of the message
    // that the rule handles. If the rule has no message parameter, it is the node's own name.
    const message = listEnclosingParameters(node).find((parameter) =>
      code.typeOf(parameter).getProperty('from'),
    );
    const name = message ? `${message.name.getText()}.from` : localId;
    return suggestAssignment(list, listIsNoNumber, code, (print) => `[...${print(list)}, ${name}]`);
  }

  // A count that starts at 1 includes the node itself, like a candidate's vote for itself.
  if (value.getText() === '1') {
    return suggestAssignment(list, listIsNoNumber, code, () => `[${localId}]`);
  }
  if (value.getText() === '0') return suggestAssignment(list, listIsNoNumber, code, () => '[]');

  if (!ts.isNewExpression(value) || value.expression.getText() !== 'Set') return undefined;
  return suggestAssignment(list, listIsNoSet, code, (print) => formatSetAsList(value, print));
}

function formatSetAsList(newSet: ts.NewExpression, print: PrintFixed): string {
  const items = newSet.arguments?.[0];
  if (!items) return '[]';

  // A literal without a comma, such as `[me.id]`, needs no Set to remove duplicates.
  const isShortLiteral = ts.isArrayLiteralExpression(items) && !items.getText().includes(',');
  return isShortLiteral ? print(items) : `[...${print(newSet)}]`;
}

/** Fixes a call of a method of Map or Array on a record, such as `me.nextIndex.get(peer)`. */
function fixRecordMethod(node: ts.Node, code: CheckedFile): Fix | undefined {
  const call = matchMethodCall(node);
  if (!call || !isRecordField(call.owner, code) || call.name in Object.prototype) return undefined;
  const { owner: record, name, args } = call;
  const why = explainRecordKeys(record);

  if (name === 'clear') return suggestAssignment(record, why, code, () => '{}');
  if (['keys', 'values', 'entries'].includes(name)) {
    return { why, write: (print) => `Object.${name}(${print(record)})` };
  }
  if (['filter', 'map', 'some', 'every', 'reduce', 'sort', 'toSorted'].includes(name)) {
    // Without a comparator, numbers would be sorted as text.
    const needsComparator = /sort/i.test(name) && args.length === 0;
    const writeArgs = (print: PrintFixed) =>
      needsComparator ? '(a, b) => a - b' : args.map(print).join(', ');
    return {
      why,
      write: (print) => `Object.values(${print(record)}).${name}(${writeArgs(print)})`,
    };
  }

  const [first, second] = args;
  if (!first) return undefined;
  switch (name) {
    case 'fill':
      return suggestValueForEachPeer(record, first, code);
    case 'delete':
      return suggestCopyWithoutKey(record, first, why, code);
    case 'get':
      return { why, write: (print) => `${print(record)}[${print(first)}]` };
    case 'has':
      return { why, write: (print) => `Object.hasOwn(${print(record)}, ${print(first)})` };
    case 'set':
      return second && suggestRecordWrite(record, first, second, code);
    default:
      return undefined;
  }
}

function suggestRecordWrite(record: ts.Node, key: ts.Node, value: ts.Node, code: CheckedFile): Fix {
  const why = explainRecordKeys(record);
  const [indexSignature] = code.checker.getIndexInfosOfType(code.typeOf(record));
  if (!indexSignature?.isReadonly) {
    return { why, write: (print) => `${print(record)}[${print(key)}] = ${print(value)}` };
  }

  const writeCopy = (print: PrintFixed) =>
    `{ ...${print(record)}, [${print(key)}]: ${print(value)} }`;
  return suggestAssignment(record, why, code, writeCopy);
}

/** Fixes the spread in `Math.max(...me.matchIndex)`. */
function fixRecordSpread(node: ts.Node, code: CheckedFile): Fix | undefined {
  if (!ts.isSpreadElement(node) || !isRecordField(node.expression, code)) return undefined;
  return {
    why: explainRecordKeys(node.expression),
    write: (print) => `...Object.values(${print(node.expression)})`,
  };
}

/** Fixes the assignment of `[]`, `new Map()`, a number, `….fill(…)`, or `….map(…)` to a record. */
function fixRecordAssignment(node: ts.Node, code: CheckedFile): Fix | undefined {
  const assignment = matchAssignment(node);
  if (!assignment || !isRecordField(assignment.left, code)) return undefined;
  const { left: record, right: value } = assignment;

  const isEmptyCollection = /^(\[\]|new Map(<.*>)?\(\))$/.test(value.getText());
  if (isEmptyCollection) {
    return suggestAssignment(record, explainRecordKeys(record), code, () => '{}');
  }
  if (hasNumberType(value, code)) return suggestValueForEachPeer(record, value, code);

  const call = matchMethodCall(value);
  const argument = call?.args[0];
  if (!call || !argument) return undefined;
  if (call.name === 'fill') return suggestValueForEachPeer(record, argument, code);
  if (call.name !== 'map') return undefined;
  if (!ts.isArrowFunction(argument) || ts.isBlock(argument.body)) return undefined;

  // A list of strings is taken for node names. Any other list can't supply the record's keys.
  const mapsNames = code.typeOf(call.owner).getNumberIndexType() === code.checker.getStringType();
  const parameters = argument.parameters.map(({ name }) => name.getText());
  const names = mapsNames ? call.owner : undefined;
  return suggestValueForEachPeer(record, argument.body, code, parameters, names);
}

/**
 * Suggests `Object.fromEntries(me.peers.map((peer) => [peer, value]))` for `nextIndex` or
 * `matchIndex`. If the student has called `map`, we keep their callback's `parameters`, and their
 * list of `names` replaces `me.peers`.
 */
function suggestValueForEachPeer(
  record: ts.Node,
  value: ts.Node,
  code: CheckedFile,
  parameters: readonly string[] = [],
  names?: ts.Node,
): Fix | undefined {
  if (!ts.isPropertyAccessExpression(record)) return undefined;
  if (!record.name.text.endsWith('Index')) return undefined;

  const key = parameters[0] ?? 'peer';
  const parameterList = [key, ...parameters.slice(1)].join(', ');
  return suggestAssignment(record, explainRecordKeys(record), code, (print) => {
    const keys = names ? print(names) : `${record.expression.getText()}.peers`;
    return `Object.fromEntries(${keys}.map((${parameterList}) => [${key}, ${print(value)}]))`;
  });
}

function suggestCopyWithoutKey(record: ts.Node, key: ts.Node, why: string, code: CheckedFile): Fix {
  // The callback's parameter must not shadow the student's variable.
  const parameter = key.getText() === 'key' ? 'each' : 'key';
  return suggestAssignment(record, why, code, (print) => {
    const entries = `Object.entries(${print(record)})`;
    return `Object.fromEntries(${entries}.filter(([${parameter}]) => ${parameter} !== ${print(key)}))`;
  });
}

/** Fixes `delete record[key]`, `record[key] += 1`, and similar changes to read-only objects. */
function fixReadOnlyMutation(node: ts.Node, code: CheckedFile): Fix | undefined {
  if (ts.isDeleteExpression(node) && ts.isElementAccessExpression(node.expression)) {
    if (!needsCopyOfOwner(node.expression, code)) return undefined;
    const { expression: record, argumentExpression: key } = node.expression;
    return suggestCopyWithoutKey(record, key, explainReadOnly(record), code);
  }

  const mutation = matchMutation(node);
  if (!mutation || !isUsedAsStatement(node)) return undefined;
  if (!needsCopyOfOwner(mutation.target, code)) return undefined;

  // `{ ...owner, key: value }` can't replace a list, or a log, whose numbers such as `lastIndex`
  // follow from its entries.
  const owner = mutation.target.getChildAt(0);
  const ownerType = code.typeOf(owner);
  if (ownerType.isClass() || code.checker.isArrayType(ownerType)) return undefined;
  return suggestAssignment(mutation.target, explainReadOnly(owner), code, mutation.writeValue);
}

/**
 * Adds `!` to a key or value that is written to a read-only record and may be null or undefined.
 * Without it, the copy that we suggest for the record would not compile.
 */
function fixNullishInRecordWrite(node: ts.Node, code: CheckedFile): Fix | undefined {
  if (!ts.isLeftHandSideExpression(node)) return undefined;
  const expected = findTypeExpectedByRecord(node, code);
  if (!expected) return undefined;

  const type = code.typeOf(node);
  const nonNullType = type.getNonNullableType();
  const fitsAlready = code.checker.isTypeAssignableTo(type, expected);
  if (fitsAlready) return undefined;

  const fitsIfPresent = code.checker.isTypeAssignableTo(nonNullType, expected);
  const isAlwaysMissing = (nonNullType.flags & ts.TypeFlags.Never) !== 0;
  if (!fitsIfPresent || isAlwaysMissing) return undefined;

  const text = node.getText();
  const key = ts.isShorthandPropertyAssignment(node.parent) ? `${text}: ` : '';
  return {
    why: `\`${text}\` might be ${formatNullishTypes(type, code)}, so check for that first. Use the \`!\` in the following code only if you are sure that this can't happen.`,
    write: () => `${key}${text}!`,
  };
}

/**
 * Finds the type that a part of a write to a read-only record must have. In
 * `record[key] = { field }` and `record.set(key, { field })`, the parts are the key, the value, and
 * the value's fields.
 */
function findTypeExpectedByRecord(node: ts.Node, code: CheckedFile): ts.Type | undefined {
  const { checker, typeOf } = code;
  const { parent } = node;

  const isValueOfField = ts.isPropertyAssignment(parent) && parent.initializer === node;
  if (isValueOfField || ts.isShorthandPropertyAssignment(parent)) {
    const field = findTypeExpectedByRecord(parent.parent, code)?.getProperty(parent.name.getText());
    return field && checker.getTypeOfSymbol(field);
  }

  // The key in `record[key] = value` is one level further from the assignment than the value is.
  const write = matchRecordWrite(ts.isElementAccessExpression(parent) ? parent.parent : parent);
  if (!write) return undefined;
  const [indexSignature] = checker.getIndexInfosOfType(typeOf(write.record));
  if (!indexSignature?.isReadonly) return undefined;

  if (node === write.key) return indexSignature.keyType;
  return node === write.value ? indexSignature.type : undefined;
}

/** Splits `record[key] = value` or `record.set(key, value)` into its parts. */
function matchRecordWrite(node: ts.Node) {
  const call = matchMethodCall(node);
  if (call?.name === 'set') return { record: call.owner, key: call.args[0], value: call.args[1] };

  const assignment = matchAssignment(node);
  if (!assignment || !ts.isElementAccessExpression(assignment.left)) return undefined;
  const { left, right } = assignment;
  return { record: left.expression, key: left.argumentExpression, value: right };
}

function suggestAssignment(
  target: ts.Node,
  why: string,
  code: CheckedFile,
  writeValue: Fix['write'],
): Fix {
  return { why, write: (print) => formatAssignment(target, writeValue(print), print, code) };
}

/**
 * Writes `target = value`, and copies each read-only object around the target. For the target
 * `me.transfer.told`, the result is `me.transfer = { ...me.transfer, told: value }`.
 */
function formatAssignment(
  target: ts.Node,
  value: string,
  print: PrintFixed,
  code: CheckedFile,
): string {
  if (ts.isNonNullExpression(target)) {
    return formatAssignment(target.expression, value, print, code);
  }
  const isMember = ts.isElementAccessExpression(target) || ts.isPropertyAccessExpression(target);
  if (!isMember || !needsCopyOfOwner(target, code)) return `${print(target)} = ${value}`;

  const key = ts.isPropertyAccessExpression(target)
    ? target.name.text
    : `[${print(target.argumentExpression)}]`;
  const copy = `{ ...${print(target.expression)}, ${key}: ${value} }`;
  return formatAssignment(target.expression, copy, print, code);
}

/** Whether `owner.field` or `owner[key]` is read-only, so that the owner has to be replaced. */
function needsCopyOfOwner(node: ts.Node, code: CheckedFile): boolean {
  const { checker, typeOf } = code;
  if (ts.isElementAccessExpression(node)) {
    return checker.getIndexInfosOfType(typeOf(node.expression)).some((each) => each.isReadonly);
  }

  // `me.id` is read-only, too, but assigning a copy to the variable `me` would not help.
  if (!ts.isPropertyAccessExpression(node) || ts.isIdentifier(node.expression)) return false;
  return isDeclaredReadOnly(node, code);
}

/**
 * Whether assigning to `variable.field` is no remedy: the variable is a message, or the read-only
 * state that a rule's condition gets, or the field itself is read-only, like `me.peers`.
 */
function isUnassignable(node: ts.Node, code: CheckedFile): boolean {
  if (!ts.isPropertyAccessExpression(node) || !ts.isIdentifier(node.expression)) return false;

  const ownerType = code.typeOf(node.expression);
  const isMessage = ['from', 'type'].every((field) => ownerType.getProperty(field) !== undefined);
  return isMessage || ownerType.aliasSymbol?.name === 'Readonly' || isDeclaredReadOnly(node, code);
}

function isDeclaredReadOnly(field: ts.Node, { checker }: CheckedFile): boolean {
  const declarations = checker.getSymbolAtLocation(field)?.declarations ?? [];
  return declarations.some((each) => ts.getCombinedModifierFlags(each) & ts.ModifierFlags.Readonly);
}

function explainReadOnly(node: ts.Node): string {
  const subject = ts.isNonNullExpression(node) ? node.expression : node;
  return `\`${subject.getText()}\` is read-only, so you cannot change it in place. Use a modified copy instead.`;
}
