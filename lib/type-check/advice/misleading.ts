// Suggests fixes for lines of a student's code that compile, but don't do what they seem to do.
// There is no compiler error to go by, so each fixer runs on the lines that match its pattern in
// suspicious-lines.ts, and has to confirm the mistake itself.
//
// A fixer returns a fix for a syntax node, or undefined. The fix's `why` explains it, and `write`
// returns the new code. There, `print` gives the text of an inner node with its own fixes applied.

import ts from 'typescript';
import { explainRecordKeys, isListField, isRecordField } from './collections.ts';
import { fixAssignmentInCondition } from './conditions.ts';
import type { CheckedFile, Fix, Fixer } from './fix.ts';
import {
  isEquality,
  hasNumberType,
  isUsedAsStatement,
  matchMethodCall,
  unionMembers,
} from './fix.ts';
import { formatEntryAtCall, isLogExpression } from './log.ts';
import type { suspiciousLinePatterns } from './suspicious-lines.ts';

export const misleadingCodeFixers: Readonly<Record<keyof typeof suspiciousLinePatterns, Fixer>> = {
  unusedResult: fixUnusedResult,
  assignmentInTest: fixAssignmentInCondition,
  missingCall: fixMissingCall,
  inOperatorOnList: fixInOperatorOnList,
  recordAsArray: fixRecordAsArray,
  logIndexInArray: fixLogIndexInArray,
  wrongNullish: fixWrongNullish,
  sortedAsText: fixSortAsText,
};

/** Fixes the statement `me.log.append(entries);`, which drops the new log. */
function fixUnusedResult(node: ts.Node, code: CheckedFile): Fix | undefined {
  if (!ts.isCallExpression(node) || !isUsedAsStatement(node)) return undefined;
  const target = findValueToReassign(node, code);
  if (!target) return undefined;

  const { expression: callee, arguments: args } = node;
  return {
    why: `This call returns a new value, and does not change \`${target.getText()}\`.`,
    write: (print) => `${print(target)} = ${print(callee)}(${args.map(print).join(', ')})`,
  };
}

/** Finds `machine` in `applyCommand(machine, …)`, or `log` in `log.upTo(…).append(…)`. */
function findValueToReassign(node: ts.CallExpression, code: CheckedFile): ts.Node | undefined {
  if (node.expression.getText() === 'applyCommand') return node.arguments[0];

  let startOfChain: ts.Node | undefined;
  for (let call = matchMethodCall(node); call; call = matchMethodCall(call.owner)) {
    if (!['append', 'upTo', 'compactedTo', 'concat'].includes(call.name)) return undefined;
    startOfChain = call.owner;
  }
  if (!startOfChain) return undefined;

  const isCollection = isLogExpression(startOfChain, code) || isListField(startOfChain, code);
  return isCollection ? startOfChain : undefined;
}

/** Fixes the statement `act.restartElectionTimer;`. */
function fixMissingCall(node: ts.Node, { typeOf }: CheckedFile): Fix | undefined {
  if (!ts.isPropertyAccessExpression(node) || !isUsedAsStatement(node)) return undefined;
  if (typeOf(node).getCallSignatures().length === 0) return undefined;
  return {
    why: 'This function is not called, because the parentheses are missing.',
    write: () => `${node.getText()}()`,
  };
}

/** Fixes `for (const peer in me.peers)` and `id in me.votesGranted`. */
function fixInOperatorOnList(node: ts.Node, code: CheckedFile): Fix | undefined {
  const why = '`in` looks at the positions in an array (0, 1, 2, …), not at its values.';
  const { parent } = node;

  if (ts.isForInStatement(parent) && node.kind === ts.SyntaxKind.InKeyword) {
    // A loop whose body has `me.peers[…]` really wants the positions.
    const usesPosition = parent.statement.getText().includes(`${parent.expression.getText()}[`);
    if (!isListField(parent.expression, code) || usesPosition) return undefined;
    return { why, write: () => 'of' };
  }

  if (!ts.isBinaryExpression(node)) return undefined;
  if (node.operatorToken.kind !== ts.SyntaxKind.InKeyword) return undefined;
  if (!isListField(node.right, code) || hasNumberType(node.left, code)) return undefined;
  return { why, write: (print) => `${print(node.right)}.includes(${print(node.left)})` };
}

