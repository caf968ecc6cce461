// Picks the failure that a student should look at first, shrinks its run, and finds its cause.

import { blameByRequirements } from './blame-by-requirements.ts';
import type { Cause, CauseBySwapping, BlameInput, FailsOnReplay } from './evidence.ts';
import { blameBySwapping } from './blame-by-swapping.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import type { Step } from '../../cluster/step.ts';
import { listGaps } from '../../exercise/gaps.ts';
import { countActsUntilRepeat } from '../../search/shorten-miss.ts';
import { getSubmittedRules } from '../sandbox/json-node.ts';
import type { Counterexample } from '../shrink/shrink.ts';
import {
  failsAfterSameActs,
  failsInOriginalPlan,
  createRunStarter,
  shrinkFailure,
} from '../shrink/shrink.ts';
import { StepBudget } from '../shrink/step-budget.ts';
import { computeVerdict } from '../judge/judge.ts';
import type { Failure, Verdict } from '../judge/verdict.ts';
import { findWorstFailure } from '../judge/verdict.ts';
import type { RecordedStep } from './recorded-steps.ts';
import { recordSteps } from './recorded-steps.ts';
import { findStall } from './stall.ts';
import { hasSameFacts } from './evidence.ts';

export interface Diagnosis {
  /** The failure as the verdict has it. */
  readonly original: Failure;
  /** The same failure after shrinking. */
  readonly shortest: Counterexample;
  readonly cause?: Cause;
  /** What happens in the shrunk run. Absent if the node no longer answers. */
  readonly steps?: readonly RecordedStep[];
  /** Why the search for a cause broke off. */
  readonly error?: string;
}

/** Diagnoses the verdict's worst failure, if any. When the step budget runs out, the run stays longer, or no rules are swapped. */
export function diagnoseWorstFailure(
  assignment: Assignment,
  node: RaftNode,
  verdict: Verdict,
  rules: () => ByRule | undefined = () => getSubmittedRules(node),
): Diagnosis | undefined {
  const of = findWorstFailure(verdict);
  if (!of || verdict.contract !== undefined || verdict.gap !== undefined) return undefined;
  let shortest = of;
  if (of.acts.length === 0) return { original: of, shortest };
  const budget = new StepBudget();
  const counted = budget.meterSubmittedNode(node);
  const steps = maxStepsToDiagnose(assignment);
  try {
    budget.grant(budgetShares.shrinking * steps);
    shortest = shrinkFailure(assignment, counted, of, budget);
    const { cause: swapped, cut } = swapRules(
      budget,
      assignment,
      counted,
      rules,
      { original: of, shortest },
      verdict,
    );
    // Checking the requirements, truncating a stall, and recording the steps take only one replay each, so they always run.
    budget.grant(Infinity);
    const broken = budget.runUnlessSpent(() =>
      blameByRequirements(assignment, counted, cut ?? shortest, swapped !== undefined),
    );
    const cause = swapped ? addRequirement(swapped, broken, shortest) : broken;
    const shown =
      cut ?? budget.runUnlessSpent(() => truncateStall(counted, shortest, cause)) ?? shortest;
    // A step that has run into a limit would use up the node's time again.
    const acts = shown.kind === 'limit' ? shown.acts.slice(0, -1) : shown.acts;
    const recorded = budget.runUnlessSpent(() => recordSteps(counted, { ...shown, acts }));
    return {
      original: of,
      shortest: shown,
      ...(recorded && { steps: recorded }),
      ...(cause && { cause }),
    };
  } catch (error) {
    if (budget.isSpent()) return { original: of, shortest };
    return {
      original: of,
      shortest,
      error: error instanceof Error ? error.message : String(error),
    };
  }
}

/** Adds the violated requirement to a cause found by swapping. Of two suspect rules, the one that violates it comes first. */
function addRequirement(
  swapped: CauseBySwapping,
  broken: Cause | undefined,
  failure: Failure,
): CauseBySwapping {
  if (!broken?.line) return swapped;
  const { line, step, rule } = broken;
  const { alternative, ...first } = swapped;
  if (alternative?.step === step && (first.step !== step || alternative.rule === rule)) {
    return { ...alternative, line, alternative: first };
  }
  return first.step === step || hasSameFacts(line, failure) ? { ...swapped, line } : swapped;
}

interface SwapResult {
  readonly cause?: CauseBySwapping | undefined;
  /** The truncated failure, if the budget only allowed for a search in that. */
  readonly cut?: Failure;
}

