// A student who works on a mistake wants to know whether the last edit has fixed it. One run can
// tell that it hasn't, long before a whole grading does. A "known failure" is what it takes to play
// that run again with a later version of the node. It is plain data, so it can go to another
// thread.

import type { Assignment } from '../../chapter/assignment.ts';
import type { Schedule } from '../../search/shorten.ts';
import type { Plan } from '../judge/plan.ts';
import { planReplay, planRuns } from '../judge/plans.ts';
import type { Failure, Verdict } from '../judge/verdict.ts';
import { findWorstFailure } from '../judge/verdict.ts';
import type { Diagnosis } from './diagnose.ts';

export interface KnownFailure {
  /**
   * The position of the failing run in the result of `planRuns`. It is -1 for a run that has no
   * script of the rubric, such as the replay of a breach of the contract.
   */
  readonly place: number;
  /** The run after shrinking. For a missed goal, it has only the acts before the wait. */
  readonly shrunk: Omit<Schedule, 'start'>;
  /** What goes wrong, without any detail of the run. See `identifyWorstFailure`. */
  readonly identity: string | undefined;
  /** The rule that the diagnosis blames, if any. */
  readonly rule: string | undefined;
}

export function toKnownFailure(
  assignment: Assignment,
  seed: number,
  verdict: Verdict,
  { shortest, cause }: Diagnosis,
): KnownFailure {
  const { plan, nodes } = shortest;
  const isFailingPlan = ({ kind, script, seed: runSeed, goal }: Plan) =>
    kind === plan.kind && script === plan.script && runSeed === plan.seed && goal === plan.goal;

  return {
    place: planRuns(assignment, seed).findIndex(isFailingPlan),
    shrunk: { nodes, acts: listActsBeforeWait(shortest) },
    identity: identifyWorstFailure(verdict),
    rule: cause?.rule,
  };
}

function listActsBeforeWait(failure: Failure): Schedule['acts'] {
  if (failure.kind !== 'miss') return failure.acts;
  return failure.acts.slice(0, failure.expectation?.after);
}

/** `seed` must be that of the grading which has found the failure. */
export const planKnownFailure = (
  assignment: Assignment,
  seed: number,
  { place, shrunk }: KnownFailure,
): Plan => planRuns(assignment, seed)[place] ?? planReplay('known-failure', shrunk);

/**
 * Returns a text that is the same for two verdicts if they break the contract in the same way,
 * break the same check, throw the same error, or miss a goal with the same symptom. It is undefined
 * if nothing fails.
 */
export function identifyWorstFailure(verdict: Verdict): string | undefined {
  if (verdict.contract !== undefined) return verdict.contract;

  const failure = findWorstFailure(verdict);
  return failure && (failure.check?.property.name ?? failure.harm);
}
