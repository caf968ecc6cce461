// Finds the actions of a student's earlier exercise that no longer run, because a later chapter has its own.

import type { StudentSource } from './earlier-exercises.ts';
import { findRuleSource } from './earlier-exercises.ts';
import type { Problem } from './problem.ts';
import type { Excerpt, SourceModule, RuleSource } from './rule-source.ts';
import { actionsOf, findRuleInModule } from './rule-source.ts';
import { flattenTree, lineAtOffset, parseSyntaxTree } from './lezer-tree.ts';

const isAmong = (parts: readonly Excerpt[], { file, line }: Excerpt) =>
  parts.some((each) => each.file === file && each.line === line);

/** The actions of a rule that its later version lacks. If there is no such version, that is all of them. */
export const findReplacedActions = (rule: RuleSource, later: RuleSource | undefined): Excerpt[] =>
  actionsOf(rule).filter((action) => !later || !isAmong(actionsOf(later), action));

/** The line of the first `if` in an action. */
export const findGuardLine = (
  { line, lines }: Excerpt,
  { text }: SourceModule,
): number | undefined =>
  flattenTree(parseSyntaxTree(text))
    .filter(({ kind }) => kind === 'IfStatement')
    .map(({ start }) => lineAtOffset(start, text))
    .find((at) => at >= line && at < line + lines.length);

/** If the rule at fault has lost a guard of the exercise in `file`, the problem begins with that. The student still sees the guard there. */
export function explainLostGuard(problem: Problem, source: StudentSource, file: string): Problem {
  const exercise = source.earlier.find((each) => each.file === file);
  if (!exercise) return problem;
  for (const name of problem.rules ?? []) {
    const [rule, later] = [findRuleInModule(name, exercise), findRuleSource(name, source)];
    if (!rule || !later) continue;
    for (const action of findReplacedActions(rule, later)) {
      const isOwnThen = action.file === file && action !== rule.otherwise;
      const markedLine = isOwnThen ? findGuardLine(action, exercise) : undefined;
      if (markedLine === undefined) continue;
      return {
        ...problem,
        says: `${problem.says} A later chapter replaces the \`then\` of ${name}, so your \`if\` on line ${markedLine} no longer runs. A guard belongs in \`when\`.`,
        code: [{ ...action, label: `in ${name}, replaced`, markedLine }, ...problem.code],
      };
    }
  }
  return problem;
}