/** Swaps rules on the best evidence that the budget allows: both runs, only the shrunk run, or only its start. */
function swapRules(
  budget: StepBudget,
  assignment: Assignment,
  node: RaftNode,
  rulesOf: () => ByRule | undefined,
  { original: of, shortest }: Diagnosis,
  verdict: Verdict,
): SwapResult {
  const steps = maxStepsToDiagnose(assignment);
  const canAffordReplays = () => budget.coversReplaysOf(shortest.acts.length);
  const counted =
    (fails: FailsOnReplay): FailsOnReplay =>
    (other) =>
      fails(budget.meterReferenceNode(other));
  const evidenceOf = (...replays: FailsOnReplay[]): BlameInput => ({
    ...shortest,
    replays: replays.map(counted),
    otherRuns: otherRunsOf(assignment, verdict).map(counted),
    written: listGaps(assignment).map(({ rule }) => rule.name),
    ifCheap: (work) => budget.runOnSeparateBudget(work, stepsToImprove),
  });
  const inShrunkRun = (other: RaftNode) => failsAfterSameActs(other, shortest);
  const inOriginalRun = (other: RaftNode) => failsInOriginalPlan(assignment, other, of);
  budget.grant(budgetShares.cause * steps);
  if (budget.isSpent()) return {};
  const own = rulesOf();
  if (!own) return {};
  const rules = budget.meterSubmittedRules(own);
  const causeBy = (evidence: BlameInput) =>
    canAffordReplays()
      ? budget.runUnlessSpent(() => ({
          cause: blameBySwapping(assignment.node, node, rules, evidence),
        }))
      : undefined;
  const fromBothRuns = causeBy(evidenceOf(inShrunkRun, inOriginalRun));
  if (fromBothRuns) return fromBothRuns;
  // The run in which the failure was found may be too long to play it again and again.
  budget.grant(budgetShares.causeInShortRun * steps);
  if (canAffordReplays()) return causeBy(evidenceOf(inShrunkRun)) ?? {};
  // Even the shortest run is long. But swapping needs only its part before the repeats, and a replay with the right rule, which
  // passes and so is soon over. That the node itself fails is known.
  const cut = budget.runOnSeparateBudget(() => {
    if (shortest.violation) inShrunkRun(node);
    return truncateStall(node, shortest, undefined);
  });
  if (!cut) return {};
  const untruncated = shortest === of ? inOriginalRun : inShrunkRun;
  const replays = [
    (other: RaftNode) => other === node || untruncated(budget.meterReferenceNode(other)),
  ];
  const evidence = { ...cut, replays };
  return {
    cut,
    cause: budget.runUnlessSpent(() => blameBySwapping(assignment.node, node, rules, evidence)),
  };
}

/** Replays that break a tie between suspect rules: every run that the node has failed. Attacks can't, because they assume that all other rules are ours. */
function otherRunsOf(
  assignment: Assignment,
  { unsafe, missed, departures }: Verdict,
): FailsOnReplay[] {
  const failures = [...(unsafe ? [unsafe] : []), ...missed.values(), ...departures];
  return failures.map(({ plan }) => (node: RaftNode) => {
    const verdict = computeVerdict(assignment, node, plan.seed, { plans: [plan] });
    return findWorstFailure(verdict) !== undefined;
  });
}

/** The step budget of each attempt to refine a cause that is already found. */
const stepsToImprove = 1500;

/** A diagnosis may take about as long as judging a correct node, so its budget grows with the number of goals. */
export const maxStepsToDiagnose = ({ rubric }: Assignment): number =>
  4000 + 1000 * rubric.goals.length;

/** Each phase's share of the step budget. Unused steps carry over to the next phase. */
const budgetShares = { shrinking: 0.6, cause: 0.3, causeInShortRun: 0.1 };

/** Cuts off a missed goal's run where it starts to repeat itself, and records the stall. */
function truncateStall(node: RaftNode, failure: Failure, cause: Cause | undefined): Failure {
  if (failure.kind !== 'miss') return failure;
  const { acts, expectation } = failure;
  const named = cause?.line?.facts.map(({ step }) => step) ?? [];
  const after = Math.max(expectation?.after ?? 0, cause?.step ?? 0, ...named);
  const run = createRunStarter(failure)(node);
  const steps: Step[] = [];
  run.listen((step) => steps.push(step));
  const untilRepeat = countActsUntilRepeat(run, acts, after);
  const standstill = findStall(steps, expectation?.after ?? 0, run.cluster);
  const count = Math.max(untilRepeat, standstill?.shownBy ?? 0);
  return { ...failure, acts: acts.slice(0, count), isCut: count < acts.length, standstill };
}
