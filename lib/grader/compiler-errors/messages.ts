// Fixes a message that is written out with the wrong fields, or as a string.

import ts from 'typescript';
import {
  suggestArguments,
  listImportableExports,
  formatImport,
  formatArguments,
  callSignatureOf,
} from './calls.ts';
import { messageTypeOf } from './field-holders.ts';
import type { CheckedFile, Fix, Fixer, PrintFixed } from './fix.ts';
import {
  isOptionalSymbol,
  matchMethodCall,
  listEnclosingParameters,
  unionMembers,
  formatFieldNames,
} from './fix.ts';
import { synonymsOf } from './names.ts';

/** A call of the one function of ours that makes this message of these values. The other fields that the student wrote stay. */
function madeBy(
  message: ts.Type,
  node: ts.ObjectLiteralExpression,
  kept: ReadonlyMap<string, Fix['write']>,
  code: CheckedFile,
): Fix | undefined {
  const makers = listImportableExports(code).filter(({ symbol }) => {
    const made =
      symbol.flags & ts.SymbolFlags.Value && callSignatureOf(symbol, code)?.getReturnType();
    return (
      made && messageTypeOf(made, code.checker) && code.checker.isTypeAssignableTo(made, message)
    );
  });
  const [maker] = makers;
  const signature = maker && callSignatureOf(maker.symbol, code);
  if (!signature || makers.some(({ symbol }) => symbol.name !== maker.symbol.name)) {
    return undefined;
  }
  const { name } = maker.symbol;
  const values = node.properties
    .filter(ts.isPropertyAssignment)
    .filter((each) =>
      signature.parameters.some((parameter) => parameter.name === each.name.getText()),
    )
    .map(({ initializer }) => initializer);
  const all = suggestArguments(signature, values, node, code);
  if (all.includes('…')) return undefined;
  const isFilledIn = (field: string) =>
    ['type', 'term'].includes(field) || signature.parameters.some((each) => each.name === field);
  const others = [...kept].flatMap(([field, write]) => (isFilledIn(field) ? [] : write));
  const isImported = code.checker.resolveName(name, node, ts.SymbolFlags.Value, true) !== undefined;
  return {
    why: `This message has more fields here than in Figure 2, and \`${name}\` fills them in.`,
    write(show) {
      const call = `${name}(${formatArguments(all, show)})`;
      return others.length === 0
        ? call
        : `{ ...${call}, ${others.map((each) => each(show)).join(', ')} }`;
    },
    ...(!isImported && { requiredImport: formatImport(maker, code) }),
  };
}

/** `act.broadcast('heartbeat')`, if only one message can be meant. */
function fromString(node: ts.StringLiteral, code: CheckedFile): Fix | undefined {
  const wanted = code.checker.getContextualType(node);
  const kinds = wanted ? unionMembers(wanted) : [];
  const kind = kinds.find(
    (each) => kinds.length === 1 || messageTypeOf(each, code.checker) === node.text,
  );
  const type = kind && messageTypeOf(kind, code.checker);
  if (!kind || !type) return undefined;
  const fields = kind
    .getProperties()
    .filter((each) => !isOptionalSymbol(each))
    .map(({ name }) => `${name}: ${name === 'type' ? `'${type}'` : '…'}`);
  return { why: 'A message is an object.', write: () => `{ ${fields.join(', ')} }` };
}

export const messageFixer: Fixer = (node, code) => {
  const call = matchMethodCall(node.parent);
  if (call && ts.isStringLiteral(node) && code.errorAt(node)) return fromString(node, code);
  if (!call || !ts.isObjectLiteralExpression(node) || node.properties.some(ts.isSpreadAssignment)) {
    return undefined;
  }
  const { checker, typeOf } = code;
  const given = new Map(node.properties.map((each) => [each.name?.getText() ?? '', each]));
  const body = typeOf(node.parent.getChildAt(0)).getCallSignatures()[0]?.parameters.at(-1);
  const kinds = (body ? unionMembers(checker.getTypeOfSymbol(body)) : []).filter((each) =>
    messageTypeOf(each, code.checker),
  );
  const event = listEnclosingParameters(node)
    .map((each) => messageTypeOf(typeOf(each), code.checker))
    .find(Boolean);
  const named = given.has('type')
    ? /['"](\w+)/.exec(given.get('type')?.getText() ?? '')?.[1]
    : call.name === 'reply'
      ? `${event}Reply`
      : undefined;
  const shared = (kind: ts.Type) =>
    kind.getProperties().filter(({ name }) => given.has(name)).length;
  const most = Math.max(...kinds.map(shared));
  const [kind, rival] = kinds.filter((each) =>
    given.has('type') || named !== undefined
      ? messageTypeOf(each, code.checker) === named
      : shared(each) === most,
  );
  if (!kind || rival) return undefined;
  const extra = [...given.keys()].filter((name) => !kind.getProperty(name));
  const renamed = new Map(
    extra.flatMap((name) =>
      synonymsOf(name)
        .filter((each) => kind.getProperty(each) && !given.has(each))
        .map((each) => [name, each] as const),
    ),
  );
  const kept = new Map<string, Fix['write']>();
  for (const [name, field] of given) {
    const meant = renamed.get(name);
    const value = ts.isPropertyAssignment(field) ? field.initializer : field;
    if (meant) kept.set(meant, (show) => `${meant}: ${show(value)}`);
    else if (!extra.includes(name)) kept.set(name, (show) => show(field));
  }
  const isSender = (name: string) => [name, ...synonymsOf(name)].includes('from');
  const fields = kind.getProperties();
  const missing = fields
    .filter((each) => !kept.has(each.name) && !isOptionalSymbol(each))
    .map(({ name }) => name);
  if (extra.length + missing.length === 0) return undefined;
  const open = missing.filter((name) => name !== 'type');
  // A field that has to go may be the student's name for one that a function of ours would fill in differently.
  const losesField = extra.some((name) => !renamed.has(name) && !isSender(name));
  const made = open.length > 0 && !losesField ? madeBy(kind, node, kept, code) : undefined;
  const type = messageTypeOf(kind, code.checker);
  const sender = extra.some(isSender)
    ? ' The receiver finds the sender in `from`, which is filled in for you.'
    : '';
  const write = (show: PrintFixed) => {
    const written = [...kept.values()].map((each) => each(show));
    const start = given.has('type') ? [] : [`type: '${type}'`];
    return `{ ${[...start, ...written, ...open.map((name) => `${name}: …`)].join(', ')} }`;
  };
  return (
    made ?? { why: `The fields of \`${type}\` are ${formatFieldNames(fields)}.${sender}`, write }
  );
};