/** Fixes `me.matchIndex.length` and `me.matchIndex[0]`. That object's keys are node names. */
function fixRecordAsArray(node: ts.Node, code: CheckedFile): Fix | undefined {
  if (!ts.isPropertyAccessExpression(node) && !ts.isElementAccessExpression(node)) return undefined;
  const record = node.expression;
  if (!ts.isPropertyAccessExpression(record) || !isRecordField(record, code)) return undefined;
  const why = explainRecordKeys(record);

  if (ts.isPropertyAccessExpression(node)) {
    if (!['length', 'size'].includes(node.name.text)) return undefined;
    return { why, write: (print) => `Object.values(${print(record)}).length` };
  }

  const position = node.argumentExpression;
  if (!hasNumberType(position, code)) return undefined;
  return {
    why,
    write: (print) => `${print(record)}[${print(record.expression)}.peers[${print(position)}]]`,
  };
}

/** Fixes `me.log.entriesFrom(1)[index]`, which is off by one. */
function fixLogIndexInArray(node: ts.Node, code: CheckedFile): Fix | undefined {
  if (!ts.isElementAccessExpression(node)) return undefined;
  const { expression: array, argumentExpression: index } = node;

  const call = matchMethodCall(array);
  const listsAllEntries = /\.(entriesFrom\(1\)|toJSON\(\))$/.test(array.getText());
  if (!call || !listsAllEntries || !isLogExpression(call.owner, code)) return undefined;

  // A student who subtracts something, or writes `[0]`, knows that the array counts from 0.
  if (index.getText().includes('-') || index.getText() === '0') return undefined;
  return {
    why: 'Positions in this array start at 0, but log indexes start at 1.',
    write: (print) => formatEntryAtCall(print(call.owner), print(index), node),
  };
}

/** Fixes the `undefined` in `me.votedFor === undefined`, where it must be `null`, or vice versa. */
function fixWrongNullish(node: ts.Node, { typeOf }: CheckedFile): Fix | undefined {
  const { parent } = node;
  if (!isEquality(parent) || parent.right !== node) return undefined;

  // `==` and `!=` treat `null` and `undefined` alike.
  if (!['===', '!=='].includes(parent.operatorToken.getText())) return undefined;

  const written = node.getText();
  if (written !== 'null' && written !== 'undefined') return undefined;

  const possible = unionMembers(typeOf(parent.left))
    .filter(({ flags }) => flags & (ts.TypeFlags.Null | ts.TypeFlags.Undefined))
    .map(({ flags }) => (flags & ts.TypeFlags.Null ? 'null' : 'undefined'));
  const [intended] = possible;
  if (!intended || possible.includes(written)) return undefined;

  // If the function also tests for the intended value, as in `x === null || x === undefined`, then
  // this test is needless, but not wrong.
  const value = parent.left.getText();
  const scope = ts.findAncestor(node, ts.isFunctionLike) ?? node.getSourceFile();
  if (containsComparison(scope, value, intended)) return undefined;
  return {
    why: `\`${value}\` can be \`${intended}\`, but never \`${written}\`.`,
    write: () => intended,
  };
}

function containsComparison(node: ts.Node, left: string, right: string): boolean {
  const isMatch =
    isEquality(node) && node.left.getText() === left && node.right.getText() === right;
  return isMatch || node.getChildren().some((child) => containsComparison(child, left, right));
}

/** Fixes `numbers.sort()` without a comparator. */
function fixSortAsText(node: ts.Node, { typeOf }: CheckedFile): Fix | undefined {
  const call = matchMethodCall(node);
  if (!call || !['sort', 'toSorted'].includes(call.name) || call.args.length > 0) return undefined;

  const itemType = typeOf(call.owner).getNumberIndexType();
  if (!itemType || !(itemType.flags & ts.TypeFlags.NumberLike)) return undefined;
  return {
    why: 'Without a comparison function, `sort` compares numbers as strings, so 10 comes before 9.',
    write: (print) => `${print(call.owner)}.${call.name}((a, b) => a - b)`,
  };
}
