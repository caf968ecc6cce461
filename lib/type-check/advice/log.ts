// Suggests fixes for code that treats a Log (lib/node/log.ts) as an array. A Log is immutable, and
// its indexes count from 1. It has no `length` and no `[index]` on purpose: with them, code that
// counts from 0 would compile, and be off by one. We can't be sure how a student counts, so the
// fixes say which indexes they mean. A "cut" is a position at which a student slices the log.
//
// A fixer returns a fix for a syntax node, or undefined. The fix's `why` explains it, and `write`
// returns the new code. There, `print` gives the text of an inner node with its own fixes applied.

import ts from 'typescript';
import type { CheckedFile, Fix, Fixer, MethodCall, PrintFixed } from './fix.ts';
import { matchAssignment, isUsedAsStatement, matchMethodCall, printAsOperand } from './fix.ts';

const countsFromOne = 'Log indexes start at 1, as in the paper, and the last index is `lastIndex`.';
const isImmutable =
  'A log cannot be changed in place. Its methods return a new log, which you must assign.';
const meaningOfUpTo = '`upTo(i)` keeps the entries up to and including index i, counting from 1.';

export const logFixers: readonly Fixer[] = [
  fixAssignment,
  fixEntryRead,
  fixLoopBounds,
  fixLength,
  fixArrayMethod,
  fixIteration,
];

/** Also true of `log.concat(…)` and `log.slice(0, …)`, which are logs once they are fixed. */
export function isLogExpression(node: ts.Node, code: CheckedFile): boolean {
  const call = matchMethodCall(node);
  if (call?.name === 'concat') return isLogExpression(call.owner, code);
  if (call?.name === 'slice' && isZero(call.args[0])) return isLogExpression(call.owner, code);

  const { symbol } = code.typeOf(node);
  return symbol?.valueDeclaration?.getSourceFile().fileName.endsWith('lib/node/log.ts') === true;
}

/** Fixes an assignment to a log's length, to one of its entries, or to the log itself. */
function fixAssignment(node: ts.Node, code: CheckedFile): Fix | undefined {
  const assignment = matchAssignment(node);
  if (!assignment) return undefined;
  const { left, right } = assignment;

  if (isLogLength(left, code)) {
    const writeCall = (print: PrintFixed) => `upTo(${formatIndexBeforeCut(right, print)})`;
    return suggestReassignment(left.expression, meaningOfUpTo, writeCall);
  }

  const entry = matchEntryAccess(left, code);
  if (entry) return fixEntryWrite(entry, right);

  return isLogExpression(left, code) ? fixNewValueOfLog(left, right, code) : undefined;
}

/** Fixes `log[index] = right`. Without an index, the student means to add an entry at the end. */
function fixEntryWrite({ log, index }: EntryAccess, right: ts.Node): Fix {
  if (!index) return suggestReassignment(log, isImmutable, (print) => `append([${print(right)}])`);
  return suggestReassignment(
    log,
    'A log entry cannot be overwritten. To replace an entry, truncate the log just before it, and append the new entry. This also deletes all later entries, so do it only if the terms conflict or the index is new.',
    (print) => `upTo(${printAsOperand(index, print)} - 1).append([${print(right)}])`,
  );
}

