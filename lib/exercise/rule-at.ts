// Finds the rule that a line of an exercise belongs to. The text may be half typed.

import { findDeclarationLine, todoCallsIn } from './gaps.ts';
import { outlineOf } from './outline.ts';
import type { Syntax } from './tree.ts';
import { lineAt, referencesIn, parseTree } from './tree.ts';

/**
 * The rule that a line belongs to, if any. A helper belongs to the rule that its todo names, or named in the `blank` exercise. One
 * that the student has added belongs to the first rule that uses it. A comment belongs to the statement below it.
 */
export function ruleAt(
  line: number,
  text: string,
  blank: string,
  rules: readonly string[],
): string | undefined {
  const { declared } = outlineOf(text);
  const statements = parseTree(text).children;
  const statementAt = (at = Infinity) => statements.find(({ end }) => at <= lineAt(end, text));
  const ofRules = new Map(
    rules.map((rule) => [statementAt(findDeclarationLine(rule, text)), rule]),
  );
  const seen = new Set<Syntax>();
  const ruleOf = (statement: Syntax | undefined): string | undefined => {
    const name = declared.find((each) => each.statement === statement)?.name;
    if (!statement || name === undefined || seen.has(statement)) return undefined;
    seen.add(statement);
    const given = outlineOf(blank).declared.find((each) => each.name === name)?.statement;
    const todos = [statement, given ?? []].flat().flatMap(todoCallsIn);
    const named = ofRules.get(statement) ?? todos.find(({ rule }) => rules.includes(rule))?.rule;
    if (named !== undefined) return named;
    const users = statements
      .filter((each) => referencesIn(each).some(([used]) => used === name))
      .map(ruleOf);
    return rules.find((rule) => users.includes(rule));
  };
  return ruleOf(statementAt(line));
}
