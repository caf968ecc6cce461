// Fixes names: those that the paper or other Rafts have for our fields, those that lack their `me.`, and values such as roles.

import ts from 'typescript';
import { errorCode } from './error-codes.ts';
import type { CheckedFile, Fixer } from './fix.ts';
import {
  matchAssignment,
  isEquality,
  matchMethodCall,
  listEnclosingParameters,
  unionMembers,
} from './fix.ts';
import { formatWithZeroFallback } from './log.ts';

/** What a name may mean, the most likely first. It counts only where that field exists. */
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

const unknownName = [errorCode.unknownName, errorCode.misspelledName];
const unknownField = [errorCode.unknownProperty, errorCode.misspelledProperty];
const wrongType = [
  errorCode.notAssignable,
  errorCode.argumentNotAssignable,
  errorCode.namePossiblyUndefined,
  errorCode.objectPossiblyUndefined,
];

export const isUndeclaredName = (node: ts.Node, { errorAt }: CheckedFile): node is ts.Identifier =>
  ts.isIdentifier(node) && unknownName.includes(errorAt(node)?.code ?? 0);

/** The first of these nodes that has a field at one of these paths. */
export function findFieldAmongOwners(
  owners: readonly ts.Node[],
  paths: readonly string[],
  { checker }: CheckedFile,
) {
  for (const path of paths) {
    for (const owner of owners) {
      const type = path.split('.').reduce<ts.Type | undefined>((outer, name) => {
        const field = outer?.getProperty(name);
        return field && checker.getTypeOfSymbol(field);
      }, checker.getTypeAtLocation(owner));
      if (type) return { owner, path, type };
    }
  }
  return undefined;
}

/** The field that is meant by an unknown name or field. */
export function guessIntendedField(node: ts.Node, code: CheckedFile) {
  const around = () => listEnclosingParameters(node).map(({ name }) => name);
  if (isUndeclaredName(node, code)) {
    return findFieldAmongOwners(around(), [node.text, ...synonymsOf(node.text)], code);
  }
  if (!ts.isPropertyAccessExpression(node)) return undefined;
  const { expression: owner, name } = node;
  const error = code.errorAt(name);
  const isThis = owner.kind === ts.SyntaxKind.ThisKeyword;
  if (!unknownField.includes(error?.code ?? 0) && !(isThis && code.errorAt(owner))) {
    return undefined;
  }
  const said = ts.flattenDiagnosticMessageText(error?.messageText, '\n');
  const spelled = /Did you mean '(\w+)'/.exec(said)?.slice(1) ?? [];
  const own = findFieldAmongOwners([owner], synonymsOf(name.text), code);
  if (isThis) return findFieldAmongOwners(around(), [name.text, ...synonymsOf(name.text)], code);
  // A field of another parameter means something else, but an action is the same wherever a student looks for it.
  const isCalled = ts.isCallExpression(node.parent) && node.parent.expression === node;
  const action =
    isCalled && around().some((each) => each.getText() === owner.getText())
      ? findFieldAmongOwners(around(), [name.text, ...synonymsOf(name.text)], code)
      : undefined;
  return own ?? action ?? findFieldAmongOwners([owner], spelled, code);
}

/** In Figure 2, these are only ever a node's own state, although a message has a counterpart. */
const stateNames = ['currentTerm', 'commitIndex', 'matchIndex'];

/** Every field that a name without an owner could mean, such as the `term` of the message or of the node. */
function listMeanings(name: ts.MemberName, code: CheckedFile): string[] {
  const paths = [name.text, ...(stateNames.includes(name.text) ? [] : synonymsOf(name.text))];
  return listEnclosingParameters(name).flatMap((parameter) => {
    const field = findFieldAmongOwners([parameter.name], paths, code);
    return field ? `\`${field.owner.getText()}.${field.path}\`` : [];
  });
}