/** Fixes `log = log.slice(cut)`, `log = log.filter(…)`, `log = []`, and `log = [...log, entry]`. */
function fixNewValueOfLog(log: ts.Node, value: ts.Node, code: CheckedFile): Fix | undefined {
  const call = matchMethodCall(value);
  if (call?.name === 'slice' && isLogExpression(call.owner, code)) {
    const [cut, end] = call.args;
    if (cut && !end) return suggestCompaction(log, cut, call.owner);
  }
  if (call?.name === 'filter') return suggestReassignment(log, meaningOfUpTo, () => 'upTo(…)');
  if (!ts.isArrayLiteralExpression(value)) return undefined;

  const [first, ...newEntries] = value.elements;
  if (!first) {
    const why =
      'The log is a `Log` object, so you cannot assign an array to it. To delete all entries, use `upTo(0)`. To make the log start after a snapshot, use `compactedTo(index, term)`.';
    return suggestReassignment(log, why, () => 'upTo(0)');
  }
  if (!ts.isSpreadElement(first) || !isLogExpression(first.expression, code)) return undefined;

  // `print` would apply `fixIteration` to the spread log, so we take its text as it is.
  const oldLog = first.expression.getText();
  return {
    why: 'The log is a `Log` object, not an array, so add entries with `append`.',
    write: (print) => `${print(log)} = ${oldLog}.append(${formatAsList(newEntries, print)})`,
  };
}

/** Suggests `log = log.method(…)`, where `writeCall` writes the part after the last dot. */
function suggestReassignment(log: ts.Node, why: string, writeCall: Fix['write']): Fix {
  return { why, write: (print) => `${print(log)} = ${print(log)}.${writeCall(print)}` };
}

/** Suggests assigning to `log` what remains of `source` without the entries before the cut. */
function suggestCompaction(log: ts.Node, cut: ts.Expression, source: ts.Node): Fix {
  return {
    why: '`compactedTo(i, term)` discards the entries up to and including index i. The remaining entries keep their indexes.',
    write(print) {
      const target = print(log);
      const oldLog = print(source);
      const index = formatIndexBeforeCut(cut, print);
      return `${target} = ${oldLog}.compactedTo(${index}, ${target}.termAt(${index}) ?? 0)`;
    },
  };
}

interface EntryAccess {
  readonly log: ts.Expression;
  /** Absent if the student means the end of the log, as in `log.at(-1)` or `log[log.length]`. */
  readonly index?: ts.Expression | undefined;
  readonly why: string;
}

/** Fixes `log[index]`, `log[index].term`, and `log.entryAt(index).term`. */
function fixEntryRead(node: ts.Node, code: CheckedFile): Fix | undefined {
  const readsTerm = ts.isPropertyAccessExpression(node) && node.name.text === 'term';
  const access = readsTerm
    ? (matchUncheckedEntryAt(node.expression, code) ?? matchEntryAccess(node.expression, code))
    : matchEntryAccess(node, code);
  const isAssignedTo = matchAssignment(node.parent)?.left === node;
  if (!access || isAssignedTo) return undefined;

  const { log, index, why } = access;
  const write = (print: PrintFixed) => {
    if (!index) {
      // The student means the last entry.
      const logText = print(log);
      if (readsTerm) return `${logText}.lastTerm`;
      return formatEntryAtCall(logText, `${logText}.lastIndex`, node);
    }

    // `log[0]` means the first entry.
    const indexText = isZero(index) ? '1' : print(index);
    const logText = print(log);
    if (readsTerm) return formatWithZeroFallback(`${logText}.termAt(${indexText})`, node);
    return formatEntryAtCall(logText, indexText, node);
  };
  return { why, write };
}

/** Matches a `log.entryAt(index)` that the compiler rejects, because it may be undefined. */
function matchUncheckedEntryAt(node: ts.Node, code: CheckedFile): EntryAccess | undefined {
  if (!code.errorAt(node)) return undefined;
  const call = matchMethodCall(node);
  if (call?.name !== 'entryAt' || !isLogExpression(call.owner, code)) return undefined;
  return {
    log: call.owner,
    index: call.args[0],
    why: '`entryAt` returns `undefined` if the log has no entry at that index.',
  };
}

