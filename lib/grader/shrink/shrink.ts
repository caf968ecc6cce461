// Shrinks a failing run to a counterexample, by removing acts for as long as the node still fails in the same way.

import type { Assignment } from '../../chapter/assignment.ts';
import { withStartOnDisk } from '../../chapter/start.ts';
import type { RaftNode } from '../../node/contract.ts';
import { runActs, shortenViolatingRun } from '../../search/shorten.ts';
import { shortenMissedRun } from '../../search/shorten-miss.ts';
import {
  expectGoal,
  MissedGoalError,
  catchMissedGoal,
  createTrialRun,
} from '../../trials/trial.ts';
import { playPlan } from '../judge/play.ts';
import type { BrokenCheck, FailedStep, Failure, MissedGoal } from '../judge/verdict.ts';
import type { StepBudget } from './step-budget.ts';

/** A failure in the shortest run that was found for it. */
export type Counterexample = Failure;

/** Shrinks as far as the budget allows, which may be not at all. `node` must already charge its steps to that budget. */
export function shrinkFailure(
  assignment: Assignment,
  node: RaftNode,
  failure: Failure,
  budget: StepBudget,
): Counterexample {
  // Replaying an endless loop is slow, and after a few such replays the sandbox stops answering.
  if (failure.kind === 'limit') return failure;
  const correct = budget.meterReferenceNode(assignment.node);
  try {
    return failure.kind === 'miss'
      ? shrinkMiss(failure, node, correct, budget)
      : shrinkViolation(failure, node, correct, budget);
  } catch (error) {
    if (budget.isSpent()) return failure;
    throw error;
  }
}

function shrinkMiss(failure: MissedGoal, node: RaftNode, correct: RaftNode, budget: StepBudget) {
  const { acts, expectation } = failure;
  // Every attempt has to replay the whole wait, up to the deadline.
  if (!expectation || !budget.coversReplaysOf(acts.length - expectation.after)) return failure;
  const setting = { start: createRunStarter(failure), node, correct, isSpent: budget.isSpent };
  const found = shortenMissedRun(setting, acts, expectation);
  if (!found) return failure;
  const shifted = { ...expectation, after: found.after };
  return { ...failure, acts: found.acts, problem: found.missed.message, expectation: shifted };
}

function shrinkViolation(
  failure: BrokenCheck | FailedStep,
  node: RaftNode,
  correct: RaftNode,
  { isSpent }: StepBudget,
) {
  // The judge plays on after a node throws, but a replay ends there, and may never reach the violation.
  if (!failsAfterSameActs(node, failure)) return failure;
  // Our node must pass the shrunk run. For example, removing acts can break the timing that lease reads rely on.
  const ours = settingFor(failure, correct);
  const isFair = !runActs(ours, failure.acts).violation;
  const setting = { ...settingFor(failure, node), isSpent, ...(isFair && { correct: ours.node }) };
  return { ...failure, ...shortenViolatingRun(setting, failure.acts, failure.violation.property) };
}

export const createRunStarter =
  ({ plan: { script, seed }, start }: Failure) =>
  (node: RaftNode) =>
    createTrialRun(script, withStartOnDisk(start, node), seed);

const settingFor = ({ nodes, start, check }: Failure, node: RaftNode) => ({
  node: withStartOnDisk(start, node),
  nodes,
  properties: check ? [check.property] : [],
});

/** Whether another node fails after the same acts. */
export function failsAfterSameActs(node: RaftNode, failure: Failure): boolean {
  const { kind, acts, violation } = failure;
  if (kind !== 'miss') {
    return runActs(settingFor(failure, node), acts).violation?.property === violation.property;
  }
  const { expectation } = failure;
  if (!expectation) return false;
  const run = createRunStarter(failure)(node);
  for (const act of acts.slice(0, expectation.after)) run.attempt(act);
  const missed = catchMissedGoal(() => expectGoal(run, expectation.symptom, expectation.check));
  return missed?.symptom === expectation.symptom && !run.violation;
}

/** Whether another node fails in the run in which the failure was found. */
export function failsInOriginalPlan(
  { rubric }: Assignment,
  node: RaftNode,
  failure: Failure,
): boolean {
  const { plan, check } = failure;
  const { broken, threw, stopped } = playPlan(plan, node, rubric, {
    checks: check ? [check] : [],
    maxThrows: 1,
  });
  if (failure.kind !== 'miss') return check ? broken.size > 0 : threw !== undefined;
  if (threw || !stopped) return false;
  return !(stopped instanceof MissedGoalError) || stopped.symptom === failure.symptom;
}
