// Writes the action that a rule replaces into its exercise, so that a student types only what is new.

import ts from 'typescript';
import { collectUsedNames } from './typescript-ast.ts';

/** The statements of an action, such as `then`, in the declaration of a rule. Undefined if it has no such action. */
export function findActionBody(rule: ts.Node, name: string): readonly ts.Statement[] | undefined {
  if (ts.isMethodDeclaration(rule)) {
    return rule.name.getText() === name ? rule.body?.statements : undefined;
  }
  return ts.forEachChild(rule, (child) => findActionBody(child, name));
}

const codeOf = (node: ts.Node) => node.getText().replace(/\s+/g, ' ');

/**
 * The lines that stand above the todo of an action: the earlier statements, and what to do with them. A statement that would not
 * compile in this chapter, or would mislead, becomes a comment.
 */
export function copyEarlierStatements(
  action: ts.MethodDeclaration,
  earlier: readonly ts.Statement[],
): string[] {
  if (earlier.length === 0) return [];
  const ours = action.body?.statements.map(codeOf) ?? [];
  const stays = (statement: ts.Statement) => ours.includes(codeOf(statement));
  const known = new Set([
    ...collectUsedNames(action),
    ...action.parameters.map(({ name }) => name.getText()),
  ]);
  // A reply or broadcast that differs from ours no longer fits, because its message has gained fields.
  const stillFits = (statement: ts.Statement) =>
    earlier.some(stays) &&
    !/\bact\.(reply|broadcast)\(/.test(statement.getText()) &&
    [...collectUsedNames(statement)].every(
      (name) =>
        known.has(name) || name in globalThis || statement.getText().includes(`(${name}) =>`),
    );
  const isKept = (statement: ts.Statement) => stays(statement) || stillFits(statement);
  const lines = earlier.flatMap((statement) =>
    statement
      .getText()
      .split(/\n {0,4}/)
      .map((line) => (isKept(statement) ? line : `// ${line}`)),
  );
  const task =
    earlier.map(codeOf).join() === ours.join()
      ? "The same code works with this chapter's functions. See what they do, and delete the next line."
      : earlier.every(isKept)
        ? 'Above is the earlier action. Change it wherever you need to, and delete the next line.'
        : 'Above is the earlier action. Rewrite what is commented out, and delete the next line.';
  return [...lines, '', `// ${task}`];
}
