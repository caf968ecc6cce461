// Finds the rule that a line of an exercise belongs to, so that the website's editor can tell which
// rule a student is working on. The text may be half typed.

import { findDeclarationLine, listTodoCalls } from './gaps.ts';
import { parseModuleOutline } from './module-outline.ts';
import type { SyntaxTreeNode } from './lezer-tree.ts';
import { lineAtOffset, listVariableReferences, parseSyntaxTree } from './lezer-tree.ts';

/**
 * Returns one of `rules`, or undefined. A comment belongs to the statement below it. A helper
 * belongs to the rule that its todo names, either in `text` or in the exercise as it was handed
 * out. A helper that the student has added belongs to the first rule that uses it.
 */
export function findRuleAtLine(
  line: number,
  text: string,
  blankExercise: string,
  rules: readonly string[],
): string | undefined {
  const { declared } = parseModuleOutline(text);
  const statements = parseSyntaxTree(text).children;
  // This finds the first statement that ends on the line or below it.
  const findStatementAt = (lineNumber: number) =>
    statements.find(({ end }) => lineNumber <= lineAtOffset(end, text));

  const ruleByStatement = new Map<SyntaxTreeNode | undefined, string>();
  for (const rule of rules) {
    const ruleLine = findDeclarationLine(rule, text);
    if (ruleLine !== undefined) ruleByStatement.set(findStatementAt(ruleLine), rule);
  }

  // The student may have replaced a helper's todo, but the blank exercise still has it.
  const findRuleInTodos = (statement: SyntaxTreeNode, name: string) => {
    const original = parseModuleOutline(blankExercise).declared.find((each) => each.name === name);
    const versions = original ? [statement, original.statement] : [statement];
    return versions.flatMap(listTodoCalls).find(({ rule }) => rules.includes(rule))?.rule;
  };

  // Each statement is examined only once, because helpers may call each other in a cycle.
  const visited = new Set<SyntaxTreeNode>();
  const findOwningRule = (statement: SyntaxTreeNode | undefined): string | undefined => {
    const name = declared.find((each) => each.statement === statement)?.name;
    // A statement that declares nothing, such as an import, belongs to no rule.
    if (!statement || name === undefined) return undefined;
    if (visited.has(statement)) return undefined;
    visited.add(statement);

    const directOwner = ruleByStatement.get(statement) ?? findRuleInTodos(statement, name);
    if (directOwner !== undefined) return directOwner;

    // This is a helper that the student added, so ask the statements that use it.
    const ownersOfUsers = statements
      .filter((user) => listVariableReferences(user).some(([used]) => used === name))
      .map(findOwningRule);
    return rules.find((rule) => ownersOfUsers.includes(rule));
  };

  return findOwningRule(findStatementAt(line));
}
