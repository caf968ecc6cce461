// What a rule of an exercise keeps from earlier chapters, and what is left for the student to add.

import { exercisePlans } from '../../../chapters/teaching/exercises/exercise-plans.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { isActionName } from '../../../lib/exercise/blanks.ts';
import { listRulesWithHints } from '../../../lib/exercise/gaps.ts';
import type { Excerpt } from '../../../lib/exercise/rule-source.ts';
import { actionsOf, findRuleInModule } from '../../../lib/exercise/rule-source.ts';
import { chapterRulesFile } from '../../../lib/chapter/files.ts';
import { readPackageModule } from '../../../lib/stepper/sources.ts';

export interface InheritedRuleCode {
  /** The conditions and actions that still run, and `last` if the rule keeps it. */
  readonly lines: readonly string[];
  /** What to write beside them. Code in it stands between backticks. */
  readonly task: string | undefined;
}

const lastLine = "last: true, // If this rule fires, later rules don't see the event.";

/** By name, for each rule that refines an earlier one. */
export function collectInheritedCode(
  chapter: Chapter,
): Readonly<Record<string, InheritedRuleCode>> {
  const module = readPackageModule(chapterRulesFile(chapter.name));
  const isEarlier = ({ file }: Excerpt) => !file.startsWith(`chapters/${chapter.name}/`);
  const linesOf = (excerpts: readonly Excerpt[]) =>
    excerpts
      .filter(isEarlier)
      .flatMap(({ lines }) => `${lines.join('\n')},`.split('\n'))
      .filter((line) => !line.trim().startsWith('//'));
  const refined = listRulesWithHints(chapter).filter(({ rule }) => rule.refines);
  return Object.fromEntries(
    refined.map(({ rule: { name, last, refines } }) => {
      const source = module && findRuleInModule(name, module);
      if (!source) throw new Error(`the source of ${name} in ${chapter.name} was not found`);
      const { conditions, actions } = source;
      const when = linesOf([...conditions.values()]).map((line) => `  ${line}`);
      const lines = [
        ...(when.length > 0 ? ['when: {', ...when, '},'] : []),
        ...linesOf(actionsOf(source)),
        ...(last && refines?.last ? [lastLine] : []),
      ];
      const adds = exercisePlans[chapter.name]?.adds?.[name];
      const what = chapter.tasks?.[name] ? ', if anything' : adds ? `: ${adds}` : '';
      const task = actions.every(isEarlier)
        ? 'The earlier action stays.'
        : actions.some(isEarlier)
          ? `\`also\` runs after that, so write only what is new${what}.`
          : 'Your `then` replaces the earlier one.';
      const isGiven = chapter.tasks?.[name] && !chapter.tasks[name].writes?.some(isActionName);
      // Then the student writes only a function that the rule calls.
      const isWhole = isGiven && !chapter.tasks[name]?.when;
      return [name, { lines: isWhole ? [] : lines, task: isGiven ? undefined : task }];
    }),
  );
}