/** Matches `log[index]`, `log.at(index)`, or `log.get(index)`, and guesses the intended index. */
function matchEntryAccess(node: ts.Node, code: CheckedFile): EntryAccess | undefined {
  const lookup = matchLookup(node);
  if (!lookup || !isLogExpression(lookup.owner, code)) return undefined;
  const { owner: log, index } = lookup;

  const { base, offset } = splitOffset(index);
  // The end of the log is written as `-1`, `log.length`, or `log.length - 1`.
  const meansEnd = index.getText() === '-1' || (offset <= 0 && isLogLength(base, code));
  if (meansEnd) return { log, why: countsFromOne };

  // In `log[prevLogIndex - 1]`, the `- 1` only converts a log index to an array position.
  if (offset === -1 && namesEndOfPrefix(base)) {
    const why = 'Log indexes start at 1, as in the paper, so do not subtract 1.';
    return { log, index: base, why };
  }

  // `nextIndex - 1` is part of Raft, but any other `- 1` may be a conversion to an array position.
  const mayCountFromZero = offset === -1 && !/next/i.test(base.getText());
  const hint = mayCountFromZero
    ? ' If you wrote `- 1` only because arrays start at 0, remove it.'
    : '';
  return {
    log,
    index,
    why: `The log is a \`Log\` object, not an array. Its indexes start at 1, as in the paper.${hint}`,
  };
}

function matchLookup(node: ts.Node) {
  if (ts.isElementAccessExpression(node)) {
    return { owner: node.expression, index: node.argumentExpression };
  }
  const call = matchMethodCall(node);
  if (call?.name !== 'at' && call?.name !== 'get') return undefined;
  const [index] = call.args;
  return index && { owner: call.owner, index };
}

/** Writes the replacement for `node`, with a `!` unless the code around it handles undefined. */
export function formatEntryAtCall(log: string, index: string, node: ts.Node): string {
  const call = `${log}.entryAt(${index})`;
  return isUndefinedHandled(node) ? call : `${call}!`;
}

/** Adds `?? 0` to the term that replaces `node`, unless the code around it handles undefined. */
export function formatWithZeroFallback(term: string, node: ts.Node): string {
  if (isUndefinedHandled(node)) return term;
  const isOperand = ts.isBinaryExpression(node.parent) && !matchAssignment(node.parent);
  return isOperand ? `(${term} ?? 0)` : `${term} ?? 0`;
}

function isUndefinedHandled({ parent }: ts.Node): boolean {
  if (ts.isBinaryExpression(parent)) {
    return ['==', '===', '!=', '!==', '??', '&&', '||'].includes(parent.operatorToken.getText());
  }
  return (
    ts.isIfStatement(parent) ||
    ts.isPrefixUnaryExpression(parent) ||
    ts.isNonNullExpression(parent) ||
    ts.isOptionalChain(parent)
  );
}

/** Changes the `0` to `1`, and the `<` to `<=`, in `for (let i = 0; i < log.length; i++)`. */
function fixLoopBounds(node: ts.Node, code: CheckedFile): Fix | undefined {
  const loop = ts.findAncestor(node, ts.isForStatement);
  const test = loop?.condition;
  if (!test || !ts.isBinaryExpression(test)) return undefined;
  if (test.operatorToken.getText() !== '<' || !isLogLength(test.right, code)) return undefined;

  // The `0` and the test are separate nodes, so each of them gets its own fix.
  const isStartValue = isZero(node) && node.parent.parent === loop.initializer;
  if (isStartValue) return { why: countsFromOne, write: () => '1' };
  if (node !== test) return undefined;
  return { why: countsFromOne, write: (print) => `${print(test.left)} <= ${print(test.right)}` };
}

