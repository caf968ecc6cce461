// Makes the mutants of an answer to an exercise: copies with one small edit to the code that the
// student wrote. Each kind of mutation is a function that lists its edits of one syntax node.

import ts from 'typescript';
import { countTodos } from '../../../lib/exercise/gaps.ts';
import { listDeclaredNames, parseTypeScript } from '../../../lib/exercise/typescript-ast.ts';
import { parseFile } from '../../generate/exercises/parsed-file.ts';
import { findReachedCode } from '../../generate/exercises/reached-code.ts';

/** `code` replaces a syntax node. `label` stands for it in the mutant's name. */
interface Edit {
  readonly code: string;
  readonly label?: string;
}

/** For each comparison, the operators that a mutant has instead. */
const shiftedComparisons: Readonly<Record<string, readonly string[]>> = {
  '<': ['<='],
  '<=': ['<'],
  '>': ['>='],
  '>=': ['>'],
  '===': ['<=', '>='],
  '!==': ['<', '>'],
};

const printer = ts.createPrinter({ removeComments: true });

/** Gives the same text for a solution's code and for its reformatted copy in the blank. */
const print = (node: ts.Node) =>
  printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile());

const operatorOf = (node: ts.Node) =>
  ts.isBinaryExpression(node) ? node.operatorToken.getText() : '';

function deleteStatement(node: ts.Node): Edit[] {
  const canGo =
    ts.isExpressionStatement(node) || ts.isIfStatement(node) || ts.isForOfStatement(node);
  return canGo && ts.isBlock(node.parent) ? [{ code: '', label: 'deleted' }] : [];
}

/** Replaces a condition with `true` and with `false`. */
function makeConstant(node: ts.Node): Edit[] {
  const { parent } = node;
  if (!ts.isExpression(node)) return [];

  // An operand only gets the value that makes it drop out. The other value, as in `false && x`,
  // would be the same as making the whole condition constant.
  const outerOperator = operatorOf(parent);
  if (outerOperator === '&&' || outerOperator === '||') {
    // In `a && b && c`, the parser's `a && b` is no operand of its own.
    if (operatorOf(node) === outerOperator) return [];
    return [{ code: outerOperator === '&&' ? 'true' : 'false' }];
  }

  const hasBooleanOperator = ['&&', '||', ...Object.keys(shiftedComparisons)].includes(
    operatorOf(node),
  );
  const isTested =
    ts.isIfStatement(parent) || (ts.isConditionalExpression(parent) && parent.condition === node);
  // As in `'is up': (me) => me.isUp`, or in `(me): boolean => me.isUp`.
  const isBodyOfPredicate =
    ts.isArrowFunction(parent) &&
    (ts.isPropertyAssignment(parent.parent) || parent.type?.getText() === 'boolean');
  const isCondition = hasBooleanOperator || isTested || isBodyOfPredicate;
  return isCondition ? [{ code: 'true' }, { code: 'false' }] : [];
}

/** Matches a node's ID, as in `reply.from` or `me.votedFor`. Nobody compares those by order. */
const nodeIdPattern = /\.(id|from|to|leaderId|votedFor)$/;

/**
 * Replaces a comparison's operator, unless it compares with a string, null, or undefined. The
 * compiler accepts `log.termAt(index) === term`, but refuses it with `<`. A student's cure is
 * `?? 0`, so the mutant has that, too.
 */
function shiftComparison(node: ts.Node): Edit[] {
  if (!ts.isBinaryExpression(node) || ts.isStringLiteral(node.right)) return [];
  if (['null', 'undefined'].includes(node.right.getText())) return [];
  if ([node.left, node.right].some((side) => nodeIdPattern.test(side.getText()))) return [];

  const isEquality = ['===', '!=='].includes(operatorOf(node));
  const orZero = (side: ts.Node) =>
    isEquality && !ts.isNumericLiteral(side) ? `(${side.getText()} ?? 0)` : side.getText();
  return (shiftedComparisons[operatorOf(node)] ?? []).map((operator) => ({
    code: `${orZero(node.left)} ${operator} ${orZero(node.right)}`,
    label: operator,
  }));
}

/**
 * Turns `copy?.term === me.currentTerm` into `copy != null`. With `true` in its place, the code
 * that follows would throw on a missing `copy`, and the tests would seem to notice the wrong term.
 */
