// Explains a verdict's worst failure: shrinks its run, and finds the cause, which is the step and
// the rule to blame. There are two methods. Swapping replaces the student's rules with the
// reference rules until the run passes. The other method looks for the first step that violates a
// requirement of the paper. Replays are slow, so they are charged to a budget of simulated steps.
// A failure is either a "violation" (a broken check, a throw, or a stop at a sandbox limit), or a
// "miss" (a goal was not reached). An "act" is one recorded action of a run, such as a delivery.
//
// One StepBudget serves the whole diagnosis, and each phase adds its share with `grant`. To "meter"
// a node is to wrap it so that its steps are charged: in full for a new step of the student's code,
// and very little for a repeated step or a reference step. `runUnlessSpent` returns undefined if
// the budget runs out during its work. Within `runOnSeparateBudget`, steps are charged to a
// temporary allowance instead, which is unlimited unless a size is given.

import { blameByRequirements } from './blame-by-requirements.ts';
import type { Cause, CauseBySwapping, BlameInput, FailsOnReplay } from './evidence.ts';
import { blameBySwapping } from './blame-by-swapping.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import type { Step } from '../../cluster/step.ts';
import { listGaps } from '../../exercise/gaps.ts';
import type { Schedule } from '../../search/shorten.ts';
import { countActsUntilRepeat } from '../../search/shorten-miss.ts';
import { getSubmittedRules } from '../../student-code/json-node.ts';
import {
  failsAfterSameActs,
  failsInOriginalPlan,
  createRunStarter,
  shrinkFailure,
} from '../shrink/shrink.ts';
import { StepBudget } from '../shrink/step-budget.ts';
import { computeVerdict } from '../judge/judge.ts';
import { hasSolution } from '../judge/reference.ts';
import type { Failure, Verdict } from '../judge/verdict.ts';
import { findWorstFailure } from '../judge/verdict.ts';
import type { RecordedStep } from './recorded-steps.ts';
import { recordSteps } from './recorded-steps.ts';
import { findStall } from './stall.ts';
import { hasSameFacts } from './evidence.ts';

export interface Diagnosis {
  /** The failure, in the shortest run that was found for it. */
  readonly shortest: Failure;
  readonly cause?: Cause;
  /** What happens in the shrunk run. Absent if the node no longer answers. */
  readonly steps?: readonly RecordedStep[];
  /** Why the search for a cause broke off. */
  readonly error?: string;
}

/**
 * A diagnosis may take about as long as judging a correct node, so its budget grows with the number
 * of goals.
 */
export const maxStepsToDiagnose = ({ rubric }: Assignment): number =>
  4000 + 1000 * rubric.goals.length;

/** Each phase's share of the step budget. Unused steps carry over to the next phase. */
const budgetShares = { shrinking: 0.6, cause: 0.3, causeInShortRun: 0.1 };

/** The separate step budget of each attempt to refine a cause that has already been found. */
const stepsToImprove = 1500;

/**
 * Diagnoses the verdict's worst failure, if any. If the step budget runs out, the run is shrunk
 * less, or no rules are swapped. `shrinkFailure` explains `shrunkBefore`.
 */