/** Changes both `log.length` and `log.length - 1` to `log.lastIndex`. */
function fixLength(node: ts.Node, code: CheckedFile): Fix | undefined {
  if (!ts.isExpression(node)) return undefined;
  const { base, offset } = splitOffset(node);
  if (!isLogLength(base, code) || offset > 0) return undefined;

  // `nextIndex` must be the index after the last entry. So in `nextIndex[peer] = log.length`, the
  // student counts a dummy entry at position 0, and the fix is `lastIndex + 1`.
  const assignedTo = matchAssignment(node.parent)?.left.getText() ?? '';
  const suffix = offset === 0 && /\bnextIndex\[/.test(assignedTo) ? ' + 1' : '';
  return { why: countsFromOne, write: (print) => `${print(base.expression)}.lastIndex${suffix}` };
}

/** Fixes the calls that would add entries to an array, remove them, or copy a range of them. */
function fixArrayMethod(node: ts.Node, code: CheckedFile): Fix | undefined {
  const call = matchMethodCall(node);
  if (!call || !isLogExpression(call.owner, code)) return undefined;
  const { owner: log, name, args } = call;

  switch (name) {
    case 'push':
      return suggestCall(node, log, isImmutable, (print) => `append(${formatAsList(args, print)})`);
    case 'pop':
      return suggestCall(node, log, meaningOfUpTo, (print) => `upTo(${print(log)}.lastIndex - 1)`);
    case 'concat':
    case 'append':
      return fixAppend(node, call, code);
    case 'splice':
    case 'truncate':
      return fixTruncation(node, call);
    case 'slice':
      return fixSlice(node, call);
    default:
      return undefined;
  }
}

function fixAppend(node: ts.Node, call: MethodCall, code: CheckedFile): Fix | undefined {
  const { owner: log, name, args } = call;
  const [first] = args;
  if (!first) return undefined;

  // An argument with a `term` is a single entry.
  const isList = (argument: ts.Node) =>
    !ts.isSpreadElement(argument) && !code.typeOf(argument).getProperty('term');
  const isAlreadyRight = name === 'append' && isList(first);
  if (isAlreadyRight) return undefined;

  const writeEntries = (print: PrintFixed) => {
    if (args.length === 1) return isList(first) ? print(first) : formatAsList(args, print);
    const items = args.map((each) => (isList(each) ? `...${print(each)}` : print(each)));
    return `[${items.join(', ')}]`;
  };
  const why = '`append` takes an array of entries.';
  return suggestCall(node, log, why, (print) => `append(${writeEntries(print)})`);
}

function fixTruncation(node: ts.Node, { owner: log, name, args }: MethodCall): Fix | undefined {
  const [start, count, ...newEntries] = args;
  if (!start) return undefined;

  const removesPrefix = name === 'splice' && isZero(start) && newEntries.length === 0;
  if (removesPrefix && count) return suggestCompaction(log, count, log);

  const why = count
    ? `${meaningOfUpTo} It does not take a count, because when you delete an entry, you must delete all later entries, too.`
    : meaningOfUpTo;
  return suggestCall(node, log, why, (print) => {
    const truncation = `upTo(${formatIndexBeforeCut(start, print)})`;
    if (newEntries.length === 0) return truncation;
    return `${truncation}.append(${formatAsList(newEntries, print)})`;
  });
}

function fixSlice(node: ts.Node, { owner: log, args }: MethodCall): Fix | undefined {
  const [start, end] = args;
  if (!start) return undefined;

  if (isZero(start) && end) {
    const writeCall = (print: PrintFixed) => `upTo(${formatIndexBeforeCut(end, print)})`;
    return suggestCall(node, log, meaningOfUpTo, writeCall);
  }

  const writeLimit = (print: PrintFixed) =>
    end ? `, ${print(end)} - ${printAsOperand(start, print)}` : '';
  return {
    why: '`entriesFrom(i, limit)` returns the entries starting at index i. Log indexes start at 1.',
    write: (print) =>
      `${print(log)}.entriesFrom(${formatIndexAfterCut(start, print)}${writeLimit(print)})`,
  };
}

/** Replaces `node` with a call on the log. If `node` drops its result, the new log is assigned. */
function suggestCall(node: ts.Node, log: ts.Node, why: string, writeCall: Fix['write']): Fix {
  if (!isUsedAsStatement(node)) {
    return { why, write: (print) => `${print(log)}.${writeCall(print)}` };
  }

  // The explanation must say, exactly once, why the result is assigned.
  const whyAssigned = why === isImmutable ? why : `${isImmutable} ${why}`;
  return suggestReassignment(log, whyAssigned, writeCall);
}

/** Fixes the log in `for (const entry of me.log)`, `...me.log`, or `me.log.filter(…)`. */
function fixIteration(node: ts.Node, code: CheckedFile): Fix | undefined {
  if (!isIterated(node)) return undefined;
  if (!ts.isPropertyAccessExpression(node) || !isLogExpression(node, code)) return undefined;
  return {
    why: 'The log is a `Log` object, not an array. `entriesFrom(1)` returns its entries as an array. Positions in that array start at 0, so they are not log indexes.',
    write: () => `${node.getText()}.entriesFrom(1)`,
  };
}

function isIterated(node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isPropertyAccessExpression(parent)) {
    return /^(filter|map|forEach|some|every|reduce|find(Last)?(Index)?)$/.test(parent.name.text);
  }
  return ts.isSpreadElement(parent) || (ts.isForOfStatement(parent) && parent.expression === node);
}

