// Matches the source of an own chapter's solution with the values that it exports, to find the
// statement that declares its node. A rule is "assigned" if students write it.
//
// The blank copies the code that puts the node together. So that code may only list rules by name.
// Anything else, such as `node.edited(…)`, could hold a part of an assigned rule, and is refused.

import { basename, join, relative } from 'node:path';
import ts from 'typescript';
import { chapterRulesFile } from '../../../../lib/chapter/files.ts';
import { readChapterFile } from '../../../../lib/chapter/own-chapter.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { RuleInfo } from '../../../../lib/rules/rule.ts';
import type { Solution } from '../blank.ts';
import type { Constant, ParsedFile } from '../parsed-file.ts';
import {
  findConstant,
  findImportedName,
  isImported,
  keyOf,
  listConstants,
  parseFile,
  refusalAt,
  unwrap,
  valueOf,
} from '../parsed-file.ts';

/** Returns the facts that the loader of a folder states. */
export function ownInfoOf({ name, folder, base }: Chapter) {
  if (folder === undefined || !base) throw new Error(`${name} was not loaded from a folder`);
  return { folder, base };
}

/** Parses a file in the chapter's folder. `file` is a path such as `chapters/NAME/chapter.ts`. */
export function parseChapterFile(chapter: Chapter, file: string): ParsedFile {
  const path = relative('', join(ownInfoOf(chapter).folder, basename(file)));
  return parseFile(path, readChapterFile(chapter, file));
}

/** Throws UsageError, with the place, if the solution has a shape that can't be blanked safely. */
export function readOwnSolution(chapter: Chapter): Solution {
  const file = parseChapterFile(chapter, chapterRulesFile(chapter.name));
  for (const statement of file.source.statements) requireDeclaration(file, statement);
  const constants = listConstants(file, chapter.exports);

  const node = constants.find(({ value }) => value === chapter.node);
  if (!node) {
    throw refusalAt(
      file,
      file.source,
      "The chapter's node is not a constant that this file exports, so students can't get a blank of it. Write `export const myNode = …` here, and give exactly that to `chapterAfter`.",
    );
  }
  requirePlainNode({ file, constants, rules: chapter.node.rules }, node.initializer);
  return { file, constants, node };
}

/** The blank lacks any other statement, and so could behave differently from the solution. */
function requireDeclaration(file: ParsedFile, statement: ts.Statement): void {
  if (ts.isVariableStatement(statement)) {
    if (statement.declarationList.declarations.length === 1) return;
    throw refusalAt(
      file,
      statement,
      'This statement declares several variables, and students may get only some of them. Give each one its own `const`.',
    );
  }

  if (ts.isExportDeclaration(statement) || ts.isExportAssignment(statement)) {
    throw refusalAt(
      file,
      statement,
      "This kind of export can't go into the students' blank. Write `export const` at each declaration instead.",
    );
  }

  const isDeclaration =
    ts.isImportDeclaration(statement) ||
    ts.isFunctionDeclaration(statement) ||
    ts.isClassDeclaration(statement) ||
    ts.isEnumDeclaration(statement) ||
    ts.isInterfaceDeclaration(statement) ||
    ts.isTypeAliasDeclaration(statement) ||
    ts.isEmptyStatement(statement);
  if (isDeclaration) return;
  throw refusalAt(
    file,
    statement,
    "This statement is neither an import nor a declaration, so it can't go into the students' blank. Delete it, or move it into a function.",
  );
}

interface NodeContext {
  readonly file: ParsedFile;
  readonly constants: readonly Constant[];
  /** The rules of the chapter's node. */
  readonly rules: readonly RuleInfo[];
}

const unknownShapeAt = ({ file }: NodeContext, node: ts.Node) =>
  refusalAt(
    file,
    node,
    "Students get the code that builds the node, and this code could hold a part of an assigned rule. Build the node only from named rules, with `replacing`, `inserting`, `nodeFromRules`, and `.without('rule-name')`.",
  );

/** Accepts an imported node, `{ init, rules }`, and what our functions derive from those. */
function requirePlainNode(context: NodeContext, wrapped: ts.Node): void {
  const expression = unwrap(wrapped);
  if (isImported(context.file, expression)) return;

  const constant = findConstant(context.file, context.constants, expression);
  if (constant) return requirePlainNode(context, constant.initializer);
  if (ts.isCallExpression(expression)) return requirePlainCall(context, expression);
  if (!ts.isObjectLiteralExpression(expression)) throw unknownShapeAt(context, expression);

  for (const field of expression.properties) {
    const value = valueOf(field);
    if (ts.isSpreadAssignment(field)) requirePlainNode(context, field.expression);
    else if (keyOf(field) === 'rules' && value) requirePlainList(context, value);
    else if (keyOf(field) !== 'init') throw unknownShapeAt(context, field);
  }
}

function requirePlainCall(context: NodeContext, call: ts.CallExpression): void {
  const { expression: callee } = call;
  const [base, ...others] = call.arguments;
  if (!base) throw unknownShapeAt(context, call);

  if (ts.isPropertyAccessExpression(callee) && callee.name.text === 'without') {
    if (!call.arguments.every(ts.isStringLiteralLike)) throw unknownShapeAt(context, call);
    return requirePlainNode(context, callee.expression);
  }

  const name = findImportedName(context.file, callee) ?? '';
  if (!['replacing', 'inserting', 'nodeFromRules'].includes(name)) {
    throw unknownShapeAt(context, ts.isPropertyAccessExpression(callee) ? callee.name : call);
  }

  requirePlainNode(context, base);
  // The last argument of `inserting` is a position.
  const rules = name === 'inserting' ? others.slice(0, 1) : others;
  for (const rule of rules) requireListItem(context, rule);
}

/** Accepts an array of named rules, and the `rules` of another node. */
function requirePlainList(context: NodeContext, wrapped: ts.Node): void {
  const list = unwrap(wrapped);
  const constant = findConstant(context.file, context.constants, list);
  if (constant) return requirePlainList(context, constant.initializer);

  if (ts.isPropertyAccessExpression(list) && list.name.text === 'rules') {
    return requirePlainNode(context, list.expression);
  }

  if (!ts.isArrayLiteralExpression(list)) throw unknownShapeAt(context, list);
  for (const item of list.elements) requireListItem(context, item);
}

function requireListItem(context: NodeContext, item: ts.Expression): void {
  if (ts.isSpreadElement(item)) return requirePlainList(context, item.expression);
  if (isImported(context.file, item)) return;

  // A rule that a later `replacing` overrides, such as a first try, is not among the node's rules.
  // Only the first constant that holds a rule is blanked, so a second name for it won't do.
  const constant = findConstant(context.file, context.constants, item);
  const isFirstName = context.constants.find(({ value }) => value === constant?.value) === constant;
  if (isFirstName && context.rules.some((rule) => rule === constant?.value)) return;
  throw refusalAt(
    context.file,
    item,
    "Students get the code that builds the node, so it may list only rules that are imported, or that this file exports and the finished node has. Declare this rule with `export const`, and list it by that name. If the finished node doesn't have it, leave it out.",
  );
}
