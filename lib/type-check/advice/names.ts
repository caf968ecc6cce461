// Suggests fixes for wrong names in a student's code: the name that the paper or another Raft has
// for one of our fields (`me.state` for `me.role`), a field without its owner (`currentTerm` for
// `me.currentTerm`), and a misspelled constant (`'Leader'`). It also fixes values that are nearly
// right, such as `me` for `me.id`.
//
// A fixer returns a fix for a syntax node, or undefined. The fix's `why` explains it, and `write`
// returns the new code. There, `print` gives the text of an inner node with its own fixes applied.

import ts from 'typescript';
import { errorCode } from './error-codes.ts';
import type { CheckedFile, Fix, Fixer } from './fix.ts';
import {
  matchAssignment,
  isEquality,
  matchMethodCall,
  enclosingParameterNames,
  unionMembers,
} from './fix.ts';
import { formatWithZeroFallback } from './log.ts';

/** The fields that a name may mean, the most likely first. Each applies only where it exists. */
const synonyms = new Map(
  Object.entries({
    state: ['role'],
    status: ['role'],
    term: ['currentTerm'],
    currentTerm: ['term'],
    candidateId: ['from', 'id'],
    leaderId: ['from'],
    followerId: ['from'],
    sender: ['from'],
    leader: ['leaderId'],
    currentLeader: ['leaderId'],
    votes: ['votesGranted'],
    votesReceived: ['votesGranted'],
    voteCount: ['votesGranted'],
    granted: ['voteGranted'],
    success: ['voteGranted'],
    commitIndex: ['leaderCommit'],
    matchIndex: ['lastIndex'],
    stateMachine: ['machine'],
    lastLogIndex: ['lastIndex', 'log.lastIndex'],
    lastLogTerm: ['lastTerm', 'log.lastTerm'],
    lastIncludedIndex: ['log.lastIncludedIndex'],
    lastIncludedTerm: ['log.lastIncludedTerm'],
    resetElectionTimer: ['restartElectionTimer'],
    resetHeartbeatTimer: ['restartHeartbeatTimer'],
  }),
);

export const synonymsOf = (name: string): readonly string[] => synonyms.get(name) ?? [];

/**
 * In Figure 2, these names always mean a node's state. So when one is written without an owner, we
 * don't suggest its synonym in a message.
 */
const stateOnlyNames = ['currentTerm', 'commitIndex', 'matchIndex'];

const unknownNameCodes = [errorCode.unknownName, errorCode.misspelledName];
const unknownFieldCodes = [errorCode.unknownProperty, errorCode.misspelledProperty];
const wrongTypeCodes = [
  errorCode.notAssignable,
  errorCode.argumentNotAssignable,
  errorCode.namePossiblyUndefined,
  errorCode.objectPossiblyUndefined,
];

export const nameFixers: readonly Fixer[] = [fixConstant, fixFieldName, fixNearlyRightValue];

export const isUndeclaredName = (node: ts.Node, { errorAt }: CheckedFile): node is ts.Identifier =>
  ts.isIdentifier(node) && hasCode(errorAt(node), unknownNameCodes);

const hasCode = (error: ts.Diagnostic | undefined, codes: readonly number[]): boolean =>
  error !== undefined && codes.includes(error.code);

/** For `me.log.lastIndex`, the owner may be `me`, and the path is then `log.lastIndex`. */
interface OwnedField {
  readonly owner: ts.Node;
  readonly path: string;
  readonly type: ts.Type;
}

/** Finds the first of the paths that any owner has, on the first owner that has it. */
export function findFieldAmongOwners(
  owners: readonly ts.Node[],
  paths: readonly string[],
  { checker }: CheckedFile,
): OwnedField | undefined {
  for (const path of paths) {
    for (const owner of owners) {
      const type = findTypeAtPath(checker.getTypeAtLocation(owner), path, checker);
      if (type) return { owner, path, type };
    }
  }
  return undefined;
}

function findTypeAtPath(ownerType: ts.Type, path: string, checker: ts.TypeChecker) {
  let type = ownerType;
  for (const name of path.split('.')) {
    const field = type.getProperty(name);
    if (!field) return undefined;
    type = checker.getTypeOfSymbol(field);
  }
  return type;
}

