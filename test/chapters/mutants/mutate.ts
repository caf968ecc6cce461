// Makes the mutants of an answer to an exercise: copies with one small edit to the code that the student wrote.

import ts from 'typescript';
import { countTodos } from '../../../lib/exercise/gaps.ts';
import {
  listHelperStatements,
  listDeclaredNames,
  parseTypeScript,
} from '../../../lib/exercise/typescript-ast.ts';

/** `code` replaces a node. `label` stands for it in the mutant's name. */
interface Edit {
  readonly code: string;
  readonly label?: string;
}

const shiftedComparisons: Readonly<Record<string, readonly string[]>> = {
  '<': ['<='],
  '<=': ['<'],
  '>': ['>='],
  '>=': ['>'],
  '===': ['<=', '>='],
  '!==': ['<', '>'],
};

const operatorOf = (node: ts.Node) =>
  ts.isBinaryExpression(node) ? node.operatorToken.getText() : '';

function deleteStatement(node: ts.Node): Edit[] {
  const canGo =
    ts.isExpressionStatement(node) || ts.isIfStatement(node) || ts.isForOfStatement(node);
  return canGo && ts.isBlock(node.parent) ? [{ code: '', label: 'deleted' }] : [];
}

function fixCondition(node: ts.Node): Edit[] {
  const { parent } = node;
  if (!ts.isExpression(node)) return [];
  // An operand only drops out, because `false && x` is the same as fixing the whole condition.
  const around = operatorOf(parent);
  if (around === '&&' || around === '||')
    return operatorOf(node) === around ? [] : [{ code: String(around === '&&') }];
  const isCondition =
    ['&&', '||', ...Object.keys(shiftedComparisons)].includes(operatorOf(node)) ||
    ts.isIfStatement(parent) ||
    (ts.isConditionalExpression(parent) && parent.condition === node) ||
    (ts.isArrowFunction(parent) &&
      (ts.isPropertyAssignment(parent.parent) || parent.type?.getText() === 'boolean'));
  return isCondition ? [{ code: 'true' }, { code: 'false' }] : [];
}

/** The compiler refuses `log.termAt(index) < term`, and a student's cure is `?? 0`. So the mutant has that, too. */
function shiftComparison(node: ts.Node): Edit[] {
  if (!ts.isBinaryExpression(node) || ts.isStringLiteral(node.right)) return [];
  const [left, right] = [node.left.getText(), node.right.getText()];
  if (right === 'null' || right === 'undefined') return [];
  return (shiftedComparisons[operatorOf(node)] ?? []).map((operator) => ({
    code: `(${left} ?? 0) ${operator} (${right} ?? 0)`,
    label: operator,
  }));
}

function dropOne(node: ts.Node): Edit[] {
  if (!ts.isBinaryExpression(node) || node.right.getText() !== '1') return [];
  return ['+', '-'].includes(operatorOf(node)) ? [{ code: node.left.getText() }] : [];
}

const mutations = [deleteStatement, fixCondition, shiftComparison, dropOne];

const isPartOfRule = (node: ts.Node): node is ts.ObjectLiteralElementLike =>
  ts.isObjectLiteralElementLike(node) &&
  ['when', 'then', 'also', 'otherwise'].includes(node.name?.getText() ?? '');

const flatten = (node: ts.Node): ts.Node[] => [node, ...node.getChildren().flatMap(flatten)];

/** A function, or a part of a rule, such as `grantVote.when`. */
function placeOf(node: ts.Node): string {
  const file = node.getSourceFile();
  const [name = ''] = listDeclaredNames(file.statements.find(({ end }) => end >= node.end)!);
  const part = ts.findAncestor(node, isPartOfRule);
  if (part) return `${name}.${part.name?.getText()}`;
  // Where we write `when: refusedInTime`, the exercise has those conditions in the rule itself.
  const use = flatten(file).find(
    (each) => isPartOfRule(each) && each.getChildren().at(-1)?.getText() === name,
  );
  return use ? placeOf(use) : name;
}

function mutateDeclarations(declarations: Iterable<ts.Statement>): Map<string, string> {
  const mutants = new Map<string, string>();
  for (const node of [...declarations].flatMap(flatten)) {
    const { text } = node.getSourceFile();
    for (const { code, label = code } of mutations.flatMap((mutation) => mutation(node))) {
      let name = `${placeOf(node)}: ${node.getText()} → ${label}`.replace(/\s+/g, ' ');
      while (mutants.has(name)) name += ' (again)';
      mutants.set(name, text.slice(0, node.getStart()) + code + text.slice(node.end));
    }
  }
  return mutants;
}

const statementsOf = (text: string) => parseTypeScript({ file: 'exercise.ts', text }).statements;

export const mutateFile = (text: string) => mutateDeclarations(statementsOf(text));

/** The text of each mutant, by a name such as `countVote.when: reply.voteGranted → true`. */
export function mutateAnswer(exercise: string, answer: string): Map<string, string> {
  const given = statementsOf(exercise);
  const written = statementsOf(answer);
  const asked = given.filter((each) => countTodos(each.getText()) > 0).flatMap(listDeclaredNames);
  const answered = written
    .filter((each) => listDeclaredNames(each).some((name) => asked.includes(name)))
    .flatMap((each) => [each, ...listHelperStatements(each, written)]);
  const mutants = mutateDeclarations(new Set(answered));
  // An edit that also fits the blank exercise is to a line that we supply.
  for (const name of mutateDeclarations(given).keys()) mutants.delete(name);
  return mutants;
}
