// Suggests fixes for a student's function calls that don't compile: a missing import, or arguments
// that are missing, extra, or in the wrong order. For `majority()`, it explains that
// "`majority` takes `(me)`", and writes out the corrected call.
//
// mistakes.ts tries `callFixers` on the syntax tree of the student's file. messages.ts borrows the
// other exports, to suggest a call in place of a handwritten message. A fixer returns a fix for a
// node: `why` explains it, and `write` returns the new code, where `print` gives the text of an
// inner node with its own fixes applied. A student's rule gets the Raft node's state as `me`.

import ts from 'typescript';
import { resolvePackageImport } from '../../exercise/imports.ts';
import { listImportedPaths } from '../../exercise/module-outline.ts';
import { stateFile } from '../../chapter/files.ts';
import { errorCode } from './error-codes.ts';
import type { CheckedFile, Fix, Fixer, PrintFixed } from './fix.ts';
import {
  isProvidedSourceFile,
  matchMethodCall,
  enclosingParameterNames,
  unionMembers,
} from './fix.ts';
import { findFieldAmongOwners, guessIntendedField, isUndeclaredName } from './names.ts';

/** Something that one of our files exports, and that a student may import. */
interface Export {
  readonly symbol: ts.Symbol;
  /** The file's path from the root of the project, such as `lib/node/log.ts`. */
  readonly path: string;
}

interface Parameter {
  /** Undefined for a destructured parameter. */
  readonly name: string | undefined;
  readonly type: ts.Type;
  readonly isOptional: boolean | undefined;
}

/** An argument of a suggested call: one that the student has written, or code that we propose. */
type Argument = ts.Node | string;

/** Stands for an argument that we cannot guess, and that the student has to fill in. */
export const placeholder = '…';

/** Returns the path from the root for a file in a chapter's folder or in lib/node, and no other. */
function importablePathOf({ fileName }: ts.SourceFile): string | undefined {
  return /(?:^|\/)((?:chapters\/[^/]+|lib\/node)\/[^/]+)$/.exec(fileName)?.[1];
}

/** Returns `03-voting` for `chapters/03-voting/exercise.ts`. */
function chapterNameOf(file: ts.SourceFile): string {
  return importablePathOf(file)?.split('/')[1] ?? '';
}

/**
 * Lists what a student can import. Later chapters come first and lib last, because a chapter's
 * version of a function replaces the earlier ones.
 */
export function listImportableExports(code: CheckedFile): Export[] {
  const { program, checker } = code;
  const studentChapter = chapterNameOf(code.file);

  const importable = program.getSourceFiles().flatMap((file) => {
    const path = importablePathOf(file);
    const module = checker.getSymbolAtLocation(file);
    if (path === undefined || !module || !isProvidedSourceFile(file, code)) return [];

    // Apart from the state, the files of the student's own chapter are its solution.
    const isSolution =
      path.startsWith(`chapters/${studentChapter}/`) && path !== stateFile(studentChapter);
    if (isSolution) return [];

    const isDeclaredHere = ({ declarations }: ts.Symbol) =>
      declarations?.[0]?.getSourceFile() === file;
    return checker
      .getExportsOfModule(module)
      .filter(isDeclaredHere)
      .map((symbol) => ({ symbol, path }));
  });
  return importable.sort(byLatestChapter);
}

function byLatestChapter(one: Export, other: Export): number {
  // Chapter folders start with their number, so their paths sort in the order of the book.
  // The order is descending, so the empty key puts lib last.
  const sortKey = ({ path }: Export) => (path.startsWith('lib/') ? '' : path);
  if (sortKey(one) === sortKey(other)) return 0;
  return sortKey(one) > sortKey(other) ? -1 : 1;
}

/** Writes the import statement for a symbol, in the style of the file's other imports. */
export function formatImport({ symbol, path }: Export, { file }: CheckedFile): string {
  const importsFromPackage = listImportedPaths(file.text).some(
    (each) => resolvePackageImport(each) !== undefined,
  );
  const from = importsFromPackage ? `raft-notebook/${path}` : relativePath(path, file);
  const keyword = symbol.flags & ts.SymbolFlags.Value ? 'import' : 'import type';
  return `${keyword} { ${symbol.name} } from '${from}';`;
}