/** Guesses the field that a student means by an undeclared name, or by a wrong `owner.name`. */
export function guessIntendedField(node: ts.Node, code: CheckedFile): OwnedField | undefined {
  if (isUndeclaredName(node, code)) return findFieldOfParameters(node, code);
  if (!ts.isPropertyAccessExpression(node)) return undefined;

  const { expression: owner, name } = node;
  const error = code.errorAt(name);
  const isUnknownField = hasCode(error, unknownFieldCodes);

  // `this.term` means a field of a parameter, such as `me`. The compiler rejects either word.
  if (owner.kind === ts.SyntaxKind.ThisKeyword) {
    const isRejected = isUnknownField || code.errorAt(owner) !== undefined;
    return isRejected ? findFieldOfParameters(name, code) : undefined;
  }
  if (!isUnknownField) return undefined;

  const synonym = findFieldAmongOwners([owner], synonymsOf(name.text), code);
  if (synonym) return synonym;

  // A method may be called on the wrong parameter: `me.restartElectionTimer()` is a method of
  // `act`. We don't guess that for a data field, whose value on another parameter means something
  // else.
  const isCalled = ts.isCallExpression(node.parent) && node.parent.expression === node;
  const isMethodOfParameter =
    isCalled && enclosingParameterNames(node).some((each) => each.getText() === owner.getText());
  const method = isMethodOfParameter ? findFieldOfParameters(name, code) : undefined;
  if (method) return method;

  const errorText = ts.flattenDiagnosticMessageText(error?.messageText, '\n');
  const compilerGuess = /Did you mean '(\w+)'/.exec(errorText)?.[1];
  return compilerGuess ? findFieldAmongOwners([owner], [compilerGuess], code) : undefined;
}

/** Looks for a name, and then for its synonyms, in the parameters of the functions around it. */
function findFieldOfParameters(name: ts.MemberName, code: CheckedFile): OwnedField | undefined {
  const paths = [name.text, ...synonymsOf(name.text)];
  return findFieldAmongOwners(enclosingParameterNames(name), paths, code);
}

/** Fixes a field with the wrong name (`me.state`), the wrong owner (`this.term`), or no owner. */
function fixFieldName(node: ts.Node, code: CheckedFile): Fix | undefined {
  // For `me.state`, this fixer is called with the whole reference, and again with just `state`.
  // Only one of the two calls returns a fix.
  const { parent } = node;
  const isNameAfterDot = ts.isPropertyAccessExpression(parent) && parent.name === node;
  const reference = isNameAfterDot ? parent : node;
  const intended = guessIntendedField(reference, code);
  if (!intended) return undefined;

  const replacement = `${intended.owner.getText()}.${intended.path}`;
  const why = `Here, \`${reference.getText()}\` should be \`${replacement}\`.`;

  // If the owner is right, only the name after the dot is replaced. That leaves `owner.name` free
  // for another fix, which can build on this one.
  const hasRightOwner =
    ts.isPropertyAccessExpression(reference) && reference.expression === intended.owner;
  if (hasRightOwner) {
    return isNameAfterDot ? { why, write: () => intended.path, kind: 'misspelling' } : undefined;
  }

  // The owner is wrong or missing, so the whole reference is replaced.
  if (isNameAfterDot) return undefined;

  // The shorthand `{ term }` has to become `{ term: me.currentTerm }`.
  const key = ts.isShorthandPropertyAssignment(parent) ? `${node.getText()}: ` : '';
  const name = ts.isPropertyAccessExpression(node) ? node.name : node;
  const meanings = ts.isMemberName(name) ? listMeanings(name, code) : [];
  if (meanings.length > 1) {
    const choices = meanings.join(' or ');
    return { why: `\`${node.getText()}\` could mean ${choices}.`, write: () => `${key}…` };
  }
  return { why, write: () => key + replacement, kind: 'misspelling' };
}

/** Lists the fields that a bare name could mean: `term` is `me.currentTerm` or `request.term`. */
function listMeanings(name: ts.MemberName, code: CheckedFile): string[] {
  const alternatives = stateOnlyNames.includes(name.text) ? [] : synonymsOf(name.text);
  return enclosingParameterNames(name)
    .map((parameter) => findFieldAmongOwners([parameter], [name.text, ...alternatives], code))
    .filter((field) => field !== undefined)
    .map(({ owner, path }) => `\`${owner.getText()}.${path}\``);
}

