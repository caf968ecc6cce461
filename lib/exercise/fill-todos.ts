// Completes a half-finished exercise with our solution, so that a student can watch the rules that
// they have written run in a cluster, or build a later chapter on them. A grade never uses this.
//
// The student's file keeps its shape: its order, its exports, and any rules of its own. Only the
// code around a `todo` changes, and a todo for which we have no code stays. The website's editor
// uses this file, so it must also work in a browser.

import ts from 'typescript';
import { findTodoLines, toRuleIdentifier } from './gaps.ts';
import { listImports, printImports, rulesForPattern } from './merge-sources.ts';
import type { SourceText } from './typescript-ast.ts';
import {
  collectUsedNames,
  isExported,
  listDeclaredNames,
  parseTypeScript,
} from './typescript-ast.ts';

type DeclarationsByName = ReadonlyMap<string, ts.Statement>;

export function fillTodos(exercise: SourceText, solution: SourceText): string {
  const ourStatements = [...parseTypeScript(solution).statements];
  const ours = indexDeclarations(ourStatements);

  const withHelpers = replaceCode(exercise, (code) => findOurDeclaration(code, ours));
  const withRules = replaceCode(withHelpers, (code) => findOurRule(code, ours, withHelpers.text));
  return addMissingCode(withRules, ourStatements);
}

function indexDeclarations(statements: readonly ts.Statement[]): DeclarationsByName {
  return new Map(statements.flatMap((each) => listDeclaredNames(each).map((name) => [name, each])));
}

/** Replaces each outermost piece of code for which `findReplacement` returns a text. */
function replaceCode(
  source: SourceText,
  findReplacement: (code: ts.Node) => string | undefined,
): SourceText {
  let text = '';
  let copiedUpTo = 0;
  const visit = (code: ts.Node): void => {
    const replacement = findReplacement(code);
    if (replacement === undefined) return ts.forEachChild(code, visit);

    text += source.text.slice(copiedUpTo, code.getStart()) + replacement;
    copiedUpTo = code.end;
  };
  ts.forEachChild(parseTypeScript(source), visit);
  return { ...source, text: text + source.text.slice(copiedUpTo) };
}

const listTodos = (code: ts.Node): string[] => [...findTodoLines(code.getText()).keys()];

const isRuleCall = (code: ts.Node): code is ts.CallExpression =>
  ts.isCallExpression(code) && ['rule', 'refine'].includes(code.expression.getText());

const containsRule = (code: ts.Node): boolean =>
  isRuleCall(code) || ts.forEachChild(code, containsRule) === true;

const printUnexported = (statement: ts.Statement) => statement.getText().replace(/^export /, '');

/** Finds our version of a top-level function or constant that has a todo, and is not a rule. */
function findOurDeclaration(code: ts.Node, ours: DeclarationsByName): string | undefined {
  if (!ts.isStatement(code) || !ts.isSourceFile(code.parent)) return undefined;
  if (containsRule(code) || listTodos(code).length === 0) return undefined;

  const [name = '', ...otherNames] = listDeclaredNames(code);
  const declaration = otherNames.length === 0 ? ours.get(name) : undefined;
  return declaration && `${isExported(code) ? 'export ' : ''}${printUnexported(declaration)}`;
}

/**
 * Finds our version of a rule that is unwritten, wherever in `exerciseText` it is defined. Its todo
 * may be in the rule itself, or in a helper of the student's own.
 */
function findOurRule(
  code: ts.Node,
  ours: DeclarationsByName,
  exerciseText: string,
): string | undefined {
  if (!isRuleCall(code)) return undefined;

  const identifier = findRuleIdentifier(code, ours) ?? '';
  const unwritten = [...findTodoLines(exerciseText).keys()].map(toRuleIdentifier);
  if (!unwritten.includes(identifier) && listTodos(code).length === 0) return undefined;

  const declaration = ours.get(identifier);
  if (!declaration || !ts.isVariableStatement(declaration)) return undefined;
  return declaration.declarationList.declarations[0]?.initializer?.getText();
}

/** Finds the name of the constant that would hold this rule in our solution. */
function findRuleIdentifier(rule: ts.CallExpression, ours: DeclarationsByName): string | undefined {
  const fields = rule.arguments
    .filter((argument) => ts.isObjectLiteralExpression(argument))
    .flatMap(({ properties }) => properties.filter((field) => ts.isPropertyAssignment(field)));
  const name = fields.find((field) => field.name.getText() === 'name')?.initializer;
  if (name && ts.isStringLiteralLike(name)) return toRuleIdentifier(name.text);

  // A call of `refine` inherits its name, so only its constant or its todo tells which rule it is.
  const constant = ts.isVariableDeclaration(rule.parent) ? [rule.parent.name.getText()] : [];
  return [...constant, ...listTodos(rule).map(toRuleIdentifier)].find((each) => ours.has(each));
}

/** Adds the imports and declarations of our solution that the exercise uses, but doesn't have. */
function addMissingCode(exercise: SourceText, ourStatements: readonly ts.Statement[]): string {
  const statements = [...parseTypeScript(exercise).statements];
  const declared = indexDeclarations(statements);
  const imported = new Set(statements.flatMap(listImports).map(({ localName }) => localName));
  const isMissing = (name: string) => !declared.has(name) && !imported.has(name);
  const missing = new Map(
    [...indexDeclarations(ourStatements)].filter(([name]) => isMissing(name)),
  );

  // A constant must come before the code that uses it. So each of our declarations goes above its
  // first use, and takes along what it needs of the student's. The rest keeps its order.
  const available = new Map([...declared, ...missing]);
  const seen = new Set<ts.Statement>();
  const ordered: ts.Statement[] = [];
  const add = (statement: ts.Statement | undefined, movable: DeclarationsByName): void => {
    if (!statement || seen.has(statement)) return;
    seen.add(statement);
    for (const name of collectUsedNames(statement)) add(movable.get(name), available);
    ordered.push(statement);
  };
  for (const statement of statements) add(statement, missing);

  const usedNames = new Set(ordered.flatMap((statement) => [...collectUsedNames(statement)]));
  const missingImports = ourStatements
    .flatMap(listImports)
    .filter(({ localName }) => usedNames.has(localName) && isMissing(localName));

  const print = (statement: ts.Statement) => {
    if (statements.includes(statement)) return statement.getFullText();

    // Of our `const { rule, refine } = rulesFor<…>()`, the student may lack only one name.
    const names = listDeclaredNames(statement).filter(isMissing).join(', ');
    return `\n\n${printUnexported(statement).replace(rulesForPattern, `const { ${names} }`)}\n`;
  };
  return `${printImports(missingImports)}\n${ordered.map(print).join('')}\n`;
}
