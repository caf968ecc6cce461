// Finds the decision of an exercise that a failure is about. Hints about another one would mislead, so in doubt there is none.

import type { Decision } from '../../chapter/task.ts';
import type { Chapter } from '../../chapter/scenario.ts';
import type { Cause } from './evidence.ts';

type Exercise = Pick<Chapter, 'tasks' | 'decisions'>;

/** `failed` has the names of the check, the line, and the goal that the run fails. */
export function decisionOf(
  exercise: Exercise,
  cause: Cause | undefined,
  failed: readonly (string | undefined)[],
): Decision | undefined {
  const { decisions = [] } = exercise;
  const named = (among: readonly Decision[]) =>
    onlyOf(among.filter(({ failures = [] }) => failures.some((name) => failed.includes(name))));
  // The hints speak of the rules in an exercise, which another kind of node doesn't have.
  if (!cause?.isInSubmission) return undefined;
  const ofRule = decisions.filter(({ rule }) => rule === cause.rule);
  if (cause.foundBy === 'line') return named(ofRule);
  const { unmet = [] } = cause;
  const unguarded = ofRule.filter(({ condition }) => unmet.some((name) => name === condition));
  if (unguarded.length > 0) {
    // A rule that lets an event pass two of our conditions lacks both, so either decision is right.
    const first = unmet.find((name) => unguarded.some(({ condition }) => condition === name));
    return named(unguarded) ?? onlyOf(unguarded.filter(({ condition }) => condition === first));
  }
  const others = ofRule.filter(({ condition }) => condition === undefined);
  const only = onlyOf(others);
  const fits = only && !only.failures && isInAction(exercise, cause.rule) === !cause.conditions;
  return named(unmet.length > 0 ? others : ofRule) ?? (fits ? only : undefined);
}

const onlyOf = (decisions: readonly Decision[]) =>
  decisions.length === 1 ? decisions[0] : undefined;

/** A decision without a condition is about an action, unless the student writes only conditions. */
function isInAction({ tasks }: Exercise, rule: string): boolean {
  const task = tasks?.[rule];
  return !task || (task.writes ?? []).length > 0;
}
