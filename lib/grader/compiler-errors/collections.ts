// Fixes code that treats a list or a record of the state as a Set, a Map, or a counter, or changes one that is read-only.

import ts from 'typescript';
import type { CheckedFile, Fix, Fixer, PrintFixed } from './fix.ts';
import { matchAssignment, matchMutation, hasNumberType, isUsedAsStatement } from './fix.ts';
import { formatNullishTypes, matchMethodCall, listEnclosingParameters } from './fix.ts';

export const isListField = (node: ts.Node, code: CheckedFile): boolean =>
  ts.isPropertyAccessExpression(node) && code.checker.isArrayType(code.typeOf(node));

export const isRecordField = (node: ts.Node, code: CheckedFile): boolean =>
  ts.isPropertyAccessExpression(node) && code.typeOf(node).getStringIndexType() !== undefined;

const isReadOnlyField = (node: ts.Node, { checker }: CheckedFile): boolean =>
  (checker.getSymbolAtLocation(node)?.declarations ?? []).some(
    (each) => ts.getCombinedModifierFlags(each) & ts.ModifierFlags.Readonly,
  );

/** Whether it is a field that nothing can be assigned to: one of a message, of the state in a condition, or `me.peers`. */
function isFixed(node: ts.Node, code: CheckedFile): boolean {
  if (!ts.isPropertyAccessExpression(node) || !ts.isIdentifier(node.expression)) return false;
  const owner = code.typeOf(node.expression);
  const isMessage = owner.getProperty('from') && owner.getProperty('type');
  return (
    Boolean(isMessage) || owner.aliasSymbol?.name === 'Readonly' || isReadOnlyField(node, code)
  );
}

function isReadOnly(node: ts.Node, code: CheckedFile): boolean {
  const { checker, typeOf } = code;
  if (ts.isElementAccessExpression(node)) {
    return checker.getIndexInfosOfType(typeOf(node.expression)).some((each) => each.isReadonly);
  }
  // `me.id` is read-only, too, but no copy helps there.
  if (!ts.isPropertyAccessExpression(node) || ts.isIdentifier(node.expression)) return false;
  return isReadOnlyField(node, code);
}

/** An assignment that copies whatever is read-only around its target. */
function assigned(target: ts.Node, value: string, show: PrintFixed, code: CheckedFile): string {
  if (ts.isNonNullExpression(target)) return assigned(target.expression, value, show, code);
  const isPart = ts.isElementAccessExpression(target) || ts.isPropertyAccessExpression(target);
  if (!isPart || !isReadOnly(target, code)) return `${show(target)} = ${value}`;
  const key = 'name' in target ? target.name.text : `[${show(target.argumentExpression)}]`;
  const copy = `{ ...${show(target.expression)}, ${key}: ${value} }`;
  return assigned(target.expression, copy, show, code);
}

const readOnly = (node: ts.Node) =>
  `\`${(ts.isNonNullExpression(node) ? node.expression : node).getText()}\` is read-only, so replace it with a copy.`;

const replaced = (target: ts.Node, why: string, code: CheckedFile, value: Fix['write']): Fix => ({
  why,
  write: (show) => assigned(target, value(show), show, code),
});

const listMethods: Fixer = (node, code) => {
  const call = matchMethodCall(node);
  if (!call || !isListField(call.owner, code)) return undefined;
  const { owner: list, name, given } = call;
  if (code.typeOf(list).getProperty(name)) return undefined;
  const items = (show: PrintFixed) => given.map(show).join(', ');
  const noSet = 'This is a list, because the state can hold no `Set`.';
  if (name === 'has' || name === 'contains') {
    return { why: noSet, write: (show) => `${show(list)}.includes(${items(show)})` };
  }
  if (name === 'sort' && !isUsedAsStatement(node)) {
    return { why: readOnly(list), write: (show) => `${show(list)}.toSorted(${items(show)})` };
  }
  const value = new Map<string, Fix['write']>([
    ['push', (show) => `[...${show(list)}, ${items(show)}]`],
    ['unshift', (show) => `[${items(show)}, ...${show(list)}]`],
    ['shift', (show) => `${show(list)}.slice(1)`],
    ['pop', (show) => `${show(list)}.slice(0, -1)`],
    ['splice', (show) => `${show(list)}.toSpliced(${items(show)})`],
    ['sort', (show) => `${show(list)}.toSorted(${items(show)})`],
    ['add', (show) => `[...new Set([...${show(list)}, ${items(show)}])]`],
    ['delete', (show) => `${show(list)}.filter((each) => each !== ${items(show)})`],
    ['clear', () => '[]'],
  ]).get(name);
  if (!value || !isUsedAsStatement(node) || isFixed(list, code)) return undefined;
  return replaced(list, name in Set.prototype ? noSet : readOnly(list), code, value);
};