export function diagnoseWorstFailure(
  assignment: Assignment,
  node: RaftNode,
  verdict: Verdict,
  getRules: () => ByRule | undefined = () => getSubmittedRules(node),
  shrunkBefore?: Schedule,
): Diagnosis | undefined {
  const original = findWorstFailure(verdict);
  if (!original) return undefined;
  if (verdict.contract !== undefined || verdict.gap !== undefined) return undefined;
  let shortest = original;
  if (original.acts.length === 0) return { shortest };

  const budget = new StepBudget();
  const meteredNode = budget.meterSubmittedNode(node);
  const maxSteps = maxStepsToDiagnose(assignment);
  try {
    budget.grant(budgetShares.shrinking * maxSteps);
    shortest = shrinkFailure(assignment, meteredNode, original, budget, shrunkBefore);
    const runs = { original, shortest };
    const swap = swapRules(budget, assignment, meteredNode, getRules, runs, verdict);

    // The remaining phases take only one replay each, so they always run.
    budget.grant(Infinity);
    const isRuleKnown = swap.cause !== undefined;
    const byRequirement = budget.runUnlessSpent(() =>
      blameByRequirements(assignment, meteredNode, swap.truncated ?? shortest, isRuleKnown),
    );
    const cause = swap.cause ? addRequirement(swap.cause, byRequirement, shortest) : byRequirement;

    // Show a missed goal only until it repeats itself. Swapping may have cut the run there already.
    const truncated =
      swap.truncated ??
      budget.runUnlessSpent(() => truncateStall(assignment, meteredNode, shortest, cause));
    const shown = truncated ?? shortest;

    // Replaying a step that has hit a limit would use up the node's time again.
    const acts = shown.kind === 'limit' ? shown.acts.slice(0, -1) : shown.acts;
    const steps = budget.runUnlessSpent(() => recordSteps(meteredNode, { ...shown, acts }));
    return { shortest: shown, ...(steps && { steps }), ...(cause && { cause }) };
  } catch (error) {
    if (budget.isSpent()) return { shortest };
    return { shortest, error: error instanceof Error ? error.message : String(error) };
  }
}

/**
 * Adds the violated requirement (`line`) to a cause found by swapping, if they are about the same
 * thing. Swapping may have found two suspects, a primary rule and an `alternative`. The suspect
 * that violates the requirement then becomes the primary.
 */
function addRequirement(
  bySwapping: CauseBySwapping,
  byRequirement: Cause | undefined,
  failure: Failure,
): CauseBySwapping {
  if (!byRequirement?.line) return bySwapping;
  const { line, step, rule } = byRequirement;
  const { alternative, ...primary } = bySwapping;
  const isInPrimaryStep = primary.step === step;
  const isInAlternativeStep = alternative?.step === step;

  // The alternative is the violator if only it ran in that step. If both did, the name decides.
  if (alternative && isInAlternativeStep && (!isInPrimaryStep || alternative.rule === rule)) {
    return { ...alternative, line, alternative: primary };
  }

  // A requirement from another step is still relevant if it describes the failure itself.
  if (isInPrimaryStep || hasSameFacts(line, failure)) return { ...bySwapping, line };
  return bySwapping;
}

interface SwapResult {
  readonly cause?: CauseBySwapping | undefined;
  /**
   * The run that was searched, if the budget was too small for the usual search. A miss is cut off
   * where it starts to repeat itself, but a violation stays whole.
   */
  readonly truncated?: Failure;
}

/**
 * Swaps rules on the best evidence that the budget allows: both the shrunk and the original run, or
 * only the shrunk run, or only its start.
 */
