// A chapter's rule may refine a rule of an earlier chapter, and then inherits code that the
// exercise does not contain. This file collects that code, and says what the student must add.
//
// A rule has conditions (`when`) and actions. In a refinement, a `then` replaces the earlier
// action, and an `also` runs after it. If a rule with the flag `last` fires, later rules don't see
// the event.

import { exercisePlans } from '../../../chapters/teaching/exercises/exercise-plans.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { Excerpt, InheritedRuleCode } from '../../../lib/exercise/rule-source.ts';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import { findPackageRuleSource } from '../../../lib/stepper/sources.ts';

const lastLine = "last: true, // If this rule fires, later rules don't see the event.";

/** `fields` are the keys in the rule's call of `refine`. Returns undefined for a new rule. */
export function describeInherited(
  chapter: Chapter,
  rule: RuleInfo,
  fields: readonly string[],
): InheritedRuleCode | undefined {
  const earlier = rule.refines;
  if (!earlier) return undefined;

  // A rule with a task comes written, except for the parts that the task names.
  const task = chapter.tasks?.[rule.name];
  const toWrite = task ? fields.filter((field) => task.writes?.includes(field)) : fields;
  const writesOnlyHelper = task && !task.when && toWrite.length === 0;
  if (writesOnlyHelper) return { lines: [], task: undefined };

  // In the blank of a secret solution, a todo doesn't start with the action that it replaces.
  const isShown = (action: string) =>
    !fields.includes(action) || (chapter.isSecret && toWrite.includes(action));
  const source = findPackageRuleSource(earlier);
  const conditions = earlier.conditions
    .filter((condition) => rule.conditions.includes(condition))
    .flatMap(({ name }) => formatMember(source?.conditions.get(name)))
    .map((line) => `  ${line}`);
  const lines = [
    `on: '${earlier.on}',`,
    ...(conditions.length > 0 ? ['when: {', ...conditions, '},'] : []),
    ...(isShown('then') ? (source?.actions ?? []).flatMap(formatMember) : []),
    ...(isShown('otherwise') ? formatMember(source?.otherwise) : []),
    ...(rule.last && earlier.last ? [lastLine] : []),
  ];

  const suppliesActions = task && toWrite.length === 0;
  return { lines, task: suppliesActions ? undefined : describeAction(chapter, rule, toWrite) };
}

/** An excerpt is a member of an object literal, so it gets a comma. Comments are dropped. */
function formatMember(excerpt: Excerpt | undefined): string[] {
  const lines = excerpt ? `${excerpt.lines.join('\n')},`.split('\n') : [];
  return lines.filter((line) => !line.trim().startsWith('//'));
}

function describeAction(chapter: Chapter, rule: RuleInfo, toWrite: readonly string[]): string {
  if (toWrite.includes('then')) return 'Your `then` replaces the earlier one.';
  if (!toWrite.includes('also')) {
    const replacesOtherwise = toWrite.includes('otherwise');
    return replacesOtherwise
      ? 'Your `otherwise` replaces any earlier one.'
      : 'The earlier action stays.';
  }

  const instruction = '`also` runs after that, so write only what is new';
  // A task leaves it to the student to work out what is new.
  if (chapter.tasks?.[rule.name]) return `${instruction}, if anything.`;

  const whatIsNew = exercisePlans[chapter.name]?.adds?.[rule.name];
  return whatIsNew ? `${instruction}: ${whatIsNew}.` : `${instruction}.`;
}