/** Changes `'Leader'`, `LEADER`, and `Role.Leader` to `'leader'`, where that string is expected. */
function fixConstant(node: ts.Node, code: CheckedFile): Fix | undefined {
  const isEnumMember =
    ts.isPropertyAccessExpression(node) && isUndeclaredName(node.expression, code);
  if (!ts.isStringLiteral(node) && !isEnumMember && !isUndeclaredName(node, code)) return undefined;

  const expected = findExpectedType(node, code);
  if (!expected) return undefined;

  const written = ts.isPropertyAccessExpression(node) ? node.name.text : node.text;
  const lettersOf = (text: string) => text.toLowerCase().replace(/[^a-z]/g, '');
  const intended = unionMembers(expected)
    .filter((type) => type.isStringLiteral())
    .find(({ value }) => lettersOf(value) === lettersOf(written));
  if (!intended) return undefined;
  if (ts.isStringLiteral(node) && intended.value === written) return undefined;

  return {
    why: `This should be the string \`'${intended.value}'\`.`,
    write: () => `'${intended.value}'`,
    kind: 'misspelling',
  };
}

/** Fixes a value that a small change gives the expected type: `null`, `?? 0`, `.id`, or `[…]`. */
function fixNearlyRightValue(node: ts.Node, code: CheckedFile): Fix | undefined {
  const { checker, typeOf } = code;
  const isSimpleValue =
    ts.isIdentifier(node) ||
    ts.isPrefixUnaryExpression(node) ||
    ts.isPropertyAccessExpression(node) ||
    ts.isCallExpression(node);
  if (!isSimpleValue || !hasWrongType(node, code)) return undefined;

  const expected = findExpectedType(node, code);
  if (!expected) return undefined;
  const type = typeOf(node);
  const fits = (candidate: ts.Type) => checker.isTypeAssignableTo(candidate, expected);

  const text = node.getText();
  if (text === 'undefined' || text === '-1') {
    if (!fits(checker.getNullType())) return undefined;
    return { why: 'Here, `null` stands for no value.', write: () => 'null' };
  }
  if (fits(type)) return undefined;

  if (/\.termAt\(.*\)$/.test(text)) {
    return {
      why: '`termAt` returns `undefined` if the log has no entry at that index.',
      // `print(node)` would apply this fix again, so the node's children are printed instead.
      write: (print) => formatWithZeroFallback(node.getChildren().map(print).join(''), node),
    };
  }

  const idField = findFieldAmongOwners([node], ['id'], code);
  if (idField && fits(idField.type)) {
    return {
      why: 'The ID of the node is expected here, not the whole object.',
      write: () => `${text}.id`,
    };
  }
  return suggestList(node, type, expected, checker);
}

/** Wraps a value in `[…]`, if a list of such values is expected. */
function suggestList(
  value: ts.Node,
  type: ts.Type,
  expected: ts.Type,
  checker: ts.TypeChecker,
): Fix | undefined {
  // log.ts fixes the argument of `append`.
  if (matchMethodCall(value.parent)?.name === 'append') return undefined;

  const itemType = checker.isArrayType(expected) ? expected.getNumberIndexType() : undefined;
  if (!itemType || !checker.isTypeAssignableTo(type, itemType)) return undefined;

  const list = checker.isArrayType(itemType) ? 'an array of arrays' : 'an array';
  return { why: `This must be ${list}.`, write: () => `[${value.getText()}]` };
}

function hasWrongType(value: ts.Node, { errorAt }: CheckedFile): boolean {
  const { parent } = value;
  const isInitializer =
    (ts.isPropertyAssignment(parent) || ts.isVariableDeclaration(parent)) &&
    parent.initializer === value;
  const isAssigned = isInitializer || matchAssignment(parent)?.right === value;

  // The compiler reports an assigned value at the name that receives it.
  const error = errorAt(isAssigned ? parent.getChildAt(0) : value);
  return hasCode(error, wrongTypeCodes);
}

/** On the right of `=` or `===`, the expected type is that of the left side, once it is fixed. */
function findExpectedType(node: ts.Expression, code: CheckedFile): ts.Type | undefined {
  const { parent } = node;
  const operation = isEquality(parent) ? parent : matchAssignment(parent);
  if (!operation) return code.checker.getContextualType(node);
  return operation.right === node ? code.typeOf(operation.left) : undefined;
}
