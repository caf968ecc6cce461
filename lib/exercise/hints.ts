// Chooses the hints for a problem, for `watch` and the workshop. They end with what the problem itself holds back.

import type { Hint } from '../chapter/task.ts';
import type { Chapter } from '../chapter/scenario.ts';
import type { Problem } from './problem.ts';

export interface ShownHint {
  /** `Hint 1 of 3 for count-vote.`, or `General hint 1 of 3 for count-vote.` */
  readonly heading: string;
  readonly text: string;
  /** What the problem holds back, if this hint tells it. */
  readonly answer: readonly string[];
}

/**
 * Each says more than the one before: a question, the paper's rule with the problem's answer, and the code. They are about the attack
 * at hand, or else about the rules at fault. Without either, the answer is the only hint. A rule's hints were written for
 * the task of writing it, so beside a failure, they say that they are general.
 */
export function chooseHints(
  { rules = [], hints: ofAttack, answer = [] }: Pick<Problem, 'rules' | 'hints' | 'answer'>,
  { hints = {} }: Partial<Pick<Chapter, 'hints'>> = {},
  { isTask = false } = {},
): ShownHint[] {
  const topics = rules.flatMap((rule) =>
    ofAttack ? { rule, hints: ofAttack } : hintsOfRule(rule, hints),
  );
  const [text, ...rest] = answer;
  if (topics.length === 0) {
    return text === undefined ? [] : [{ heading: 'Hint.', text, answer: rest }];
  }
  const label = ofAttack || isTask ? 'Hint' : 'General hint';
  // With several rules, each one's question comes before any hint that gives more away.
  return ([0, 1, 2] as const).flatMap((level) =>
    topics.map((topic, place) => ({
      heading: `${label} ${level + 1} of ${topic.hints.length} for ${topic.rule}.`,
      text: topic.hints[level],
      answer: level === 1 && place === 0 ? answer : [],
    })),
  );
}

const hintsOfRule = (rule: string, all: Readonly<Record<string, Hint>>) =>
  Object.entries(all).flatMap(([name, hints]) => (name === rule ? { rule, hints } : []));