/** A list of names as a Set or as a counter. */
const listValues: Fixer = (node, code) => {
  const { parent } = node;
  const noCount = 'This is a list of names, and not a number.';
  if (ts.isPropertyAccessExpression(node) && node.name.text === 'size') {
    const list = node.expression;
    if (isListField(list, code)) {
      return { why: 'A list has a `length`.', write: (show) => `${show(list)}.length` };
    }
  }
  if (ts.isBinaryExpression(parent) && /^[<>]=?$/.test(parent.operatorToken.getText())) {
    const name = ts.isPropertyAccessExpression(node) && isListField(node, code) && node.name;
    if (name) {
      return { why: noCount, write: (show) => `${show(node.expression)}.${show(name)}.length` };
    }
  }
  const { target: list } = matchMutation(node) ?? {};
  if (
    list &&
    ts.isElementAccessExpression(list) &&
    matchAssignment(node)?.right.getText() === 'true'
  ) {
    const { expression: names, argumentExpression: name } = list;
    const value = (show: PrintFixed) => `[...new Set([...${show(names)}, ${show(name)}])]`;
    if (isListField(names, code)) return replaced(names, 'This is a list of names.', code, value);
  }
  if (!list || !ts.isPropertyAccessExpression(list) || !isListField(list, code)) return undefined;
  const { right } = matchAssignment(node) ?? {};
  if (!right) {
    const message = listEnclosingParameters(node).find((each) =>
      code.typeOf(each).getProperty('from'),
    );
    const name = `${(message ? message.name : list.expression).getText()}.${message ? 'from' : 'id'}`;
    return replaced(list, noCount, code, (show) => `[...${show(list)}, ${name}]`);
  }
  if (/^[01]$/.test(right.getText())) {
    const names = right.getText() === '1' ? `${list.expression.getText()}.id` : '';
    return replaced(list, noCount, code, () => `[${names}]`);
  }
  if (!ts.isNewExpression(right) || right.expression.getText() !== 'Set') return undefined;
  const [items] = right.arguments ?? [];
  const isShort =
    items && ts.isArrayLiteralExpression(items) && /^\[[^,]*\]$/.test(items.getText());
  return replaced(list, 'This is a list, because the state can hold no `Set`.', code, (show) =>
    !items ? '[]' : isShort ? show(items) : `[...${show(right)}]`,
  );
};

export const explainRecordKeys = (record: ts.Node): string =>
  `\`${record.getText()}\` is a plain object with names as keys, and no array or \`Map\`.`;

/** A record with a value for each peer, or for each of the names that the student maps. */
function filled(
  record: ts.Node,
  value: ts.Node,
  code: CheckedFile,
  [peer = 'peer', ...more]: readonly string[] = [],
  names?: ts.Node,
): Fix | undefined {
  if (!ts.isPropertyAccessExpression(record) || !/Index$/.test(record.name.text)) return undefined;
  const peers = `${record.expression.getText()}.peers`;
  return replaced(
    record,
    explainRecordKeys(record),
    code,
    (show) =>
      `Object.fromEntries(${names ? show(names) : peers}.map((${[peer, ...more].join(', ')}) => [${peer}, ${show(value)}]))`,
  );
}

function without(record: ts.Node, key: ts.Node, why: string, code: CheckedFile): Fix {
  const name = key.getText() === 'key' ? 'each' : 'key';
  return replaced(
    record,
    why,
    code,
    (show) =>
      `Object.fromEntries(Object.entries(${show(record)}).filter(([${name}]) => ${name} !== ${show(key)}))`,
  );
}

const recordMethods: Fixer = (node, code) => {
  const call = matchMethodCall(node);
  if (!call || !isRecordField(call.owner, code) || call.name in Object.prototype) return undefined;
  const { owner: record, name, given } = call;
  const [key, value] = given;
  const why = explainRecordKeys(record);
  const [index] = code.checker.getIndexInfosOfType(code.typeOf(record));
  if (name === 'clear') return replaced(record, why, code, () => '{}');
  if (/^(keys|values|entries)$/.test(name)) {
    return { why, write: (show) => `Object.${name}(${show(record)})` };
  }
  if (key && name === 'fill') return filled(record, key, code);
  if (key && name === 'delete') return without(record, key, why, code);
  if (key && name === 'get') return { why, write: (show) => `${show(record)}[${show(key)}]` };
  if (key && name === 'has') {
    return { why, write: (show) => `Object.hasOwn(${show(record)}, ${show(key)})` };
  }
  if (key && value && name === 'set') {
    return index?.isReadonly
      ? replaced(
          record,
          why,
          code,
          (show) => `{ ...${show(record)}, [${show(key)}]: ${show(value)} }`,
        )
      : { why, write: (show) => `${show(record)}[${show(key)}] = ${show(value)}` };
  }
  if (!/^(filter|map|some|every|reduce|sort|toSorted)$/.test(name)) return undefined;
  const rest = (show: PrintFixed) =>
    /sort/i.test(name) && !key ? '(a, b) => a - b' : given.map(show).join(', ');
  return { why, write: (show) => `Object.values(${show(record)}).${name}(${rest(show)})` };
};

