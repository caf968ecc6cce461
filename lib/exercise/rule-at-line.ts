// Finds the rule that a line of an exercise belongs to. The text may be half typed.

import { findDeclarationLine, listTodoCalls } from './gaps.ts';
import { parseModuleOutline } from './module-outline.ts';
import type { SyntaxTreeNode } from './lezer-tree.ts';
import { lineAtOffset, listVariableReferences, parseSyntaxTree } from './lezer-tree.ts';

/**
 * The rule that a line belongs to, if any. A helper belongs to the rule that its todo names, or named in the `blank` exercise. One
 * that the student has added belongs to the first rule that uses it. A comment belongs to the statement below it.
 */
export function findRuleAtLine(
  line: number,
  text: string,
  blank: string,
  rules: readonly string[],
): string | undefined {
  const { declared } = parseModuleOutline(text);
  const statements = parseSyntaxTree(text).children;
  const statementAt = (at = Infinity) =>
    statements.find(({ end }) => at <= lineAtOffset(end, text));
  const ofRules = new Map(
    rules.map((rule) => [statementAt(findDeclarationLine(rule, text)), rule]),
  );
  const seen = new Set<SyntaxTreeNode>();
  const ruleOf = (statement: SyntaxTreeNode | undefined): string | undefined => {
    const name = declared.find((each) => each.statement === statement)?.name;
    if (!statement || name === undefined || seen.has(statement)) return undefined;
    seen.add(statement);
    const given = parseModuleOutline(blank).declared.find((each) => each.name === name)?.statement;
    const todos = [statement, given ?? []].flat().flatMap(listTodoCalls);
    const named = ofRules.get(statement) ?? todos.find(({ rule }) => rules.includes(rule))?.rule;
    if (named !== undefined) return named;
    const users = statements
      .filter((each) => listVariableReferences(each).some(([used]) => used === name))
      .map(ruleOf);
    return rules.find((rule) => users.includes(rule));
  };
  return ruleOf(statementAt(line));
}
