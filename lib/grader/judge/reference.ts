// Says what the judge may take from a chapter's reference node. Usually, that node is the solution.
// But an instructor's own chapter is also judged in its handout, the project that students get,
// which lacks the solution. Whatever passes there must also pass for the instructor.

import { parseChapterNumber } from '../../chapter/files.ts';
import type { Chapter } from '../../chapter/scenario.ts';
import type { RuleNode } from '../../rules/node.ts';
import { list } from '../../trace/format-values.ts';

/**
 * False in a handout. There, `chapter.node` has the names of the solution's rules, but the assigned
 * ones act as in the base chapter, so a difference from that node is no sign of a mistake.
 */
export const hasSolution = ({ recorded }: Chapter): boolean => recorded === undefined;

/**
 * The node to use wherever its behavior affects the points for the goals, `paper`, or `safety`. For
 * an instructor's own chapter, that is the base chapter's node, which the handout has, too.
 */
export const publicNodeOf = (chapter: Chapter): RuleNode => (chapter.base ?? chapter).node;

/** Whether a task hides the conditions of the solution's rule, so that no feedback may name one. */
export const hasSecretConditions = ({ isSecret, tasks }: Chapter, rule: string): boolean =>
  isSecret === true && tasks?.[rule]?.when !== undefined;

/** Says what a handout runs in place of the `unwritten` rules. Undefined outside a handout. */
export function describeStandIns(
  chapter: Chapter,
  unwritten: readonly string[],
): string | undefined {
  if (!chapter.base || hasSolution(chapter) || unwritten.length === 0) return undefined;

  const baseNumber = parseChapterNumber(chapter.base.name);
  return `In place of the todos in ${list(unwritten)}, your node acts as in chapter ${baseNumber}.`;
}
