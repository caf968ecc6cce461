// Generates the code of a chapter's blank exercise from its solution. Each assigned rule gets todos
// (blank-rule.ts), and the blank keeps only the code that the node still needs (reached-code.ts).
// exercises.ts prepares the solution of one of the book's chapters, and own-blank.ts an
// instructor's.
//
// Of a secret solution, nothing else stays. A public one also keeps the comments outside its rules,
// and the imports and constants that our answers use, because they help the student.

import ts from 'typescript';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { listGaps, toRuleIdentifier } from '../../../lib/exercise/gaps.ts';
import { listImports, printImports } from '../../../lib/exercise/merge-sources.ts';
import { isExported, listDeclaredNames } from '../../../lib/exercise/typescript-ast.ts';
import type { BlankCode } from './blank-rule.ts';
import { blankRule, formatTodo, isActionName, quote } from './blank-rule.ts';
import type { Constant, ParsedFile } from './parsed-file.ts';
import { keyOf, listDescendants, printCode, refusalAt } from './parsed-file.ts';
import {
  findContainer,
  findDeclaredType,
  findReachedCode,
  isOptionalPart,
  listMembers,
  listNamedParts,
  listWholeStatement,
} from './reached-code.ts';

export interface Solution {
  readonly file: ParsedFile;
  readonly constants: readonly Constant[];
  /** The constant that holds the chapter's node. */
  readonly node: Constant;
  /** The names that other files import from the blank. An object among them keeps all members. */
  readonly namesInUse?: readonly string[];
}

export interface Blank {
  /** The imports, without that of `todo`. */
  readonly imports: string;
  /** The text of each statement that stays, in the order of the solution. */
  readonly declarations: ReadonlyMap<ts.Statement, string>;
  /** The parts of the solution that the blank copies. */
  readonly kept: ReadonlySet<ts.Node>;
  /** The code that has become todos, and the parts that it needs. */
  readonly answers: ReadonlySet<ts.Node>;
  /** The exports that keep their code. */
  readonly exportedNames: readonly string[];
}

/** Throws UsageError, with the place, if the solution can't be blanked. */
export function buildBlank(chapter: Chapter, solution: Solution): Blank {
  const { file, constants, node, namesInUse = [] } = solution;
  const { statements } = file.source;
  const rules = blankAssignedRules(chapter, solution);
  const helpers = findTaskHelpers(chapter, solution, [...rules.keys()]);
  const isBlanked = (part: ts.Node) => rules.has(part) || helpers.todoByBody.has(part);

  const hidden = [...rules.values()].flatMap((each) => each.hidden);
  const answers = findReachedCode(file, [...hidden, ...helpers.todoByBody.keys()]);
  const roots = [
    node.statement,
    ...[...rules].flatMap(([statement, { copied }]) => [statement, ...copied]),
    ...helpers.statements.flatMap((statement) => listWholeStatement(file, statement)),
    ...(chapter.isSecret ? [] : [...answers].filter(isSupplyForAnswers)),
  ];

  const needed = findNeededCode(file, roots, isBlanked);
  const usedElsewhere = statements
    .filter((each) => needed.has(each) && !rules.has(each))
    .filter((each) => listDeclaredNames(each).some((name) => namesInUse.includes(name)))
    .flatMap((each) => listWholeStatement(file, each));
  const kept = findNeededCode(file, [...roots, ...usedElsewhere], isBlanked);

  const print = (statement: ts.Statement) => {
    const value = constants.find((each) => each.statement === statement)?.value;
    const isGiven = chapter.node.rules.some(
      (rule) => rule === value && chapter.given?.includes(rule.name),
    );
    const code = printCode(statement, {
      hasComments: !chapter.isSecret,
      edit: (part) => helpers.todoByBody.get(part) ?? omitUnreached(file, part, kept),
    });
    return isGiven ? `// Given: you don't have to change this rule.\n${code}` : code;
  };

  const hasAllItsCode = (statement: ts.Statement) =>
    kept.has(statement) && !listDescendants(statement).some(isBlanked);
  return {
    imports: printReachedImports(file, kept),
    declarations: new Map(
      statements
        .filter((each) => kept.has(each))
        .map((each) => [each, rules.get(each)?.text ?? print(each)]),
    ),
    kept,
    answers,
    exportedNames: statements.filter(isExported).filter(hasAllItsCode).flatMap(listDeclaredNames),
  };
}

/** Maps the statement of each assigned rule to its blank. */
function blankAssignedRules(chapter: Chapter, { file, constants, node }: Solution) {
  const blanks = new Map<ts.Node, BlankCode>();
  for (const { rule } of listGaps(chapter)) {
    const constant = constants.find(({ value }) => value === rule);
    if (!constant) {
      const reason = `The assigned rule ${rule.name} is not a constant that this file exports, so it can't be blanked. Write \`export const ${toRuleIdentifier(rule.name)} = refine(…)\` or \`rule(…)\`, and list it unchanged in the node.`;
      throw refusalAt(file, node.statement, reason);
    }
    blanks.set(constant.statement, blankRule(chapter, file, rule, constant));
  }
  return blanks;
}

