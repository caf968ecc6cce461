// Decides which problem the page shows, and what it may claim about a rule of the exercise. The
// verdict is green only if the rule that is being edited has run, and nothing has failed. A rule
// with a todo is "unwritten".

import { findTodoLines, listGaps } from '../../../../lib/exercise/gaps.ts';
import type { Problem } from '../../../../lib/exercise/problem.ts';
import { pickRunFailure, computeExerciseStatus } from '../../../../lib/grader/exercise-status.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { GradingState } from './grading-state.ts';
import { buildGradingFacts } from './grading-state.ts';

export interface RuleStatus {
  /** 'open' means that it is too early to tell. */
  readonly status: 'passes' | 'fails' | 'open';
  readonly says: string;
  /** The line of a todo that keeps the current rule from running. */
  readonly todoLine?: number;
  /** The rule to write next. */
  readonly next?: string | undefined;
}

export function findShownProblem(grading: GradingState): Problem | undefined {
  // `focusOnRule` sets `skippedToAttack` to a loss of the selected rule, which then comes first.
  // An attack that broke off has an `error` instead of a `problem`.
  const attack = grading.skippedToAttack;
  const problemOfSelectedRule = attack?.problem ?? attack?.error;
  return problemOfSelectedRule ?? pickRunFailure(buildGradingFacts(grading))?.problem;
}

/** Shows an attack that `rule` loses, in place of another rule's failure. No result changes. */
export function focusOnRule(grading: GradingState, rule: string | undefined): GradingState {
  const blamedRules = findShownProblem(grading)?.rules ?? [];
  const loss = grading.losses.find(({ result }) => result.rule === rule);
  if (!loss) return grading;

  const blamesOtherRule = blamedRules.length > 0 && !blamedRules.includes(loss.result.rule);
  if (!blamesOtherRule) return grading;
  return { ...grading, skippedToAttack: loss.result, lost: loss.lost, failed: undefined };
}

/**
 * Finds where a student who is stuck at a failure can go on: the next rule that is unwritten, or
 * that loses an attack and is not blamed for the shown problem. The search wraps around.
 */
export function findRuleToSkipTo(
  chapter: Chapter,
  grading: GradingState,
  rule: string,
): string | undefined {
  const problem = findShownProblem(grading);
  const todos = findTodoLines(grading.text);
  if (!problem || todos.has(rule)) return undefined;

  const names = listGaps(chapter, grading.text).map((gap) => gap.rule.name);
  const position = names.indexOf(rule);
  const otherRules = [...names.slice(position + 1), ...names.slice(0, position)];

  const hasOtherFailure = (name: string) => {
    if (!problem.rules || problem.rules.includes(name)) return false;
    return grading.losses.some(({ result }) => result.rule === name);
  };
  return otherRules.find((name) => todos.has(name) || hasOtherFailure(name));
}

/** Finds the failing rule that a student leaves behind by skipping to an unwritten `rule`. */
export function findRuleLeftFailing(grading: GradingState, rule: string): string | undefined {
  const { rules = [] } = findShownProblem(grading) ?? {};
  const isUnwritten = findTodoLines(grading.text).has(rule);
  return isUnwritten && !rules.includes(rule) ? rules[0] : undefined;
}

/** Chooses the verdict's headline. `rule` is the rule being edited; the capstone has none. */
export function computeRuleStatus(
  chapter: Chapter,
  grading: GradingState,
  rule: string | undefined,
): RuleStatus {
  const { text, remaining, nextChapter } = grading;
  const problem = findShownProblem(grading);
  if (problem) return { status: 'fails', says: problem.says };
  if (remaining.includes('tests')) return { status: 'open', says: 'Nothing wrong so far.' };

  const { kind } = computeExerciseStatus(buildGradingFacts(grading));
  if (kind === 'solved') return { status: 'passes', says: 'Solved. Every check passes.' };
  if (kind === 'compilerError') {
    // Code with a syntax error never gets here. With no failing run, only two kinds of compiler
    // error keep an exercise from being solved, and the two reasons below name them.
    const isMisspelled = grading.typeErrors?.some((error) => error.kind === 'misspelling');
    const reason = isMisspelled
      ? 'a name is misspelled'
      : 'a field is written but never read, or read but never written';
    return { status: 'fails', says: `Not solved yet: ${reason}.` };
  }
  if (kind === 'checking') {
    return {
      status: 'open',
      says: `The tests pass. Testing your rules in our solution to chapter ${nextChapter}…`,
    };
  }

  // Nothing fails, so the exercise is unsolved only because some rules are unwritten.
  const todos = findTodoLines(text, chapter);
  const todoLine = todos.get(rule ?? '');
  if (todoLine !== undefined) {
    return { status: 'open', says: `The rule ${rule} has not been checked yet.`, todoLine };
  }

  const [next] = todos.keys();
  return {
    status: 'passes',
    says: 'The rules that you have finished pass every check so far.',
    next,
  };
}

/** Chooses the color of a rule's dot in the task pane. */
export function computeRuleDotStatus(grading: GradingState, rule: string): RuleStatus['status'] {
  const { text, attacks, remaining } = grading;
  if (findTodoLines(text).has(rule)) return 'open';
  const problem = findShownProblem(grading);
  if (problem?.rules?.includes(rule)) return 'fails';
  if (remaining.includes('tests')) return 'open';
  if (!problem) return 'passes';

  // While a run fails, only its attacks can vouch for a rule that isn't blamed.
  const attacksOnRule = attacks.filter((attack) => attack.rule === rule);
  const survivesAll = attacksOnRule.every(({ status }) => status === 'survived');
  return attacksOnRule.length > 0 && survivesAll ? 'passes' : 'open';
}
