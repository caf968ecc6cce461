// A chapter's rule may refine a rule of an earlier chapter, and then inherits code that the
// exercise does not contain. This file collects that code, and says what the student must add.
//
// A rule has conditions (`when`) and actions. In a refinement, a `then` replaces the earlier
// action, and an `also` runs after it. If a rule with the flag `last` fires, later rules don't see
// the event.

import { exercisePlans } from '../../../chapters/teaching/exercises/exercise-plans.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { isActionName } from '../../../lib/exercise/blanks.ts';
import { listRulesWithHints } from '../../../lib/exercise/gaps.ts';
import type { Excerpt, InheritedRuleCode, RuleSource } from '../../../lib/exercise/rule-source.ts';
import { actionsOf, findRuleInModule } from '../../../lib/exercise/rule-source.ts';
import { chapterRulesFile } from '../../../lib/chapter/files.ts';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import { readPackageModule } from '../../../lib/stepper/sources.ts';

const lastLine = "last: true, // If this rule fires, later rules don't see the event.";

/** Maps the name of each of the chapter's refining rules to the code that the rule inherits. */
export function collectInheritedCode(
  chapter: Chapter,
): Readonly<Record<string, InheritedRuleCode>> {
  const module = readPackageModule(chapterRulesFile(chapter.name));
  const codeByRule: Record<string, InheritedRuleCode> = {};

  for (const { rule } of listRulesWithHints(chapter)) {
    if (!rule.refines) continue;

    const source = module && findRuleInModule(rule.name, module);
    if (!source) throw new Error(`the source of ${rule.name} in ${chapter.name} was not found`);
    codeByRule[rule.name] = buildInheritedCode(chapter, rule, source);
  }
  return codeByRule;
}

function buildInheritedCode(
  chapter: Chapter,
  rule: RuleInfo,
  source: RuleSource,
): InheritedRuleCode {
  const lines = listInheritedLines(chapter, rule, source);

  // A rule with an entry in `chapter.tasks` comes written, except for the parts that the entry
  // names. Without an entry, the student writes the action.
  const exerciseTask = chapter.tasks?.[rule.name];
  const studentWritesAction = !exerciseTask || exerciseTask.writes?.some(isActionName);
  if (studentWritesAction) return { lines, task: describeActionToWrite(chapter, rule, source) };

  const studentWritesConditions = exerciseTask.when !== undefined;
  if (studentWritesConditions) return { lines, task: undefined };

  // The student writes only a function that the rule calls.
  return { lines: [], task: undefined };
}

function listInheritedLines(chapter: Chapter, rule: RuleInfo, source: RuleSource): string[] {
  // Each excerpt is a member of an object literal, so it gets a comma. Comments are dropped.
  const formatInherited = (excerpts: readonly Excerpt[]) =>
    excerpts
      .filter((excerpt) => isInherited(excerpt, chapter))
      .flatMap(({ lines }) => `${lines.join('\n')},`.split('\n'))
      .filter((line) => !line.trim().startsWith('//'));

  const conditions = formatInherited([...source.conditions.values()]).map((line) => `  ${line}`);
  const lines = conditions.length > 0 ? ['when: {', ...conditions, '},'] : [];
  lines.push(...formatInherited(actionsOf(source)));
  if (rule.last && rule.refines?.last) lines.push(lastLine);
  return lines;
}

function describeActionToWrite(chapter: Chapter, rule: RuleInfo, { actions }: RuleSource): string {
  // `actions` are all that the finished rule runs, whether they are inherited or new.
  const inheritedActions = actions.filter((action) => isInherited(action, chapter));
  if (inheritedActions.length === actions.length) return 'The earlier action stays.';
  if (inheritedActions.length === 0) return 'Your `then` replaces the earlier one.';

  // Some actions are inherited and some are new, so the student writes an `also`.
  const instruction = '`also` runs after that, so write only what is new';
  // An entry in `chapter.tasks` leaves it to the student to work out what is new.
  if (chapter.tasks?.[rule.name]) return `${instruction}, if anything.`;

  const whatIsNew = exercisePlans[chapter.name]?.adds?.[rule.name];
  return whatIsNew ? `${instruction}: ${whatIsNew}.` : `${instruction}.`;
}

function isInherited({ file }: Excerpt, chapter: Chapter): boolean {
  return !file.startsWith(`chapters/${chapter.name}/`);
}