const recordValues: Fixer = (node, code) => {
  if (ts.isSpreadElement(node) && isRecordField(node.expression, code)) {
    return {
      why: explainRecordKeys(node.expression),
      write: (show) => `...Object.values(${show(node.expression)})`,
    };
  }
  const { left: record, right } = matchAssignment(node) ?? {};
  if (!record || !right || !isRecordField(record, code)) return undefined;
  if (/^(\[\]|new Map(<.*>)?\(\))$/.test(right.getText())) {
    return replaced(record, explainRecordKeys(record), code, () => '{}');
  }
  if (hasNumberType(right, code)) return filled(record, right, code);
  const { owner, name, given: [first] = [] } = matchMethodCall(right) ?? {};
  if (first && name === 'fill') return filled(record, first, code);
  if (!first || name !== 'map' || !ts.isArrowFunction(first) || ts.isBlock(first.body)) {
    return undefined;
  }
  const isNames = owner && code.typeOf(owner).getNumberIndexType() === code.checker.getStringType();
  const parameters = first.parameters.map((each) => each.name.getText());
  return filled(record, first.body, code, parameters, isNames ? owner : undefined);
};

const inPlace: Fixer = (node, code) => {
  if (ts.isDeleteExpression(node) && ts.isElementAccessExpression(node.expression)) {
    const { expression: record, argumentExpression: key } = node.expression;
    if (isReadOnly(node.expression, code)) return without(record, key, readOnly(record), code);
  }
  const { target, value } = matchMutation(node) ?? {};
  if (!target || !value || !isUsedAsStatement(node) || !isReadOnly(target, code)) return undefined;
  const owner = target.getChildAt(0);
  // The numbers of a log follow from its entries, and a list has no copy with keys.
  const type = code.typeOf(owner);
  if (type.isClass() || code.checker.isArrayType(type)) return undefined;
  return replaced(target, readOnly(owner), code, value);
};

/**
 * The type that a part of a write to a read-only record must have. In `record[key] = { field }`
 * and `record.set(key, { field })`, the parts are the key, the value, and the value's fields.
 */
function typeNeededInRecord(node: ts.Node, code: CheckedFile): ts.Type | undefined {
  const { checker, typeOf } = code;
  const { parent } = node;

  const isValueOfField = ts.isPropertyAssignment(parent) && parent.initializer === node;
  if (isValueOfField || ts.isShorthandPropertyAssignment(parent)) {
    const field = typeNeededInRecord(parent.parent, code)?.getProperty(parent.name.getText());
    return field && checker.getTypeOfSymbol(field);
  }

  const write = matchRecordWrite(ts.isElementAccessExpression(parent) ? parent.parent : parent);
  if (!write) return undefined;
  const [index] = checker.getIndexInfosOfType(typeOf(write.record));
  if (!index?.isReadonly) return undefined;

  if (node === write.key) return index.keyType;
  return node === write.value ? index.type : undefined;
}

/** `record[key] = value` or `record.set(key, value)` in its parts. */
function matchRecordWrite(node: ts.Node) {
  const call = matchMethodCall(node);
  if (call?.name === 'set') return { record: call.owner, key: call.given[0], value: call.given[1] };

  const { left, right } = matchAssignment(node) ?? {};
  if (!left || !ts.isElementAccessExpression(left)) return undefined;
  return { record: left.expression, key: left.argumentExpression, value: right };
}

/** The copy that we suggest for a read-only record would be refused if a part may be undefined. */
const missingInRecord: Fixer = (node, code) => {
  if (!ts.isLeftHandSideExpression(node)) return undefined;
  const needed = typeNeededInRecord(node, code);
  if (!needed) return undefined;

  const type = code.typeOf(node);
  const present = type.getNonNullableType();
  const fits = (each: ts.Type) => code.checker.isTypeAssignableTo(each, needed);
  if (fits(type) || !fits(present) || present.flags & ts.TypeFlags.Never) return undefined;

  const text = node.getText();
  const key = ts.isShorthandPropertyAssignment(node.parent) ? `${text}: ` : '';
  return {
    why: `\`${text}\` may be ${formatNullishTypes(type, code)}. Check for that first, and keep the \`!\` only if it can't happen here.`,
    write: () => `${key}${text}!`,
  };
};

export const collectionFixers: readonly Fixer[] = [
  listMethods,
  listValues,
  recordMethods,
  recordValues,
  inPlace,
  missingInRecord,
];