/** Whether a part that an answer uses gives nothing away: an import, a type, or plain data. */
const isSupplyForAnswers = (part: ts.Node): boolean =>
  !ts.findAncestor(part, ts.isFunctionLike) && !listDescendants(part).some(hasBody);

const hasBody = (node: ts.Node): node is ts.FunctionLikeDeclaration & { body: ts.Node } =>
  ts.isFunctionLike(node) && 'body' in node && node.body !== undefined;

/** Like `findReachedCode`, but refuses a `typeof` that would add a statement which nothing runs. */
function findNeededCode(
  file: ParsedFile,
  roots: readonly ts.Node[],
  isBlanked: (part: ts.Node) => boolean,
): ReadonlySet<ts.Node> {
  const running = findReachedCode(
    file,
    roots,
    (part) => isBlanked(part) || ts.isTypeQueryNode(part),
  );

  return findReachedCode(file, roots, (part) => {
    const followsTypeof = ts.isIdentifier(part) && ts.findAncestor(part, ts.isTypeQueryNode);
    if (!followsTypeof) return isBlanked(part);

    const [declaration] = listNamedParts(file, part);
    if (!declaration || running.has(declaration) || !ts.isStatement(declaration)) return false;
    throw refusalAt(
      file,
      part,
      `Students get this type, and its \`typeof\` would give them the code of \`${part.text}\`, too. Write the type out.`,
    );
  });
}

/** Finds the helpers that the tasks name, and a todo for each one that the student writes. */
function findTaskHelpers(
  { tasks = {}, isSecret }: Chapter,
  { file, node }: Solution,
  assigned: readonly ts.Node[],
) {
  const usedByRules = findReachedCode(file, assigned);
  const usedByOthers = findReachedCode(file, [node.statement], (part) => assigned.includes(part));
  const findHelper = (rule: string, name: string) => {
    const helper = file.source.statements.find((each) => listDeclaredNames(each).includes(name));
    if (helper && usedByRules.has(helper) && !assigned.includes(helper)) return helper;
    const reason = `The task for ${rule} names \`${name}\`, but this file declares no helper of that name that an assigned rule uses. Correct the name in \`tasks\`.`;
    throw refusalAt(file, file.source, reason);
  };

  const statements: ts.Statement[] = [];
  const todoByBody = new Map<ts.Node, string>();
  for (const [rule, { writes = [], given = [] }] of Object.entries(tasks)) {
    statements.push(...given.map((name) => findHelper(rule, name)));

    for (const name of writes.filter((each) => !isActionName(each))) {
      const helper = findHelper(rule, name);
      const body = findFunctionBody(helper);
      const refuse = (problem: string) =>
        refusalAt(file, helper, `Students can't write \`${name}\`, because ${problem}`);
      if (!body) throw refuse('it is not a function. Remove it from `writes`.');
      // In a handout, the node has to run while the todos are still there.
      if (isSecret && usedByOthers.has(helper)) {
        throw refuse('the given code calls it. Assign that code, too, or remove it from `writes`.');
      }

      statements.push(helper);
      todoByBody.set(body, ts.isBlock(body) ? `{\n  ${formatTodo(rule)};\n}` : formatTodo(rule));
    }
  }
  return { statements, todoByBody };
}

function findFunctionBody(statement: ts.Statement): ts.Node | undefined {
  const value = ts.isVariableStatement(statement)
    ? statement.declarationList.declarations[0]?.initializer
    : statement;
  return value && hasBody(value) ? value.body : undefined;
}

/** An edit for `printCode` that omits the parts which are not in `reached`. */
export function omitUnreached(file: ParsedFile, node: ts.Node, reached: ReadonlySet<ts.Node>) {
  if (isOptionalPart(node) && !reached.has(node)) return '';
  return findDeclaredType(node.parent) === node ? narrowType(file, node, reached) : undefined;
}

/** Turns the type in `const helpers: Helpers = …` into `Pick<Helpers, 'a'>` if only `a` stays. */
function narrowType(file: ParsedFile, type: ts.Node, reached: ReadonlySet<ts.Node>) {
  const owner = type.parent;
  const value = ts.isVariableDeclaration(owner) ? owner.initializer : owner;
  const container = value && findContainer(file, value);
  const members = container ? listMembers(container).filter(isOptionalPart) : [];
  if (members.every((member) => reached.has(member))) return undefined;

  const keys = members.filter((member) => reached.has(member)).flatMap((each) => keyOf(each) ?? []);
  return `Pick<${printCode(type)}, ${keys.map(quote).join(' | ') || 'never'}>`;
}

export const printReachedImports = (
  { source }: ParsedFile,
  reached: ReadonlySet<ts.Node>,
): string =>
  printImports(
    source.statements.flatMap(listImports).filter(({ declaration }) => reached.has(declaration)),
  );
