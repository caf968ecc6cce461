// A chapter's rule may replace an action (a method such as `then`) of an earlier chapter's rule.
// The exercise then starts with a copy of that action, so that a student types only what is new.

import ts from 'typescript';
import { parseTypeScript } from '../../../lib/exercise/typescript-ast.ts';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import { findPackageRuleSource } from '../../../lib/stepper/sources.ts';
import { listDescendants } from './parsed-file.ts';

/** Lists the statements that a rule's action replaces. An `also` runs after them instead. */
function listReplacedStatements({ refines }: RuleInfo, action: string): ts.Statement[] {
  const source = refines && findPackageRuleSource(refines);
  if (!source || action === 'also') return [];

  const excerpts = action === 'then' ? source.actions : [source.otherwise ?? []].flat();
  return excerpts.flatMap(({ file, lines }) => {
    const object = parseTypeScript({ file, text: `({ ${lines.join('\n')} })` });
    return listDescendants(object).find(ts.isBlock)?.statements ?? [];
  });
}

const normalizedCodeOf = (node: ts.Node) => node.getText().replace(/\s+/g, ' ');

/**
 * Returns the lines to put above the todo in an action: the earlier statements, and an instruction.
 * `action` is from this chapter's solution. An earlier statement that would not compile in this
 * chapter, or would mislead, is commented out.
 */
export function copyEarlierStatements(rule: RuleInfo, action: ts.MethodDeclaration): string[] {
  const earlier = listReplacedStatements(rule, action.name.getText());
  if (earlier.length === 0) return [];

  const solutionStatements = action.body?.statements.map(normalizedCodeOf) ?? [];
  const isInSolution = (statement: ts.Statement) =>
    solutionStatements.includes(normalizedCodeOf(statement));
  const isCompleteRewrite = !earlier.some(isInSolution);

  // If the solution keeps none of the earlier statements, all of them would mislead. And a reply or
  // broadcast that differs from the solution's lacks the new fields of its message.
  const isKept = (statement: ts.Statement) =>
    isInSolution(statement) ||
    (!isCompleteRewrite && !/\bact\.(reply|broadcast)\(/.test(statement.getText()));

  // The split strips the two spaces by which an excerpt's body is indented.
  const lines = earlier.flatMap((statement) => {
    const codeLines = statement.getText().split(/\n {0,2}/);
    return isKept(statement) ? codeLines : codeLines.map((line) => `// ${line}`);
  });

  const advice = earlier.every(isKept)
    ? 'Change it wherever you need to'
    : 'Rewrite what is commented out';
  return [...lines, '', `// Above is the earlier action. ${advice}, and delete the next line.`];
}