/** Turns a path from the root into one from the folder of the student's chapter. */
function relativePath(path: string, importer: ts.SourceFile): string {
  return path
    .replace(`chapters/${chapterNameOf(importer)}/`, './')
    .replace(/^chapters\//, '../')
    .replace(/^lib/, '../../lib');
}

/** Finds the export that an undeclared name refers to, unless a field of that name is meant. */
function findMissingImport(node: ts.Node, code: CheckedFile): Export | undefined {
  if (!isUndeclaredName(node, code) || guessIntendedField(node, code)) return undefined;
  return listImportableExports(code).find(({ symbol }) => symbol.name === node.text);
}

export const callSignatureOf = (symbol: ts.Symbol, { checker }: CheckedFile) =>
  checker.getTypeOfSymbol(symbol).getCallSignatures()[0];

function parametersOf(signature: ts.Signature, { checker }: CheckedFile): Parameter[] {
  return signature.parameters.map((symbol) => {
    const declaration = symbol.valueDeclaration;
    const type = checker.getTypeOfSymbol(symbol);
    const isOptional =
      declaration && ts.isParameter(declaration) && checker.isOptionalParameter(declaration);

    // The compiler calls a destructured parameter `__0`, `__1`, and so on.
    const name = symbol.name.startsWith('__') ? undefined : symbol.name;
    return { name, type, isOptional };
  });
}

/**
 * Chooses an argument for each parameter of a call at the node `at`. It takes the first unused
 * argument of the student's that has the right type, or else guesses one from what is in scope.
 */
export function suggestArguments(
  signature: ts.Signature,
  given: readonly ts.Expression[],
  at: ts.Node,
  code: CheckedFile,
): Argument[] {
  // Each parameter, from left to right, removes the argument that it takes from this set.
  const unmatched = new Set(given);
  const hasArgumentForEach = given.length >= signature.parameters.length;
  const hasSessions =
    findFieldAmongOwners(enclosingParameterNames(at), ['sessions'], code) !== undefined;

  const suggested: Argument[] = [];
  for (const parameter of parametersOf(signature, code)) {
    const match = [...unmatched].find((argument) => fitsType(argument, parameter.type, code));

    if (match) {
      unmatched.delete(match);
      suggested.push(match);
    } else if (!parameter.isOptional) {
      suggested.push(guessArgument(parameter, at, code));
    } else {
      // No argument fits this optional parameter. It is left out, but gets a placeholder in two
      // cases. First, the student seems to have passed it with the wrong type: they wrote enough
      // arguments for all parameters, and the earlier parameters have not taken them all.
      const seemsMistyped = hasArgumentForEach && unmatched.size > 0;

      // Second, it names a client, which matters once the node's state tracks clients' sessions.
      const namesClient =
        hasSessions && parameter.type.getNonNullableType().getProperty('client') !== undefined;
      if (seemsMistyped || namesClient) suggested.push(placeholder);
    }
  }
  return suggested;
}

/** Guesses the code for a required argument that the student has not passed. */
function guessArgument({ name, type }: Parameter, at: ts.Node, code: CheckedFile): string {
  const enclosing = enclosingParameterNames(at);

  // First, try an object that the rule has received, such as `me`. Not for a method, though: in
  // `send(…)`, the message that has arrived would fit, but it is not the one to send.
  if (isObjectType(type, code) && !matchMethodCall(at)) {
    const fitting = enclosing.find((each) => fitsType(each, type, code));
    if (fitting) return fitting.getText();
  }
  if (name === undefined) return placeholder;

  // Then try a variable with the parameter's name, and last a field, such as `message.term`.
  const variables = code.checker.getSymbolsInScope(at, ts.SymbolFlags.Variable);
  if (variables.some((variable) => variable.name === name)) return name;

  const field = findFieldAmongOwners(enclosing, [name], code);
  return field ? `${field.owner.getText()}.${name}` : placeholder;
}

/** An object literal fits any object type, so that a wrong field doesn't make it look misplaced. */
function fitsType(node: ts.Node, type: ts.Type, code: CheckedFile): boolean {
  if (ts.isObjectLiteralExpression(node)) return isObjectType(type, code);
  return code.checker.isTypeAssignableTo(code.typeOf(node), type);
}

/** True for an object type other than an array, and for a union of such types. */
function isObjectType(type: ts.Type, { checker }: CheckedFile): boolean {
  const objectFlags = ts.TypeFlags.Object | ts.TypeFlags.Intersection;
  return unionMembers(type).every(
    (member) => !checker.isArrayType(member) && (member.flags & objectFlags) !== 0,
  );
}

export const formatArguments = (all: readonly Argument[], print: PrintFixed) =>
  all.map((argument) => (typeof argument === 'string' ? argument : print(argument))).join(', ');

/** Fixes the arguments of a call, or adds them where a function is compared like a number. */
const fixArguments: Fixer = (node, code) => {
  const call = ts.isCallExpression(node) ? node : undefined;
  if (!call && !isComparedName(node)) return undefined;

  const callee = call?.expression ?? node;
  const missingImport = findMissingImport(callee, code);
  const signature = findPlainSignature(callee, missingImport, code);
  const given = call?.arguments ?? [];
  if (!signature || given.some(ts.isSpreadElement)) return undefined;

  // Is there anything wrong with the call?
  const parameters = parametersOf(signature, code);
  const hasTooMany = given.length > parameters.length;
  const firstOmitted = parameters[given.length];
  const hasTooFew = firstOmitted?.isOptional === false;
  const hasWrongCount = hasTooMany || hasTooFew;
  const hasWrongType = given.some(
    (argument) => code.errorAt(argument)?.code === errorCode.argumentNotAssignable,
  );
  if (!hasWrongCount && !hasWrongType && !missingImport) return undefined;

  // An argument with an error of its own has the type `any` and fits anywhere, so we can't tell
  // which one is missing until the student has fixed it.
  const suggested = suggestArguments(signature, given, node, code);
  const hasBrokenArgument = given.some(
    (argument) => code.typeOf(argument).flags & ts.TypeFlags.Any,
  );
  if (hasBrokenArgument && suggested.includes(placeholder)) return undefined;

  if (call && !isUsefulSuggestion(call, suggested, hasWrongCount)) return undefined;

  const fix: Fix = {
    why: `\`${callee.getText()}\` takes ${describeParameters(parameters, suggested, code)}.`,
    write(print) {
      // Without a call, this fix replaces the callee itself, so `print` would recurse forever.
      const name = call ? print(callee) : callee.getText();
      return `${name}(${formatArguments(suggested, print)})`;
    },
  };
  return missingImport ? { ...fix, requiredImport: formatImport(missingImport, code) } : fix;
};

/** True for `majority` in `votes >= majority`. If that is a function, its call was forgotten. */
function isComparedName(node: ts.Node): boolean {
  if (!ts.isIdentifier(node) || !ts.isBinaryExpression(node.parent)) return false;
  return ['<', '<=', '>', '>='].includes(node.parent.operatorToken.getText());
}

/** Returns the callee's signature, unless it is overloaded, generic, or built into JavaScript. */
function findPlainSignature(callee: ts.Node, missingImport: Export | undefined, code: CheckedFile) {
  const signatures = missingImport
    ? [callSignatureOf(missingImport.symbol, code)]
    : code.typeOf(callee).getCallSignatures();
  const [signature] = signatures;
  if (!signature || signatures.length > 1 || signature.typeParameters) return undefined;

  const declaredIn = signature.declaration?.getSourceFile();
  return declaredIn && !declaredIn.isDeclarationFile ? signature : undefined;
}

function isUsefulSuggestion(
  call: ts.CallExpression,
  suggested: readonly Argument[],
  hasWrongCount: boolean,
): boolean {
  const given = call.arguments;
  const changesNothing =
    suggested.length === given.length &&
    suggested.every((argument, index) => argument === given[index]);
  if (changesNothing) return false;
  if (hasWrongCount) return true;

  // The count is right, so we may reorder the arguments, or put in one of the rule's parameters.
  // But replacing one of the student's arguments with a mere guess would mislead.
  const parameterNames = enclosingParameterNames(call).map((name) => name.getText());
  const dropsArgument = given.some((argument) => !suggested.includes(argument));
  const addsGuess = suggested.some(
    (argument) => typeof argument === 'string' && !parameterNames.includes(argument),
  );
  return !(dropsArgument && addsGuess);
}

/** Returns text such as `(me, term, options?)` in backticks, or `no arguments`. */
function describeParameters(
  parameters: readonly Parameter[],
  suggested: readonly Argument[],
  { checker }: CheckedFile,
): string {
  if (parameters.length === 0) return 'no arguments';

  const nameOf = ({ name, type, isOptional }: Parameter, argument: Argument | undefined) => {
    if (name !== undefined) return name;

    // A destructured parameter has no name, so we show our guess for it, or else its kind.
    if (typeof argument === 'string' && !isOptional) return argument;
    return checker.isArrayType(type) ? 'list' : 'object';
  };
  const labels = parameters.map(
    (parameter, index) => nameOf(parameter, suggested[index]) + (parameter.isOptional ? '?' : ''),
  );
  return `\`(${labels.join(', ')})\``;
}

/** Adds the import for a name that one of our files exports, and leaves the code as it is. */
const fixMissingImport: Fixer = (node, code) => {
  const missingImport = findMissingImport(node, code);
  if (!missingImport) return undefined;

  return {
    why: '',
    write: () => node.getText(),
    requiredImport: formatImport(missingImport, code),
  };
};

/**
 * Fills in the rule's name where a student has written `todo()` to start that rule over. Outside a
 * rule, the name is left to the student.
 */
const fixEmptyTodo: Fixer = (node) => {
  if (!ts.isCallExpression(node) || node.expression.getText() !== 'todo') return undefined;
  if (node.arguments.length > 0) return undefined;

  const rule = ts.findAncestor(node, (ancestor) => findNameProperty(ancestor) !== undefined);
  const ruleName = findNameProperty(rule)?.initializer.getText() ?? `'${placeholder}'`;
  return {
    why: '`todo` needs the name of the rule as its argument.',
    write: () => `todo(${ruleName})`,
  };
};

/** Finds `name: …` in an object literal, such as the definition of a rule. */
function findNameProperty(node: ts.Node | undefined): ts.PropertyAssignment | undefined {
  if (!node || !ts.isObjectLiteralExpression(node)) return undefined;

  return node.properties
    .filter(ts.isPropertyAssignment)
    .find(({ name }) => name.getText() === 'name');
}

export const callFixers: readonly Fixer[] = [fixEmptyTodo, fixArguments, fixMissingImport];