/**
 * Writes the last log index before a cut. A student may count from 0 or from 1, so we guess the
 * intended entry from the variable's name:
 *
 *   cut                                  last index before it   first index after it
 *   prevLogIndex, or prevLogIndex + 1    prevLogIndex           prevLogIndex + 1
 *   index, or index - 1                  index - 1              index
 *   index + 1                            index                  index + 1
 *
 * Here, `prevLogIndex` stands for any name that `namesEndOfPrefix` accepts.
 */
function formatIndexBeforeCut(cut: ts.Expression, print: PrintFixed): string {
  if (isZero(cut)) return '0';

  const { base, offset } = splitOffset(cut);
  if (offset === -1) return print(cut);
  if (offset === 1 || namesEndOfPrefix(base)) return print(base);
  return `${printAsOperand(cut, print)} - 1`;
}

/** Writes the first log index after a cut, which is 1 more than `formatIndexBeforeCut` gives. */
function formatIndexAfterCut(cut: ts.Expression, print: PrintFixed): string {
  if (isZero(cut)) return '1';

  const { base, offset } = splitOffset(cut);
  if (offset === 0 && namesEndOfPrefix(base)) return `${print(base)} + 1`;
  return print(offset === -1 ? base : cut);
}

/**
 * Whether an index names the last entry of a prefix of the log. However a student counts, they
 * mean to cut after such an entry. With any other index, we assume that they mean to cut before it.
 */
function namesEndOfPrefix(index: ts.Node): boolean {
  const names = /\b(prevLogIndex|commitIndex|leaderCommit|lastApplied|last(Included)?Index)$/;
  return names.test(index.getText());
}

/** Splits `index + 1` or `index - 1` into `index` and ±1. Anything else has the offset 0. */
function splitOffset(node: ts.Expression): { base: ts.Expression; offset: number } {
  if (ts.isBinaryExpression(node) && node.right.getText() === '1') {
    const operator = node.operatorToken.getText();
    if (operator === '+') return { base: node.left, offset: 1 };
    if (operator === '-') return { base: node.left, offset: -1 };
  }
  return { base: node, offset: 0 };
}

/** Writes the items `a, b` as `[a, b]`, and a lone `...entries` as `entries`. */
function formatAsList(items: readonly ts.Expression[], print: PrintFixed): string {
  const [first] = items;
  if (first && items.length === 1 && ts.isSpreadElement(first)) return print(first.expression);
  return `[${items.map(print).join(', ')}]`;
}

const isLogLength = (node: ts.Node, code: CheckedFile): node is ts.PropertyAccessExpression =>
  ts.isPropertyAccessExpression(node) &&
  ['length', 'size'].includes(node.name.text) &&
  isLogExpression(node.expression, code);

const isZero = (node: ts.Node | undefined) => node?.getText() === '0';
