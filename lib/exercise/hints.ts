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
 * Returns three hints for each rule at fault. If the problem comes from an attack, the attack's
 * hints replace the rule's. If there are no hints at all, the answer is the only hint. `isTask` is
 * true if the student has yet to write the rule, and false after a failure.
 */
export function chooseHints(
  problem: Pick<Problem, 'rules' | 'hints' | 'answer' | 'isStopped'>,
  { hints: hintsByRule = {} }: Partial<Pick<Chapter, 'hints'>> = {},
  { isTask = false } = {},
): ShownHint[] {
  const { rules = [], hints: attackHints, answer = [], isStopped } = problem;
  if (isStopped) return [];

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

  // A rule's hints were written for the task of writing it, and may not fit a particular failure.
  const isSpecific = Boolean(attackHints) || isTask;
  const label = isSpecific ? 'Hint' : 'General hint';

  // With several rules, each rule's question comes before any hint that gives more away.
  const shown: ShownHint[] = [];
  for (const level of [0, 1, 2] as const) {
    for (const [position, { rule, hints }] of topics.entries()) {
      // The answer appears once, with the first rule's second hint.
      const revealsAnswer = position === 0 && level === 1;
      shown.push({
        heading: `${label} ${level + 1} of ${hints.length} for ${rule}.`,
        text: hints[level],
        answer: revealsAnswer ? answer : [],
      });
    }
  }
  return shown;
}