function checkOnlyPresence(node: ts.Node): Edit[] {
  if (!ts.isBinaryExpression(node) || operatorOf(node) !== '===') return [];

  return [node.left, node.right]
    .filter((side) => ts.isPropertyAccessExpression(side))
    .filter(({ questionDotToken }) => questionDotToken)
    .map(({ expression }) => ({ code: `${print(expression)} != null` }));
}

/** Turns `x + 1` and `x - 1` into `x`. */
function dropOne(node: ts.Node): Edit[] {
  if (!ts.isBinaryExpression(node) || node.right.getText() !== '1') return [];
  return ['+', '-'].includes(operatorOf(node)) ? [{ code: print(node.left) }] : [];
}

/** Turns `log.termAt(index)` into `log.lastTerm`, which is the term of another entry. */
function useLastTerm(node: ts.Node): Edit[] {
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return [];

  const { expression: log, name } = node.expression;
  return name.text === 'termAt' ? [{ code: `${print(log)}.lastTerm` }] : [];
}

const mutations = [
  deleteStatement,
  makeConstant,
  shiftComparison,
  checkOnlyPresence,
  dropOne,
  useLastTerm,
];

const isPartOfRule = (node: ts.Node): node is ts.ObjectLiteralElementLike =>
  ts.isObjectLiteralElementLike(node) &&
  ['when', 'then', 'also', 'otherwise'].includes(node.name?.getText() ?? '');

const flatten = (node: ts.Node): ts.Node[] => [node, ...node.getChildren().flatMap(flatten)];

/** Names the function or the part of a rule that contains the node, such as `grantVote.when`. */
function placeOf(node: ts.Node): string {
  const file = node.getSourceFile();
  const statement = file.statements.find(({ end }) => end >= node.end);
  const [name = ''] = statement ? listDeclaredNames(statement) : [];
  const part = ts.findAncestor(node, isPartOfRule);
  if (part) return `${name}.${part.name?.getText()}`;

  // Where our solution has `when: refusedInTime`, the exercise has those conditions in the rule
  // itself. So such a constant is named after the place that uses it.
  const use = flatten(file).find(
    (each) => isPartOfRule(each) && each.getChildren().at(-1)?.getText() === name,
  );
  return use ? placeOf(use) : name;
}

/** Returns the whole file's text for each mutant of these declarations, by the mutant's name. */
function mutateDeclarations(declarations: Iterable<ts.Statement>): Map<string, string> {
  const mutants = new Map<string, string>();
  for (const node of [...declarations].flatMap(flatten)) {
    const { text } = node.getSourceFile();
    for (const { code, label = code } of mutations.flatMap((mutation) => mutation(node))) {
      let name = `${placeOf(node)}: ${print(node)} → ${label}`.replace(/\s+/g, ' ');
      while (mutants.has(name)) name += ' (again)';
      mutants.set(name, text.slice(0, node.getStart()) + code + text.slice(node.end));
    }
  }
  return mutants;
}

const statementsOf = (text: string) => parseTypeScript({ file: 'exercise.ts', text }).statements;

/** Like `mutateAnswer`, but edits all of a file. */
export const mutateFile = (text: string) => mutateDeclarations(statementsOf(text));

/** The text of each mutant, by a name such as `countVote.when: reply.voteGranted → true`. */
export function mutateAnswer(exercise: string, answer: string): Map<string, string> {
  const blankStatements = statementsOf(exercise);
  const answerFile = parseFile('exercise.ts', answer);
  const answerStatements = answerFile.source.statements;

  const namesWithTodo = blankStatements
    .filter((statement) => countTodos(statement.getText()) > 0)
    .flatMap(listDeclaredNames);
  const assigned = answerStatements.filter((statement) =>
    listDeclaredNames(statement).some((name) => namesWithTodo.includes(name)),
  );
  const reached = findReachedCode(answerFile, assigned);
  const used = answerStatements.filter((each) => reached.has(each));
  const mutants = mutateDeclarations(new Set([...assigned, ...used]));

  // An edit that also fits the blank exercise is to a line that we supply.
  for (const name of mutateDeclarations(blankStatements).keys()) mutants.delete(name);
  return mutants;
}
