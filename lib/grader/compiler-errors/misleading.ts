// Fixes lines that compile, but don't do what they say.

import ts from 'typescript';
import { explainRecordKeys, isListField, isRecordField } from './collections.ts';
import { fixAssignmentInCondition } from './conditions.ts';
import type { Fixer } from './fix.ts';
import {
  isEquality,
  hasNumberType,
  isUsedAsStatement,
  matchMethodCall,
  unionMembers,
} from './fix.ts';
import { formatEntryAtCall, isLogExpression } from './log.ts';
import type { suspiciousLinePatterns } from './suspicious-lines.ts';

/** Whoever compares a value with both `null` and `undefined` has written a needless test, and no wrong one. */
const hasComparison = (node: ts.Node, left: string, right: string): boolean =>
  (isEquality(node) && node.left.getText() === left && node.right.getText() === right) ||
  node.getChildren().some((each) => hasComparison(each, left, right));

/** The fixers for code that compiles but misleads. Each sees only the lines that match its pattern in suspicious-lines.ts. */
export const misleadingCodeFixers: Readonly<Record<keyof typeof suspiciousLinePatterns, Fixer>> = {
  unused(node, code) {
    if (!ts.isCallExpression(node) || !isUsedAsStatement(node)) return undefined;
    let target = node.expression.getText() === 'applyCommand' ? node.arguments[0] : undefined;
    for (let call = matchMethodCall(node); call; call = matchMethodCall(call.owner)) {
      if (!/^(append|upTo|compactedTo|concat)$/.test(call.name)) return undefined;
      target =
        isLogExpression(call.owner, code) || isListField(call.owner, code) ? call.owner : undefined;
    }
    if (!target) return undefined;
    const { expression, arguments: given } = node;
    return {
      why: `This returns a new value, and leaves \`${target.getText()}\` as it is.`,
      write: (show) => `${show(target)} = ${show(expression)}(${given.map(show).join(', ')})`,
    };
  },

  assignedInTest: fixAssignmentInCondition,

  notCalled(node, { typeOf }) {
    if (!ts.isPropertyAccessExpression(node) || !isUsedAsStatement(node)) return undefined;
    if (typeOf(node).getCallSignatures().length === 0) return undefined;
    return { why: 'Without parentheses, this calls nothing.', write: () => `${node.getText()}()` };
  },

  inList(node, code) {
    const why = '`in` looks at the positions of a list, 0, 1, 2, and not at the names in it.';
    const { parent } = node;
    if (ts.isForInStatement(parent) && node.kind === ts.SyntaxKind.InKeyword) {
      const usesPosition = parent.statement.getText().includes(`${parent.expression.getText()}[`);
      return isListField(parent.expression, code) && !usesPosition
        ? { why, write: () => 'of' }
        : undefined;
    }
    if (!ts.isBinaryExpression(node) || node.operatorToken.kind !== ts.SyntaxKind.InKeyword) {
      return undefined;
    }
    if (!isListField(node.right, code) || hasNumberType(node.left, code)) return undefined;
    return { why, write: (show) => `${show(node.right)}.includes(${show(node.left)})` };
  },

  byPosition(node, code) {
    if (!ts.isPropertyAccessExpression(node) && !ts.isElementAccessExpression(node)) {
      return undefined;
    }
    const record = node.expression;
    if (!ts.isPropertyAccessExpression(record) || !isRecordField(record, code)) return undefined;
    const why = explainRecordKeys(record);
    if (ts.isPropertyAccessExpression(node)) {
      const isLength = /^(length|size)$/.test(node.name.text);
      return isLength
        ? { why, write: (show) => `Object.values(${show(record)}).length` }
        : undefined;
    }
    const { argumentExpression: position } = node;
    if (!hasNumberType(position, code)) return undefined;
    return {
      why,
      write: (show) => `${show(record)}[${show(record.expression)}.peers[${show(position)}]]`,
    };
  },

  listedEntry(node, code) {
    if (!ts.isElementAccessExpression(node)) return undefined;
    const { argumentExpression: index } = node;
    const call = matchMethodCall(node.expression);
    const isWhole = /\.(entriesFrom\(1\)|toJSON\(\))$/.test(node.expression.getText());
    // Whoever subtracts or starts at 0 knows how the list counts.
    if (!call || !isWhole || !isLogExpression(call.owner, code) || /-|^0$/.test(index.getText())) {
      return undefined;
    }
    return {
      why: 'This list counts from 0, but the indexes of the log count from 1.',
      write: (show) => formatEntryAtCall(show(call.owner), show(index), node),
    };
  },

  wrongNothing(node, { typeOf }) {
    const { parent } = node;
    if (!isEquality(parent) || parent.right !== node || parent.operatorToken.getWidth() < 3) {
      return undefined;
    }
    const nothings = unionMembers(typeOf(parent.left)).flatMap(({ flags }) =>
      flags & ts.TypeFlags.Null ? 'null' : flags & ts.TypeFlags.Undefined ? 'undefined' : [],
    );
    const written = node.getText();
    const [meant] = nothings;
    if (
      !meant ||
      !/^(null|undefined)$/.test(written) ||
      nothings.some((each) => each === written)
    ) {
      return undefined;
    }
    const around = ts.findAncestor(node, ts.isFunctionLike) ?? node.getSourceFile();
    if (hasComparison(around, parent.left.getText(), meant)) return undefined;
    return {
      why: `\`${parent.left.getText()}\` can be \`${meant}\`, but never \`${written}\`.`,
      write: () => meant,
    };
  },

  sortedAsText(node, { typeOf }) {
    const call = matchMethodCall(node);
    if (!call || !/^(sort|toSorted)$/.test(call.name) || call.given.length > 0) return undefined;
    const item = typeOf(call.owner).getNumberIndexType();
    if (!item || !(item.flags & ts.TypeFlags.NumberLike)) return undefined;
    return {
      why: 'By itself, `sort` compares numbers as text, so 10 comes before 9.',
      write: (show) => `${show(call.owner)}.${call.name}((a, b) => a - b)`,
    };
  },
};
