// Fixes code that treats a Log as an array. A Log has no `length` and no `[index]` on purpose: with them, code that counts from 0
// would compile, and be off by one. For the same reason, each fix says which indexes it means.

import ts from 'typescript';
import type { CheckedFile, Fix, Fixer, PrintFixed } from './fix.ts';
import { matchAssignment, isUsedAsStatement, matchMethodCall, printAsOperand } from './fix.ts';

const fromOne = 'The log counts from 1, as in the paper, and its last index is `lastIndex`.';
const immutable = 'A log never changes in place, so assign the new one.';
const upTo = '`upTo(i)` keeps the entries up to and including index i, counting from 1.';

export function isLogExpression(node: ts.Node, code: CheckedFile): boolean {
  const call = matchMethodCall(node);
  if (call && (call.name === 'concat' || (call.name === 'slice' && isZero(call.given[0])))) {
    return isLogExpression(call.owner, code);
  }
  const { symbol } = code.typeOf(node);
  return symbol?.valueDeclaration?.getSourceFile().fileName.endsWith('lib/node/log.ts') === true;
}

const isZero = (node: ts.Node | undefined) => node?.getText() === '0';

/** `index - 1` as `index` and -1. */
function shifted(node: ts.Expression): readonly [base: ts.Expression, by: number] {
  if (!ts.isBinaryExpression(node) || node.right.getText() !== '1') return [node, 0];
  const by = { '+': 1, '-': -1 }[node.operatorToken.getText()];
  return by ? [node.left, by] : [node, 0];
}

/** These name the last entry of a prefix, so a cut comes after them, however a student counts. It comes before any other index. */
const endsPrefix = (node: ts.Node) =>
  /\b(prevLogIndex|commitIndex|leaderCommit|lastApplied|last(Included)?Index)$/.test(
    node.getText(),
  );

/** The last index before the place at which an array would be cut. */
function before(cut: ts.Expression, show: PrintFixed): string {
  const [base, by] = shifted(cut);
  if (isZero(cut)) return '0';
  if (endsPrefix(base) && by >= 0) return show(base);
  return by === 1 ? show(base) : by === -1 ? show(cut) : `${printAsOperand(cut, show)} - 1`;
}

/** The first index after that place. */
function after(cut: ts.Expression, show: PrintFixed): string {
  const [base, by] = shifted(cut);
  if (isZero(cut)) return '1';
  if (by === 0 && endsPrefix(base)) return `${show(base)} + 1`;
  return show(by === -1 ? base : cut);
}

function listOf(items: readonly ts.Expression[], show: PrintFixed): string {
  const [only] = items;
  if (only && items.length === 1 && ts.isSpreadElement(only)) return show(only.expression);
  return `[${items.map(show).join(', ')}]`;
}

const compacted = (log: ts.Node, cut: ts.Expression, from = log): Fix => ({
  why: '`compactedTo(i, term)` discards the entries up to and including index i. The others keep their indexes.',
  write: (show) =>
    `${show(log)} = ${show(from)}.compactedTo(${before(cut, show)}, ${show(log)}.termAt(${before(cut, show)}) ?? 0)`,
});

const isLength = (node: ts.Node, code: CheckedFile): node is ts.PropertyAccessExpression =>
  ts.isPropertyAccessExpression(node) &&
  /^(length|size)$/.test(node.name.text) &&
  isLogExpression(node.expression, code);

