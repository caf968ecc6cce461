// Puts a complaint of the compiler into plain words, without the names of our types. Code in them stands between backticks.

import ts from 'typescript';
import { errorCode } from './error-codes.ts';
import type { CheckedFile } from './fix.ts';
import { isProvidedSourceFile, formatFieldNames } from './fix.ts';
import { findWrongField } from './wrong-field.ts';

export function describeCompilerDiagnostic(diagnostic: ts.Diagnostic, code: CheckedFile): string {
  const words = describeComplaint(diagnostic, code);
  const field = findWrongField(ts.flattenDiagnosticMessageText(diagnostic.messageText, '\n'));
  if (!field || words.includes(quoted(field.path))) return words;

  const [actual, expected] = [field.actual, field.expected].map(
    (type) => type && describeType(type, code),
  );
  if (actual === expected) return `${words} The mistake is in the field ${quoted(field.path)}.`;
  return `${words} The field ${quoted(field.path)} is ${actual}, but it must be ${expected}.`;
}

const describeType = (type: string, code: CheckedFile) =>
  kinds.get(type) ?? described(type, code) ?? quoted(type);

function describeComplaint(diagnostic: ts.Diagnostic, code: CheckedFile): string {
  const { start = 0, length = 0, messageText } = diagnostic;
  const { file } = code;
  const raw = ts.flattenDiagnosticMessageText(messageText, '\n');
  const kindOf = (type: string) => describeType(type, code);
  const node = findAstNodeAt(file, start);
  const name = node.getText();
  const access = ts.findAncestor(node, ts.isPropertyAccessExpression);
  const owner = access?.expression.getText() ?? '';
  const [, first = '', second = ''] = /'(.+?)'(?:[^']+'(.+?)'(?=[ .]|$))?/.exec(raw) ?? [];
  const meant = /Did you mean (?:to write )?'(.+)'\?/.exec(raw)?.[1];
  const guess = meant === undefined ? '' : ` Did you mean ${quoted(meant)}?`;
  const isCondition = ts.findAncestor(
    node,
    (each) => ts.isPropertyAssignment(each) && each.name.getText() === 'when',
  );

  const missing =
    /Property '(\w+)' is missing/.exec(raw)?.[1] ??
    /is missing the following properties from .*: (.+)/.exec(raw)?.[1];
  if (/^Type '.*' is missing .* from type 'Log'/.test(raw)) {
    return 'This must be a log, such as `Log.empty` or `Log.of(entries)`.';
  }
  if (/Type 'Log' is not assignable to type 'LogWrite'|types of '?(log\.)?upTo/i.test(raw)) {
    return 'Of the log, write only what changes: `log: { upTo, from, entries }` deletes all after `upTo`, and writes `entries` at `from`.';
  }
  if (missing?.startsWith('length, ')) return 'This must be a list.';
  if (missing !== undefined) {
    return `Something is missing here: ${missing.replace(/\b(?!and|more|\d)\w+/g, '`$&`').replace(/\.$/, '')}.`;
  }
  switch (diagnostic.code) {
    case errorCode.identifierExpected:
      return 'A name is missing here.';
    case errorCode.tokenExpected:
      return describeMissingToken(first, start, file);
    case errorCode.expressionExpected:
      return 'A value is missing here.';
    case errorCode.unknownName:
    case errorCode.misspelledName:
      return (
        unknownName(node, isCondition !== undefined) ??
        `Nothing here is called \`${name}\`.${guess}`
      );
    case errorCode.unknownProperty:
    case errorCode.misspelledProperty:
      if (owner === 'act' && name === 'reply') {
        return 'This rule does not always have a message to reply to. Use `act.send` or `act.broadcast`.';
      }
      if (
        access &&
        name in Array.prototype &&
        code.checker.isArrayType(code.typeOf(access.expression))
      ) {
        return `\`${owner}\` is read-only. Make a copy first, \`const copy = [...${owner}];\`, and use that.`;
      }
      return `\`${owner}\` has no \`${name}\`.${guess || describeAvailableFields(access && code.typeOf(access.expression))}`;
    case errorCode.readOnlyProperty:
      return isCondition
        ? 'A condition cannot change anything. To compare, write `===`.'
        : `\`${owner}.${name}\` is read-only.`;
    case errorCode.readOnlyIndex: {
      const record = ts.findAncestor(node, ts.isElementAccessExpression)?.expression.getText();
      return `\`${record}\` is read-only. Replace it with a copy that has the change.`;
    }
    case errorCode.excessProperty:
    case errorCode.misspelledExcessProperty:
      return `There is no field \`${name}\` here.${guess}`;
    case errorCode.noOverlap:
      return `These can never be equal: one is ${kindOf(first)}, and the other is ${kindOf(second)}.`;
    case errorCode.notAssignable:
    case errorCode.argumentNotAssignable:
    case errorCode.misspelledValue:
      if (/Type '(void|undefined)' is not assignable to type 'boolean'/.test(raw) && isCondition) {
        return 'A condition must return `true` or `false`. A function with braces needs `return` for that.';
      }
      if (isCondition && /type 'boolean'/.test(raw)) {
        return 'A condition must return `true` or `false`.';
      }
      if (kindOf(first) === kindOf(second)) {
        return `This is ${kindOf(first)}, but not of the kind that is needed here.`;
      }
      return `This is ${kindOf(first)}, but it must be ${kindOf(second)}.${guess || itsFields(node, start + length, code)}`;
    case errorCode.wrongArgumentCount:
      return raw.replace(
        /Expected (\S+) arguments, but got (\d+)/,
        (_, wanted: string, got: string) =>
          `This function takes ${wanted} argument${wanted === '1' ? '' : 's'}, not ${got}`,
      );
    case errorCode.notCallable:
      return 'This is no function, so it cannot be called.';
    default:
      // The lines after the first one follow the mistake into our types.
      return (raw.split('\n')[0] ?? '')
        .replace(
          /(?:\b(type|constraint|signature) )?(?<!\w)'(.+?)'(?=[ .,?]|$)/gi,
          (_, word: string | undefined, text: string) =>
            described(text, code) ?? `${word === undefined ? '' : `${word} `}${quoted(text)}`,
        )
        .replace(/^[a-z]/, (letter) => letter.toUpperCase());
  }
}

/** The compiler names the token that would let it read on. That is often not the one to write. */
function describeMissingToken(token: string, at: number, file: ts.SourceFile): string {
  // In `isLeader && me.role = 'leader'`, the expression seems to end before the `=`.
  const endsExpression = [',', ';', ')'].includes(token);
  if (endsExpression && /^=[^=>]/.test(file.text.slice(at, at + 2))) {
    return '`=` assigns, which is not possible here. To compare, write `===`.';
  }

  // After `holdsLease(me,`, the next condition seems to be another argument.
  const around = ts.findAncestor(
    findAstNodeAt(file, at),
    (each) => ts.isCallExpression(each) || ts.isObjectLiteralExpression(each) || ts.isBlock(each),
  );
  const isUnclosed = around && ts.isCallExpression(around) && around.arguments.end === around.end;
  if (token === ',' && isUnclosed) {
    const line = file.getLineAndCharacterOfPosition(around.arguments.pos).line + 1;
    return `A \`)\` is missing. The \`(\` after \`${around.expression.getText()}\` on line ${line} is never closed.`;
  }

  return `A ${quoted(token)} is missing here, or there is a mistake just before.`;
}

export function findAstNodeAt(node: ts.Node, at: number): ts.Node {
  const inner = ts.forEachChild(node, (each) =>
    each.pos <= at && at < each.end ? each : undefined,
  );
  return inner ? findAstNodeAt(inner, at) : node;
}

/** The compiler writes strings in double quotes, and the exercises in single ones. */
const quoted = (code: string) => `\`${code.replaceAll('"', "'")}\``;

const kinds = new Map([
  ['string', 'a string'],
  ['number', 'a number'],
  ['boolean', '`true` or `false`'],
  ['Role', "a role, such as `'follower'`"],
]);

/** Words for a type that is ours, or too long to read. Undefined for any other text. */
function described(type: string, code: CheckedFile): string | undefined {
  const [, some, nothing] = /^(.+) \| (null|undefined)$/.exec(type) ?? [];
  if (some) return `${kinds.get(some) ?? described(some, code) ?? quoted(some)} or \`${nothing}\``;
  const ours = code.program
    .getSourceFiles()
    .filter((file) => isProvidedSourceFile(file, code))
    .flatMap(({ statements }) => [...statements])
    .filter(
      (each) =>
        ts.isInterfaceDeclaration(each) ||
        ts.isTypeAliasDeclaration(each) ||
        ts.isClassDeclaration(each),
    )
    .map(({ name }) => name?.text);
  const words = type.replace(/"[^"]*"/g, '').split(/\W+/);
  if (!/[<{]|=>|\[\]$|\wState$/.test(type) && !words.some((word) => ours.includes(word))) {
    return undefined;
  }
  return shapes.find(([looks]) => looks.test(type))?.[1] ?? kinds.get(type) ?? 'an object';
}

const shapes: readonly (readonly [RegExp, string])[] = [
  [/^\(.*\) =>|^(Test|Action)</, 'a function'],
  [/\[\]$|^Configuration$/, 'a list'],
  [/^Set</, 'a `Set`'],
  [/^Map</, 'a `Map`'],
  [/^Log$/, 'a log'],
  [/^Entry$/, 'an entry'],
  [/^\w*Actions\w*</, '`act`'],
  [/^(Readonly<)?\w+State>?$/, 'the state of a node'],
  [/^BodyOf<|^Readonly<\{ type: /, 'a message: an object with a `type`'],
];

export function describeAvailableFields(type: ts.Type | undefined): string {
  const fields = type?.getProperties() ?? [];
  return fields.length === 0 || fields.length > 8 ? '' : ` It has ${formatFieldNames(fields)}.`;
}

/** The fields of the object that an argument has to be. The argument begins with this node, and has this end. */
function itsFields(node: ts.Node, end: number, { checker }: CheckedFile): string {
  const argument = ts.findAncestor(node, (each) => each.end >= end);
  if (!argument || !ts.isExpression(argument) || !ts.isCallExpression(argument.parent)) return '';
  const wanted = checker.getContextualType(argument)?.getNonNullableType();
  const fields = wanted && wanted.flags & ts.TypeFlags.Object ? wanted.getProperties() : [];
  return fields.length === 0 || fields.length > 8
    ? ''
    : ` That object has ${formatFieldNames(fields)}.`;
}

/** How to get a name that a rule has, but not in this place. */
function unknownName(node: ts.Node, isCondition: boolean): string | undefined {
  if (node.getText() !== 'act') return undefined;
  if (isCondition) return 'A condition cannot use `act`. Only an action can.';
  const action = ts.findAncestor(node, ts.isMethodDeclaration);
  const [me = 'me', event = 'event'] = action?.parameters.map((each) => each.getText()) ?? [];
  return `Add \`act\` as the third parameter: \`${action?.name.getText() ?? ''}(${me}, ${event}, act)\`.`;
}