const fields: Fixer = (node, code) => {
  const { parent } = node;
  // The new name of a field is a fix of its own, so that other fixes can build on it.
  const whole = ts.isPropertyAccessExpression(parent) && parent.name === node ? parent : node;
  const meant = guessIntendedField(whole, code);
  if (!meant) return undefined;
  const name = `${meant.owner.getText()}.${meant.path}`;
  const why = `Here, \`${whole.getText()}\` is \`${name}\`.`;
  if (ts.isPropertyAccessExpression(whole) && whole.expression === meant.owner) {
    return node === whole ? undefined : { why, write: () => meant.path, kind: 'misspelling' };
  }
  const key = ts.isShorthandPropertyAssignment(parent) ? `${node.getText()}: ` : '';
  if (node !== whole) return undefined;
  const written = ts.isPropertyAccessExpression(node) ? node.name : node;
  const meanings = ts.isMemberName(written) ? listMeanings(written, code) : [];
  return meanings.length > 1
    ? { why: `\`${node.getText()}\` could be ${meanings.join(' or ')}.`, write: () => `${key}…` }
    : { why, write: () => key + name, kind: 'misspelling' };
};

/** The type that the place of a value asks for. */
function wantedAt(node: ts.Expression, { checker, typeOf }: CheckedFile): ts.Type | undefined {
  const { parent } = node;
  const both = isEquality(parent) ? parent : matchAssignment(parent);
  if (both) return both.right === node ? typeOf(both.left) : undefined;
  return checker.getContextualType(node);
}

/** `'Leader'`, `LEADER`, and `Role.Leader`. */
const constants: Fixer = (node, code) => {
  const isOfEnum = ts.isPropertyAccessExpression(node) && isUndeclaredName(node.expression, code);
  if (!ts.isStringLiteral(node) && !isOfEnum && !isUndeclaredName(node, code)) return undefined;
  const written = 'name' in node ? node.name.text : node.text;
  const letters = (text: string) => text.toLowerCase().replace(/[^a-z]/g, '');
  const wanted = wantedAt(node, code);
  const meant = (wanted ? unionMembers(wanted) : [])
    .filter((each) => each.isStringLiteral())
    .find(({ value }) => letters(value) === letters(written));
  if (!meant || (ts.isStringLiteral(node) && meant.value === written)) return undefined;
  return {
    why: `This is the string \`'${meant.value}'\`.`,
    write: () => `'${meant.value}'`,
    kind: 'misspelling',
  };
};

/** A value that is one step away from what its place asks for. */
const values: Fixer = (node, code) => {
  const { checker, typeOf, errorAt } = code;
  const { parent } = node;
  const isValue =
    ts.isIdentifier(node) ||
    ts.isPrefixUnaryExpression(node) ||
    ts.isPropertyAccessExpression(node) ||
    ts.isCallExpression(node);
  if (!isValue) return undefined;
  // The compiler complains about a value at the name that gets it.
  const isGiven =
    matchAssignment(parent)?.right === node ||
    ((ts.isPropertyAssignment(parent) || ts.isVariableDeclaration(parent)) &&
      parent.initializer === node);
  const error = errorAt(isGiven ? parent.getChildAt(0) : node);
  const wanted = wrongType.includes(error?.code ?? 0) ? wantedAt(node, code) : undefined;
  if (!wanted) return undefined;
  const type = typeOf(node);
  const fits = (each: ts.Type | undefined) => each && checker.isTypeAssignableTo(each, wanted);
  const text = node.getText();
  if (text === 'undefined' || text === '-1') {
    return fits(checker.getNullType())
      ? { why: 'None is `null` here.', write: () => 'null' }
      : undefined;
  }
  if (fits(type)) return undefined;
  if (/\.termAt\(.*\)$/.test(text)) {
    const why = '`termAt` is undefined if the log has no such entry.';
    return {
      why,
      write: (show) => formatWithZeroFallback(node.getChildren().map(show).join(''), node),
    };
  }
  if (fits(findFieldAmongOwners([node], ['id'], code)?.type)) {
    return { why: 'A node is known by its name.', write: () => `${text}.id` };
  }
  // What a log appends has a fix of its own.
  if (matchMethodCall(parent)?.name === 'append') return undefined;
  const item = checker.isArrayType(wanted) ? wanted.getNumberIndexType() : undefined;
  if (!item || !checker.isTypeAssignableTo(type, item)) return undefined;
  const why = `This must be a list${checker.isArrayType(item) ? ' of lists' : ''}.`;
  return { why, write: () => `[${text}]` };
};

export const nameFixers: readonly Fixer[] = [constants, fields, values];