function swapRules(
  budget: StepBudget,
  assignment: Assignment,
  node: RaftNode,
  getRules: () => ByRule | undefined,
  { original, shortest }: { readonly original: Failure; readonly shortest: Failure },
  verdict: Verdict,
): SwapResult {
  const maxSteps = maxStepsToDiagnose(assignment);
  budget.grant(budgetShares.cause * maxSteps);
  if (budget.isSpent() || !hasSolution(assignment)) return {};
  const submittedRules = getRules();
  if (!submittedRules) return {};
  const rules = budget.meterSubmittedRules(submittedRules);

  const failsShrunkRun: FailsOnReplay = (candidate) => failsAfterSameActs(candidate, shortest);
  const failsOriginalRun: FailsOnReplay = (candidate) =>
    failsInOriginalPlan(assignment, candidate, original);
  // Every step of a candidate costs the reference price. The student's code inside the candidate is
  // charged on top of that, because `node` and `rules` are already metered.
  const meterReplay =
    (fails: FailsOnReplay): FailsOnReplay =>
    (candidate) =>
      fails(budget.meterReferenceNode(candidate));
  const canAffordReplays = () => budget.coversReplaysOf(shortest.acts.length);

  // Returns undefined if the budget runs out, and a result without a cause if the search fails.
  const searchWith = (replays: FailsOnReplay[]): SwapResult | undefined => {
    const evidence: BlameInput = {
      ...shortest,
      replays: replays.map(meterReplay),
      otherRuns: listTieBreakers(assignment, verdict).map(meterReplay),
      assignedRules: listGaps(assignment).map(({ rule }) => rule.name),
      ifCheap: (task) => budget.runOnSeparateBudget(task, stepsToImprove),
    };
    return budget.runUnlessSpent(() => ({
      cause: blameBySwapping(assignment, node, rules, evidence),
    }));
  };

  if (canAffordReplays()) {
    const result = searchWith([failsShrunkRun, failsOriginalRun]);
    if (result) return result;
  }

  // The original run may be too long to play it again and again.
  budget.grant(budgetShares.causeInShortRun * maxSteps);
  if (canAffordReplays()) return searchWith([failsShrunkRun]) ?? {};

  // Even the shrunk run is too long. So look for suspect rules only in the part before the run
  // repeats itself. Each swap is still tested on the whole run, but that is cheap for the right
  // swap: the run then passes, and is soon over.
  const truncated = budget.runOnSeparateBudget(() => {
    // Either kind of failure is replayed here for free, so the search below pays for those steps
    // only as repeats. `truncateStall` replays a miss in order to cut it. It returns a violation
    // whole, without a replay, so a violation needs a replay of its own.
    if (shortest.violation) failsShrunkRun(node);
    return truncateStall(assignment, node, shortest, undefined);
  });
  if (!truncated) return {};

  const isShrunk = shortest !== original;
  const failsWholeRun = meterReplay(isShrunk ? failsShrunkRun : failsOriginalRun);
  // The student's node is known to fail, so it needs no replay.
  const replays = [(candidate: RaftNode) => candidate === node || failsWholeRun(candidate)];
  const evidence = { ...truncated, replays };
  return {
    truncated,
    cause: budget.runUnlessSpent(() => blameBySwapping(assignment, node, rules, evidence)),
  };
}

/**
 * Lists replays of the verdict's failed runs, which can break a tie between suspect rules. Attacks
 * can't do that, because they assume that all rules but one are the reference rules.
 */
function listTieBreakers(
  assignment: Assignment,
  { unsafe, missed, departures }: Verdict,
): FailsOnReplay[] {
  const failures = [...(unsafe ? [unsafe] : []), ...missed.values(), ...departures];
  return failures.map(({ plan }) => (node: RaftNode) => {
    const verdict = computeVerdict(assignment, node, plan.seed, { plans: [plan] });
    return findWorstFailure(verdict) !== undefined;
  });
}

/** Cuts off a missed goal's run where it starts to repeat itself, and records what repeats. */
function truncateStall(
  assignment: Assignment,
  node: RaftNode,
  failure: Failure,
  cause: Cause | undefined,
): Failure {
  if (failure.kind !== 'miss') return failure;
  const { acts, expectation } = failure;

  // Keep the steps before the wait for the goal begins, and every step that the cause refers to.
  const waitBeginsAfter = expectation?.after ?? 0;
  const citedSteps = cause?.line?.facts.map(({ step }) => step) ?? [];
  const lastNeededStep = Math.max(waitBeginsAfter, cause?.step ?? 0, ...citedSteps);

  const run = createRunStarter(failure)(node);
  const steps: Step[] = [];
  run.listen((step) => steps.push(step));
  const actsUntilRepeat = countActsUntilRepeat(run, acts, lastNeededStep);
  const standstill = findStall(steps, waitBeginsAfter, run.cluster, assignment.shows);

  const keptCount = Math.max(actsUntilRepeat, standstill?.shownBy ?? 0);
  return { ...failure, acts: acts.slice(0, keptCount), isCut: keptCount < acts.length, standstill };
}
