// A chapter's rule may replace an action (a method such as `then`) of an earlier chapter's rule.
// The exercise then starts with a copy of that action, so that a student types only what is new.

import ts from 'typescript';
import { collectUsedNames } from './typescript-ast.ts';

/** Finds the statements of an action, such as `then`, in a rule's declaration. */
export function findActionBody(rule: ts.Node, name: string): readonly ts.Statement[] | undefined {
  if (ts.isMethodDeclaration(rule)) {
    return rule.name.getText() === name ? rule.body?.statements : undefined;
  }
  return ts.forEachChild(rule, (child) => findActionBody(child, name));
}

const normalizedCodeOf = (node: ts.Node) => node.getText().replace(/\s+/g, ' ');

/**
 * Returns the lines to put above the todo in an action: the earlier statements, and an instruction.
 * `action` is from this chapter's solution. An earlier statement that would not compile in this
 * chapter, or would mislead, is commented out.
 */
export function copyEarlierStatements(
  action: ts.MethodDeclaration,
  earlier: readonly ts.Statement[],
): string[] {
  if (earlier.length === 0) return [];

  const solutionStatements = action.body?.statements.map(normalizedCodeOf) ?? [];
  const isInSolution = (statement: ts.Statement) =>
    solutionStatements.includes(normalizedCodeOf(statement));
  const isCompleteRewrite = !earlier.some(isInSolution);
  const namesInScope = new Set([
    ...collectUsedNames(action),
    ...action.parameters.map(({ name }) => name.getText()),
  ]);

  const isKept = (statement: ts.Statement) => {
    if (isInSolution(statement)) return true;
    // If the solution keeps none of the earlier statements, all of them would mislead.
    if (isCompleteRewrite) return false;

    // A reply or broadcast that differs from the solution's lacks the new fields of its message.
    const code = statement.getText();
    if (/\bact\.(reply|broadcast)\(/.test(code)) return false;

    // Any other statement stays if it compiles here, that is, if all its names are still defined.
    const isCallbackParameter = (name: string) => code.includes(`(${name}) =>`);
    return [...collectUsedNames(statement)].every(
      (name) => namesInScope.has(name) || name in globalThis || isCallbackParameter(name),
    );
  };

  // The split strips the four spaces by which an action's body is indented. The caller adds them.
  const lines = earlier.flatMap((statement) => {
    const codeLines = statement.getText().split(/\n {0,4}/);
    return isKept(statement) ? codeLines : codeLines.map((line) => `// ${line}`);
  });

  const isUnchanged = earlier.map(normalizedCodeOf).join() === solutionStatements.join();
  return [...lines, '', `// ${chooseInstruction(isUnchanged, earlier.every(isKept))}`];
}

function chooseInstruction(isUnchanged: boolean, isAllKept: boolean): string {
  if (isUnchanged) {
    return "The same code works with this chapter's functions. See what they do, and delete the next line.";
  }
  return isAllKept
    ? 'Above is the earlier action. Change it wherever you need to, and delete the next line.'
    : 'Above is the earlier action. Rewrite what is commented out, and delete the next line.';
}
