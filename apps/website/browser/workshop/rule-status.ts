// Decides what the verdict tells and may claim. It is green only if the rule that is being edited has run, and nothing has failed.

import { findTodoLines, listGaps } from '../../../../lib/exercise/gaps.ts';
import type { Problem } from '../../../../lib/exercise/problem.ts';
import { pickRunFailure, computeExerciseStatus } from '../../../../lib/grader/exercise-status.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { GradingState } from './grading-state.ts';
import { buildGradingFacts } from './grading-state.ts';

export interface RuleStatus {
  readonly status: 'passes' | 'fails' | 'open';
  readonly says: string;
  /** The line of a todo that keeps the current rule from running. */
  readonly todoLine?: number;
  /** The rule to write next. */
  readonly next?: string | undefined;
}

/** Beside a type error that blocks, it is shown only on request. */
export const findShownProblem = (tried: GradingState): Problem | undefined =>
  tried.skippedTo?.problem ??
  tried.skippedTo?.error ??
  pickRunFailure(buildGradingFacts(tried))?.problem;

/** Tells an attack that this rule loses, in place of another rule's failure. It changes only what is shown. */
export function focusOnRule(tried: GradingState, rule: string | undefined): GradingState {
  const { rules = [] } = findShownProblem(tried) ?? {};
  const loss = tried.losses.find(({ result }) => result.rule === rule);
  if (!loss || rules.length === 0 || rules.includes(loss.result.rule)) return tried;
  return { ...tried, skippedTo: loss.result, lost: loss.lost, failed: undefined };
}

/** Where a student who is stuck at a failure can go on: the next rule that is unwritten, or loses an attack that is not being told. */
export function findRuleToSkipTo(
  chapter: Chapter,
  tried: GradingState,
  rule: string,
): string | undefined {
  const problem = findShownProblem(tried);
  const todos = findTodoLines(tried.text);
  if (!problem || todos.has(rule)) return undefined;
  const names = listGaps(chapter, tried.text).map((gap) => gap.rule.name);
  const place = names.indexOf(rule);
  const loses = (name: string) => tried.losses.some(({ result }) => result.rule === name);
  return [...names.slice(place + 1), ...names.slice(0, place)].find(
    (name) => todos.has(name) || (loses(name) && problem.rules?.includes(name) === false),
  );
}

/** The failing rule that a student leaves behind by skipping to `rule`, while that is unwritten. */
export function findRuleLeftFailing(tried: GradingState, rule: string): string | undefined {
  const { rules = [] } = findShownProblem(tried) ?? {};
  const isUnwritten = findTodoLines(tried.text).has(rule);
  return isUnwritten && !rules.includes(rule) ? rules[0] : undefined;
}

/** `rule` is the one that is being edited. The capstone has none. */
export function computeRuleStatus(
  chapter: Chapter,
  tried: GradingState,
  rule: string | undefined,
): RuleStatus {
  const { text, remaining, nextChapter } = tried;
  const problem = findShownProblem(tried);
  if (problem) return { status: 'fails', says: problem.says };
  if (remaining.includes('tests')) return { status: 'open', says: 'Nothing wrong so far.' };
  const { kind } = computeExerciseStatus(buildGradingFacts(tried));
  if (kind === 'solved') return { status: 'passes', says: 'Solved. Every check passes.' };
  if (kind === 'compilerError') {
    const isMisspelled = tried.typeErrors?.some((error) => error.kind === 'misspelling');
    const reason = isMisspelled ? 'a name is misspelled' : 'a field is only written, or only read';
    return { status: 'fails', says: `Not solved yet: ${reason}.` };
  }
  if (kind === 'checking') {
    return {
      status: 'open',
      says: `The tests pass. Trying your rules inside our chapter ${nextChapter}…`,
    };
  }
  const todos = findTodoLines(text, chapter);
  const todoLine = todos.get(rule ?? '');
  if (todoLine !== undefined) {
    return { status: 'open', says: `${rule} is not checked yet.`, todoLine };
  }
  const [next] = todos.keys();
  return {
    status: 'passes',
    says: 'The rules that you have finished pass every check so far.',
    next,
  };
}

/** What the dot of a finished rule may claim. While a run fails, only its attacks vouch for a rule that isn't blamed. */
export function computeRuleDotStatus(tried: GradingState, rule: string): RuleStatus['status'] {
  const { text, attacks, remaining } = tried;
  if (findTodoLines(text).has(rule)) return 'open';
  const problem = findShownProblem(tried);
  if (problem?.rules?.includes(rule)) return 'fails';
  if (remaining.includes('tests')) return 'open';
  const own = attacks.filter((attack) => attack.rule === rule);
  return !problem || (own.length > 0 && own.every(({ status }) => status === 'survived'))
    ? 'passes'
    : 'open';
}
