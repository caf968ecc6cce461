// A later chapter may replace a rule's action (`then`), while keeping its conditions (`when`). If a
// student wrote a guard as an `if` inside that action, the guard silently stops running, although
// it is still there in their earlier exercise. This file detects that, and explains it.

import type { StudentSource } from './earlier-exercises.ts';
import { findRuleSource } from './earlier-exercises.ts';
import type { Problem } from './problem.ts';
import type { Excerpt, SourceModule, RuleSource } from './rule-source.ts';
import { actionsOf, findRuleInModule } from './rule-source.ts';
import { flattenTree, lineAtOffset, parseSyntaxTree } from './lezer-tree.ts';

const isAmong = (parts: readonly Excerpt[], { file, line }: Excerpt) =>
  parts.some((each) => each.file === file && each.line === line);

/** Finds the actions that a rule's later version lacks. Without that version, returns them all. */
export const findReplacedActions = (rule: RuleSource, later: RuleSource | undefined): Excerpt[] =>
  actionsOf(rule).filter((action) => !later || !isAmong(actionsOf(later), action));

/** Finds the line of the first `if` in an action. */
export const findGuardLine = (
  { line, lines }: Excerpt,
  { text }: SourceModule,
): number | undefined =>
  flattenTree(parseSyntaxTree(text))
    .filter(({ kind }) => kind === 'IfStatement')
    .map(({ start }) => lineAtOffset(start, text))
    .find((ifLine) => ifLine >= line && ifLine < line + lines.length);

/**
 * If a rule at fault has lost a guard that the earlier exercise in `file` still shows, adds a
 * sentence about that to the problem, and puts the replaced action first in its code.
 */
export function explainLostGuard(problem: Problem, source: StudentSource, file: string): Problem {
  const exercise = source.earlier.find((each) => each.file === file);
  if (!exercise) return problem;

  for (const name of problem.rules ?? []) {
    const earlierVersion = findRuleInModule(name, exercise);
    const currentVersion = findRuleSource(name, source);
    if (!earlierVersion || !currentVersion) continue;

    for (const action of findReplacedActions(earlierVersion, currentVersion)) {
      // The rule may have inherited this action from another file.
      if (action.file !== file) continue;
      // The advice is about `then`. An `otherwise` is the action for when the conditions fail.
      if (action === earlierVersion.otherwise) continue;
      const markedLine = findGuardLine(action, exercise);
      if (markedLine === undefined) continue;

      return {
        ...problem,
        says: `${problem.says} A later chapter replaces the \`then\` of ${name}, so your \`if\` on line ${markedLine} no longer runs. Do that check in \`when\` instead.`,
        code: [{ ...action, label: `in ${name}, replaced`, markedLine }, ...problem.code],
      };
    }
  }
  return problem;
}
