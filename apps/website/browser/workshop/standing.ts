// Decides what the bar below the editor may claim. It is green only if the rule that is being edited has run, and nothing has failed.

import { findTodoLines } from '../../../../lib/exercise/gaps.ts';
import { brokenIn } from '../../../../lib/exercise/steps.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { Tried } from './checker.ts';

export interface Standing {
  readonly mood: 'passes' | 'fails' | 'open';
  readonly says: string;
  /** The line of a todo that keeps the current rule from running. */
  readonly todoLine?: number;
  /** The rule to write next. */
  readonly next?: string;
}

type Facts = Pick<Tried, 'text' | 'steps' | 'failed' | 'isFirstLook'>;

/** `rule` is the one that is being edited. The capstone has none. */
export function standingOf(chapter: Chapter, tried: Facts, rule: string | undefined): Standing {
  const { text, steps, failed, isFirstLook } = tried;
  if (failed) return { mood: 'fails', says: failed.problem.says };
  const broken = brokenIn(steps);
  if (broken) {
    const points = isFirstLook ? '' : ' No graded run does, so it costs no points.';
    return { mood: 'fails', says: `The run of step ${broken.number} goes wrong.${points}` };
  }
  if (isFirstLook) return { mood: 'open', says: 'Nothing wrong so far.' };
  const todos = findTodoLines(text, chapter);
  const todoLine = todos.get(rule ?? '');
  if (todoLine !== undefined)
    return { mood: 'open', says: `${rule} is not checked yet.`, todoLine };
  const [next] = todos.keys();
  if (next === undefined) return { mood: 'passes', says: 'Solved. Every check passes.' };
  return {
    mood: 'passes',
    says: 'The rules that you have finished pass every check so far.',
    next,
  };
}

/** What the dot of a finished rule may claim. While a run fails, only a step that works vouches for a rule that isn't blamed. */
export function moodOfRule(tried: Facts, rule: string): Standing['mood'] {
  const { text, steps, failed, isFirstLook } = tried;
  if (findTodoLines(text).has(rule)) return 'open';
  const blamed = failed ? failed.problem.rules : brokenIn(steps)?.step.rules;
  if (blamed?.includes(rule)) return 'fails';
  if (isFirstLook) return 'open';
  return !failed || steps.some(({ step, works }) => works && step.rules.includes(rule))
    ? 'passes'
    : 'open';
}
