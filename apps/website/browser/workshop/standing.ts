// Decides what the bar below the editor may claim. It is green only if the rule that is being edited has run, and nothing has failed.

import { findTodoLines } from '../../../../lib/exercise/gaps.ts';
import { firstLost } from '../../../../lib/exercise/attack-progress.ts';
import type { Problem } from '../../../../lib/exercise/problem.ts';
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

type Facts = Pick<
  Tried,
  'text' | 'attacks' | 'lost' | 'failed' | 'isSmokeTest' | 'tryingInChapter' | 'exposed'
>;

/** The one problem to tell: the story of an attack, or else what the grader has found, or else why an attack broke off. */
export function problemOf({ attacks, lost, failed, exposed }: Facts): Problem | undefined {
  const told = lost ?? failed;
  const attack = firstLost(attacks);
  if (told || !attack) return told?.problem ?? exposed;
  const says = `Your node does not survive ${attack.name}.`;
  return attack.problem ?? attack.error ?? { says, rules: [attack.rule], facts: [], code: [] };
}

/** `rule` is the one that is being edited. The capstone has none. */
export function standingOf(chapter: Chapter, tried: Facts, rule: string | undefined): Standing {
  const { text, isSmokeTest, tryingInChapter } = tried;
  const problem = problemOf(tried);
  if (problem) return { mood: 'fails', says: problem.says };
  if (isSmokeTest) return { mood: 'open', says: 'Nothing wrong so far.' };
  if (tryingInChapter !== undefined)
    return {
      mood: 'open',
      says: `The tests pass. Trying your rules inside our chapter ${tryingInChapter}…`,
    };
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

/** What the dot of a finished rule may claim. While a run fails, only its attacks vouch for a rule that isn't blamed. */
export function moodOfRule(tried: Facts, rule: string): Standing['mood'] {
  const { text, attacks, isSmokeTest } = tried;
  if (findTodoLines(text).has(rule)) return 'open';
  const problem = problemOf(tried);
  if (problem?.rules?.includes(rule)) return 'fails';
  if (isSmokeTest) return 'open';
  const own = attacks.filter((attack) => attack.rule === rule);
  return !problem || (own.length > 0 && own.every(({ status }) => status === 'survived'))
    ? 'passes'
    : 'open';
}
