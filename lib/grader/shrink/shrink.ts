// A failing run is often too long to read. This file shrinks it to a counterexample, by removing
// acts (such as "deliver this message") for as long as the node still fails in the same way. It
// also replays a failure with other nodes, which the search for its cause needs.
//
// A run fails by a "miss" if it doesn't reach a goal in time, or its script can't go on. It fails
// by a "violation" if the node breaks a check, throws, or is stopped at a limit of the sandbox.

import type { Assignment } from '../../chapter/assignment.ts';
import { withStartOnDisk } from '../../chapter/start.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { Schedule } from '../../search/shorten.ts';
import { runActs, shortenViolatingRun } from '../../search/shorten.ts';
import { shortenMissedRun } from '../../search/shorten-miss.ts';
import {
  expectGoal,
  MissedGoalError,
  catchMissedGoal,
  createTrialRun,
} from '../../trials/trial.ts';
import { playPlan } from '../judge/play.ts';
import { hasSolution } from '../judge/reference.ts';
import type { BrokenCheck, FailedStep, Failure, MissedGoal } from '../judge/verdict.ts';
import type { StepBudget } from './step-budget.ts';

/**
 * Shrinks as far as the budget allows, which may be not at all. `node` must already charge its
 * steps to that budget. `shrunkBefore` is what the same run was shrunk to for an earlier version of
 * the node. If that still fails, it is taken without a search.
 */
export function shrinkFailure(
  assignment: Assignment,
  node: RaftNode,
  failure: Failure,
  budget: StepBudget,
  shrunkBefore?: Schedule,
): Failure {
  // Replaying an endless loop is slow, and after a few such replays the sandbox stops answering.
  if (failure.kind === 'limit') return failure;
  // Only the solution can show that the goal is still within reach in a shorter run.
  if (failure.kind === 'miss' && !hasSolution(assignment)) return failure;

  const reference = budget.meterReferenceNode(assignment.node);
  try {
    return failure.kind === 'miss'
      ? shrinkMiss(failure, node, reference, budget, shrunkBefore)
      : shrinkViolation(failure, node, reference, budget, shrunkBefore);
  } catch (error) {
    // A spent budget makes the nodes throw, which just ends the shrinking.
    if (budget.isSpent()) return failure;
    throw error;
  }
}

function shrinkMiss(
  failure: MissedGoal,
  node: RaftNode,
  reference: RaftNode,
  budget: StepBudget,
  shrunkBefore: Schedule | undefined,
) {
  // The expectation is what the test starts to wait for after the first `expectation.after` acts.
  const { acts, expectation } = failure;
  if (!expectation) return failure;

  // Every attempt has to replay the whole wait, up to the deadline.
  const stepsOfWait = acts.length - expectation.after;
  if (!budget.coversReplaysOf(stepsOfWait)) return failure;

  const start = createRunStarter(failure);
  const setting = { start, node, correct: reference, isSpent: budget.isSpent };
  const shorter = shortenMissedRun(setting, acts, expectation, shrunkBefore?.acts);
  if (!shorter) return failure;

  return {
    ...failure,
    acts: shorter.acts,
    problem: shorter.missed.message,
    expectation: { ...expectation, after: shorter.after },
  };
}

function shrinkViolation(
  failure: BrokenCheck | FailedStep,
  node: RaftNode,
  reference: RaftNode,
  { isSpent }: StepBudget,
  shrunkBefore: Schedule | undefined,
) {
  if (shrunkBefore) {
    const { nodes } = shrunkBefore;
    const setting = { ...buildReplaySetting(failure, node), nodes };
    const { acts, violation } = runActs(setting, shrunkBefore.acts);
    if (violation?.property === failure.violation.property) {
      return { ...failure, nodes, acts, violation };
    }
  }

  // We can shrink only what a replay reproduces. That may fail: grading plays on after a node
  // throws, but a replay ends there, and so misses any later violation.
  if (!failsAfterSameActs(node, failure)) return failure;

  // Removing acts can make a run unfair, for example by breaking the timing that lease reads rely
  // on. So if the reference node passes the original run, it must also pass the shrunk run.
  const referenceSetting = buildReplaySetting(failure, reference);
  const referencePasses = !runActs(referenceSetting, failure.acts).violation;
  const setting = {
    ...buildReplaySetting(failure, node),
    isSpent,
    ...(referencePasses && { correct: referenceSetting.node }),
  };
  return { ...failure, ...shortenViolatingRun(setting, failure.acts, failure.violation.property) };
}

/** Returns a function that sets up the failure's run afresh, with any node and no acts yet. */
export function createRunStarter({ plan, start }: Failure) {
  const { script, seed } = plan;
  return (node: RaftNode) => createTrialRun(script, withStartOnDisk(start, node), seed);
}

/** A replay has the failure's cluster and initial disks, and checks only the violated property. */
const buildReplaySetting = ({ nodes, start, check }: Failure, node: RaftNode) => ({
  node: withStartOnDisk(start, node),
  nodes,
  properties: check ? [check.property] : [],
});

/** Whether a node fails in the same way if it is given the failure's acts. */
export function failsAfterSameActs(node: RaftNode, failure: Failure): boolean {
  const { kind, acts, violation } = failure;
  if (kind !== 'miss') {
    const replay = runActs(buildReplaySetting(failure, node), acts);
    return replay.violation?.property === violation.property;
  }

  // We replay only the acts before the wait, and then wait for the goal anew.
  const { expectation } = failure;
  if (!expectation) return false;
  const startRun = createRunStarter(failure);
  const run = startRun(node);
  for (const act of acts.slice(0, expectation.after)) run.attempt(act);

  const missed = catchMissedGoal(() => expectGoal(run, expectation.symptom, expectation.check));
  return missed?.symptom === expectation.symptom && !run.violation;
}

/** Whether a node fails in the same way under the script and the seed that found the failure. */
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

  // The run is watched only for the failure's check, so anything in `broken` is that check.
  if (check) return broken.size > 0;
  // A violation without a check is a throw, or a stop at a limit.
  if (failure.kind !== 'miss') return threw !== undefined;

  // `stopped` is the error that ended the script early. A missed goal must have the same symptom,
  // but any other kind of error counts as the same failure.
  if (threw || !stopped) return false;
  return stopped instanceof MissedGoalError ? stopped.symptom === failure.symptom : true;
}