/** `log.length`, also as the end of a loop. */
const length: Fixer = (node, code) => {
  const loop = ts.findAncestor(node, ts.isForStatement);
  const test = loop?.condition;
  if (test && ts.isBinaryExpression(test) && test.operatorToken.getText() === '<') {
    const { left, right } = test;
    const isStart = isZero(node) && node.parent.parent === loop.initializer;
    if (isLength(right, code) && isStart) return { why: fromOne, write: () => '1' };
    if (isLength(right, code) && node === test) {
      return { why: fromOne, write: (show) => `${show(left)} <= ${show(right)}` };
    }
  }
  const [base, by] = ts.isExpression(node) ? shifted(node) : [node, 0];
  if (!isLength(base, code) || by > 0) return undefined;
  // Where an array begins with a dummy entry, its length is the index after the last one.
  const isNext =
    by === 0 && /\bnextIndex\[/.test(matchAssignment(node.parent)?.left.getText() ?? '');
  return {
    why: fromOne,
    write: (show) => `${show(base.expression)}.lastIndex${isNext ? ' + 1' : ''}`,
  };
};

/** The log and the index of `log[index]` or `log.at(index)`. Without an index, it is the last entry. */
function entryIn(node: ts.Node, code: CheckedFile) {
  const call = matchMethodCall(node);
  const [log, index] = ts.isElementAccessExpression(node)
    ? [node.expression, node.argumentExpression]
    : call && /^(at|get)$/.test(call.name)
      ? [call.owner, call.given[0]]
      : [];
  if (!log || !index || !isLogExpression(log, code)) return undefined;
  const [base, by] = shifted(index);
  if (index.getText() === '-1' || (by <= 0 && isLength(base, code))) return { log, why: fromOne };
  if (by === -1 && endsPrefix(base)) {
    return {
      log,
      index: base,
      why: 'The log counts from 1, as in the paper, so subtract nothing.',
    };
  }
  const doubt =
    by === -1 && !/next/i.test(base.getText())
      ? ' If `- 1` is there only because arrays count from 0, leave it out.'
      : '';
  return { log, index, why: `The log is no array, and counts from 1, as in the paper.${doubt}` };
}

/** Whether the code around a value is ready for undefined. */
function isTested({ parent }: ts.Node): boolean {
  if (ts.isBinaryExpression(parent)) {
    return /^([=!]==?|\?\?|&&|\|\|)$/.test(parent.operatorToken.getText());
  }
  return (
    ts.isIfStatement(parent) ||
    ts.isPrefixUnaryExpression(parent) ||
    ts.isNonNullExpression(parent) ||
    ts.isOptionalChain(parent)
  );
}

/** `?? 0` after a term, unless the code is ready for a missing one. */
export function formatWithZeroFallback(term: string, node: ts.Node): string {
  if (isTested(node)) return term;
  return ts.isBinaryExpression(node.parent) && !matchAssignment(node.parent)
    ? `(${term} ?? 0)`
    : `${term} ?? 0`;
}

export const formatEntryAtCall = (log: string, index: string, node: ts.Node): string =>
  `${log}.entryAt(${index})${isTested(node) ? '' : '!'}`;

/** `log[index]` and `log[index].term`. */
const reading: Fixer = (node, code) => {
  const isTerm = ts.isPropertyAccessExpression(node) && node.name.text === 'term';
  const call =
    isTerm && code.errorAt(node.expression) ? matchMethodCall(node.expression) : undefined;
  const found =
    call?.name === 'entryAt' && isLogExpression(call.owner, code)
      ? { log: call.owner, index: call.given[0], why: 'The log may have no entry at that index.' }
      : entryIn(isTerm ? node.expression : node, code);
  if (!found || matchAssignment(node.parent)?.left === node) return undefined;
  const { log, index, why } = found;
  const write = (show: PrintFixed) => {
    const at = index && (isZero(index) ? '1' : show(index));
    if (!isTerm) return formatEntryAtCall(show(log), at ?? `${show(log)}.lastIndex`, node);
    return at
      ? formatWithZeroFallback(`${show(log)}.termAt(${at})`, node)
      : `${show(log)}.lastTerm`;
  };
  return { why, write };
};

/** Assignments to a log, to its length, and to one of its entries. */
const assigning: Fixer = (node, code) => {
  const { left, right } = matchAssignment(node) ?? {};
  if (!left || !right) return undefined;
  const becomes = (log: ts.Node, why: string, calls: (show: PrintFixed) => string): Fix => ({
    why,
    write: (show) => `${show(log)} = ${show(log)}.${calls(show)}`,
  });
  if (isLength(left, code)) {
    return becomes(left.expression, upTo, (show) => `upTo(${before(right, show)})`);
  }
  const { log, index } = entryIn(left, code) ?? {};
  if (log && !index) return becomes(log, immutable, (show) => `append([${show(right)}])`);
  if (log && index) {
    return becomes(
      log,
      'To replace an entry, cut the log before it, and append. That also deletes all later entries, so do it only if the terms conflict or the index is new.',
      (show) => `upTo(${printAsOperand(index, show)} - 1).append([${show(right)}])`,
    );
  }
  if (!isLogExpression(left, code)) return undefined;
  const call = matchMethodCall(right);
  const [cut, end] = call?.name === 'slice' && isLogExpression(call.owner, code) ? call.given : [];
  if (cut && !end) return compacted(left, cut, call?.owner);
  if (call?.name === 'filter') return becomes(left, upTo, () => 'upTo(…)');
  if (!ts.isArrayLiteralExpression(right)) return undefined;
  const [first, ...rest] = right.elements;
  if (!first) {
    const why =
      'The log is no array. `upTo(0)` deletes all entries, and `compactedTo(index, term)` lets it continue after a snapshot.';
    return becomes(left, why, () => 'upTo(0)');
  }
  if (!ts.isSpreadElement(first) || !isLogExpression(first.expression, code)) return undefined;
  return {
    why: 'The log is no array.',
    write: (show) => `${show(left)} = ${first.expression.getText()}.append(${listOf(rest, show)})`,
  };
};

/** The methods of arrays that add or remove entries. */
const methods: Fixer = (node, code) => {
  const call = matchMethodCall(node);
  if (!call || !isLogExpression(call.owner, code)) return undefined;
  const { owner: log, name, given } = call;
  const [first, second, ...items] = given;
  const gives = (why: string, calls: (show: PrintFixed) => string): Fix => ({
    why: isUsedAsStatement(node) && why !== immutable ? `${immutable} ${why}` : why,
    write: (show) =>
      `${isUsedAsStatement(node) ? `${show(log)} = ` : ''}${show(log)}.${calls(show)}`,
  });
  if (name === 'push') return gives(immutable, (show) => `append(${listOf(given, show)})`);
  if (name === 'pop') return gives(upTo, (show) => `upTo(${show(log)}.lastIndex - 1)`);
  if (!first) return undefined;
  const isOneEntry = code.typeOf(first).getProperty('term') !== undefined;
  if (name === 'concat' || (name === 'append' && (isOneEntry || ts.isSpreadElement(first)))) {
    const isList = (each: ts.Node) =>
      !ts.isSpreadElement(each) && !code.typeOf(each).getProperty('term');
    const joined = (show: PrintFixed) =>
      given.map((each) => `${isList(each) ? '...' : ''}${show(each)}`).join(', ');
    return gives('`append` takes a list of entries.', (show) =>
      second
        ? `append([${joined(show)}])`
        : `append(${isList(first) ? show(first) : listOf(given, show)})`,
    );
  }
  if (name === 'splice' && isZero(first) && second && items.length === 0) {
    return compacted(log, second);
  }
  if (name === 'splice' || name === 'truncate') {
    const more = (show: PrintFixed) => (items.length > 0 ? `.append(${listOf(items, show)})` : '');
    const why = second
      ? `${upTo} It takes no count, because all later entries have to go, too.`
      : upTo;
    return gives(why, (show) => `upTo(${before(first, show)})${more(show)}`);
  }
  if (name !== 'slice') return undefined;
  if (isZero(first) && second) return gives(upTo, (show) => `upTo(${before(second, show)})`);
  const limit = (show: PrintFixed) =>
    second ? `, ${show(second)} - ${printAsOperand(first, show)}` : '';
  return {
    why: '`entriesFrom(i, limit)` lists the entries from index i on, counting from 1.',
    write: (show) => `${show(log)}.entriesFrom(${after(first, show)}${limit(show)})`,
  };
};

/** A loop over a log, and the other methods of arrays. */
const listing: Fixer = (node, code) => {
  const { parent } = node;
  const isListed = ts.isPropertyAccessExpression(parent)
    ? /^(filter|map|forEach|some|every|reduce|find(Last)?(Index)?)$/.test(parent.name.text)
    : ts.isSpreadElement(parent) || (ts.isForOfStatement(parent) && parent.expression === node);
  if (!isListed || !ts.isPropertyAccessExpression(node) || !isLogExpression(node, code)) {
    return undefined;
  }
  return {
    why: 'The log is no array. `entriesFrom(1)` lists its entries, but positions in that list count from 0, and are not indexes of the log.',
    write: () => `${node.getText()}.entriesFrom(1)`,
  };
};

export const logFixers: readonly Fixer[] = [assigning, reading, length, methods, listing];
