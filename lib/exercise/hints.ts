// Chooses the hints that a student can reveal one by one, in `watch` and in the website's editor.
// Hints come in threes: a question, the paper's rule, and the code. A problem's `answer`, which
// gives the fix away, is kept off the screen until the second level.

import type { Hint } from '../chapter/task.ts';
import type { Chapter } from '../chapter/scenario.ts';
import type { Problem } from './problem.ts';

export interface ShownHint {
  /** `Hint 1 of 3 for count-vote.`, or `General hint 1 of 3 for count-vote.` */
  readonly heading: string;
  readonly text: string;
  /** The lines of the problem's answer that are revealed with this hint. */
  readonly answer: readonly string[];
}

/**
 * Returns the hints of the lost attack (a scripted test of one rule), or else the hints of the
 * rules at fault. Without either, the answer is the only hint. A rule's hints were written for the
 * task of writing that rule, so next to a failure (when `isTask` is false), they are labeled as
 * general.
 */
export function chooseHints(
  { rules = [], hints: attackHints, answer = [] }: Pick<Problem, 'rules' | 'hints' | 'answer'>,
  { hints: hintsByRule = {} }: Partial<Pick<Chapter, 'hints'>> = {},
  { isTask = false } = {},
): ShownHint[] {
  const topics: { rule: string; hints: Hint }[] = [];
  for (const rule of rules) {
    const ruleHints = Object.hasOwn(hintsByRule, rule) ? hintsByRule[rule] : undefined;
    const hints = attackHints ?? ruleHints;
    if (hints) topics.push({ rule, hints });
  }

  if (topics.length === 0) {
    const [text, ...rest] = answer;
    return text === undefined ? [] : [{ heading: 'Hint.', text, answer: rest }];
  }

  // With several rules, each rule's question comes before any hint that gives more away.
  const label = attackHints || isTask ? 'Hint' : 'General hint';
  return ([0, 1, 2] as const).flatMap((level) =>
    topics.map(({ rule, hints }, position) => ({
      heading: `${label} ${level + 1} of ${hints.length} for ${rule}.`,
      text: hints[level],
      answer: level === 1 && position === 0 ? answer : [],
    })),
  );
}
