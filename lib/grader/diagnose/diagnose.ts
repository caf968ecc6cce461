// Picks the failure that a student should look at first, shortens its run, and finds its cause.

import { blameByRequirements } from './blame-by-requirements.ts';
import type { Cause, CauseBySwapping, Evidence, Replay } from './evidence.ts';
import { blameBySwapping } from './blame-by-swapping.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import { byRule } from '../../rules/by-rule.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import { startingFrom } from '../../chapter/start.ts';
import type { Step } from '../../cluster/step.ts';
import { gapsOf } from '../../exercise/gaps.ts';
import { playStep } from '../../exercise/steps.ts';
import { runActs, shorten } from '../../search/shorten.ts';
import { actsUntilRepeat, shortenMiss } from '../../search/shorten-miss.ts';
import { expect, Missed, missedIn, startOf } from '../../trials/trial.ts';
import { StepBudget } from '../shrink/step-budget.ts';
import { judge } from '../judge/judge.ts';
import type { Failure, Verdict } from '../judge/verdict.ts';
import { worstFailure } from '../judge/verdict.ts';
import { play } from '../judge/play.ts';
import { findStall } from './stall.ts';
import { hasSameFacts } from './evidence.ts';

export interface Diagnosis {
  /** The failure as the verdict has it. */
  readonly of: Failure;
  /** The same in the shortest run that was found. */
  readonly shortest: Failure;
  readonly cause?: Cause;
  /** Whether the verdict opens with the harm at the end of that run, and not with the mistake. */
  readonly showsHarm?: true;
  /** Why the search for a cause broke off. */
  readonly error?: string;
}

/** `rules` gives the rules of a node that runs somewhere else. If the budget runs out, the run is longer, or no rules are swapped. */
export function diagnose(
  assignment: Assignment,
  node: RaftNode,
  verdict: Verdict,
  rules: () => ByRule | undefined = () => byRule(node),
): Diagnosis | undefined {
  const of = worstFailure(verdict);
  if (!of || verdict.contract !== undefined || verdict.gap !== undefined) return undefined;
  let shortest = of;
  if (of.acts.length === 0) return { of, shortest };
  const budget = new StepBudget();
  const counted = budget.submitted(node);
  const steps = stepsToExplain(assignment);
  try {
    budget.grant(shares.shortening * steps);
    try {
      shortest = shortened(assignment, counted, of, budget);
    } catch (error) {
      if (!budget.isSpent()) throw error;
    }
    const { cause: swapped, cut } = swapRules(
      budget,
      assignment,
      counted,
      rules,
      { of, shortest },
      verdict,
    );
    // Two more replays, whatever is left.
    budget.grant(Infinity);
    const broken = budget.outcomeOf(() =>
      blameByRequirements(assignment, counted, cut ?? shortest),
    );
    const cause = swapped ? withLine(swapped, broken, shortest) : broken;
    return {
      of,
      shortest: cut ?? budget.outcomeOf(() => withoutRepeats(counted, shortest, cause)) ?? shortest,
      ...(cause && { cause }),
    };
  } catch (error) {
    if (budget.isSpent()) return { of, shortest };
    return { of, shortest, error: error instanceof Error ? error.message : String(error) };
  }
}

/** Adds a broken line to the cause that swapping has found. If swapping has two suspects, the one that breaks the line comes first. */
export function withLine(
  swapped: CauseBySwapping,
  broken: Cause | undefined,
  failure: Failure,
): CauseBySwapping {
  if (!broken?.line) return swapped;
  const { line, step, rule } = broken;
  const { alternative, ...first } = swapped;
  if (alternative?.step === step && (first.step !== step || alternative.rule === rule))
    return { ...alternative, line, alternative: first };
  return first.step === step || hasSameFacts(line, failure) ? { ...swapped, line } : swapped;
}

interface Swapped {
  readonly cause?: CauseBySwapping | undefined;
  /** The failure without its repeats, if the cause was looked for in that. */
  readonly cut?: Failure;
}

/** What swapping rules finds within the budget. */
function swapRules(
  budget: StepBudget,
  assignment: Assignment,
  node: RaftNode,
  rulesOf: () => ByRule | undefined,
  { of, shortest }: Diagnosis,
  verdict: Verdict,
): Swapped {
  const steps = stepsToExplain(assignment);
  const isCovered = () => budget.coversReplaysOf(shortest.acts.length);
  const counted =
    (fails: Replay): Replay =>
    (other) =>
      fails(budget.ours(other));
  const evidenceOf = (...replays: Replay[]): Evidence => ({
    ...shortest,
    replays: replays.map(counted),
    otherRuns: otherRunsOf(assignment, verdict).map(counted),
    written: gapsOf(assignment).map(({ rule }) => rule.name),
    ifCheap: (work) => budget.forFree(work, stepsToImprove),
  });
  const again = (other: RaftNode) => failsAgain(other, shortest);
  const inPlan = (other: RaftNode) => failsInPlan(assignment, other, of);
  budget.grant(shares.cause * steps);
  if (budget.isSpent()) return {};
  const own = rulesOf();
  if (!own) return {};
  const rules = budget.submittedRules(own);
  const causeBy = (evidence: Evidence) =>
    isCovered()
      ? budget.outcomeOf(() => ({ cause: blameBySwapping(assignment.node, node, rules, evidence) }))
      : undefined;
  const thorough = causeBy(evidenceOf(again, inPlan));
  if (thorough) return thorough;
  // The run in which the failure was found may be too long to play it again and again.
  budget.grant(shares.causeInShortRun * steps);
  if (isCovered()) return causeBy(evidenceOf(again)) ?? {};
  // Even the shortest run is long. But swapping needs only its part before the repeats, and a replay with the right rule, which
  // passes and so is soon over. That the node itself fails is known.
  const cut = budget.forFree(() => {
    if (shortest.violation) again(node);
    return withoutRepeats(node, shortest, undefined);
  });
  if (!cut) return {};
  const asItWas = shortest === of ? inPlan : again;
  const replays = [(other: RaftNode) => other === node || asItWas(budget.ours(other))];
  const evidence = { ...cut, replays };
  return {
    cut,
    cause: budget.outcomeOf(() => blameBySwapping(assignment.node, node, rules, evidence)),
  };
}

/** The steps of the exercise, and the runs of the node's failures. In these, any failure counts. */
function otherRunsOf(assignment: Assignment, { unsafe, missed, departures }: Verdict): Replay[] {
  const { steps = [] } = assignment;
  const failures = [...(unsafe ? [unsafe] : []), ...missed.values(), ...departures];
  return [
    ...steps.map((step) => (node: RaftNode) => !playStep(step, node).works),
    ...failures.map(({ plan }) => (node: RaftNode) => {
      const verdict = judge(assignment, node, plan.seed, { plans: [plan] });
      return worstFailure(verdict) !== undefined;
    }),
  ];
}

/** For each attempt to improve a cause that is already found. */
const stepsToImprove = 1500;

/** Explaining may take about as long as judging a correct node, which takes the longer the more goals there are. */
export const stepsToExplain = ({ rubric }: Assignment): number => 4000 + 1000 * rubric.goals.length;

/** How these steps are divided. What one part leaves goes to the next. */
const shares = { shortening: 0.6, cause: 0.3, causeInShortRun: 0.1 };

const startFor =
  ({ plan: { script, seed }, start }: Failure) =>
  (node: RaftNode) =>
    startOf(script, startingFrom(start, node), seed);

const settingFor = ({ nodes, start, check }: Failure, node: RaftNode) => ({
  node: startingFrom(start, node),
  nodes,
  properties: check ? [check.property] : [],
});

export function shortened(
  assignment: Assignment,
  node: RaftNode,
  failure: Failure,
  budget: StepBudget,
): Failure {
  // Each attempt would take long, and a node is only stopped so often before it no longer answers.
  if (failure.kind === 'limit') return failure;
  const { isSpent } = budget;
  const correct = budget.ours(assignment.node);
  const { acts } = failure;
  if (failure.kind === 'miss') {
    const { expectation } = failure;
    if (!expectation) return failure;
    // Each attempt waits until the deadline.
    if (!budget.coversReplaysOf(acts.length - expectation.after)) return failure;
    const found = shortenMiss(
      { start: startFor(failure), node, correct, isSpent },
      acts,
      expectation,
    );
    if (!found) return failure;
    const { after, missed } = found;
    return {
      ...failure,
      acts: found.acts,
      problem: missed.message,
      expectation: { ...expectation, after },
    };
  }
  const { violation } = failure;
  const setting = settingFor(failure, node);
  // An earlier step in which a node throws ends the replay.
  if (runActs(setting, acts).violation?.property !== violation.property) return failure;
  // Reads by lease rely on clocks, and an arbitrary part of a run does not keep to them.
  const ours = settingFor(failure, correct);
  const isFair = !runActs(ours, acts).violation;
  return {
    ...failure,
    ...shorten(
      { ...setting, isSpent, ...(isFair && { correct: ours.node }) },
      acts,
      violation.property,
    ),
  };
}

/** Whether another node fails after the same acts. */
export function failsAgain(node: RaftNode, failure: Failure): boolean {
  const { kind, acts, violation } = failure;
  if (kind !== 'miss')
    return runActs(settingFor(failure, node), acts).violation?.property === violation.property;
  const { expectation } = failure;
  if (!expectation) return false;
  const run = startFor(failure)(node);
  for (const act of acts.slice(0, expectation.after)) run.attempt(act);
  return (
    missedIn(() => expect(run, expectation.harm, expectation.check))?.harm === failure.harm &&
    !run.violation
  );
}

/** Whether another node fails in the run in which the failure was found. */
function failsInPlan(
  { rubric }: Assignment,
  node: RaftNode,
  { plan, check, violation, harm }: Failure,
): boolean {
  const { broken, threw, stopped } = play(plan, node, rubric, {
    checks: check ? [check] : [],
    maxThrows: 1,
  });
  if (violation) return check ? broken.size > 0 : threw !== undefined;
  return !threw && stopped !== undefined && (!(stopped instanceof Missed) || stopped.harm === harm);
}

/** A wait in vain ends once it only repeats itself. */
function withoutRepeats(node: RaftNode, failure: Failure, cause: Cause | undefined): Failure {
  if (failure.kind !== 'miss') return failure;
  const { acts, expectation } = failure;
  const named = cause?.line?.facts.map(({ step }) => step) ?? [];
  const after = Math.max(expectation?.after ?? 0, cause?.step ?? 0, ...named);
  const run = startFor(failure)(node);
  const steps: Step[] = [];
  run.listen((step) => steps.push(step));
  const untilRepeat = actsUntilRepeat(run, acts, after);
  const standstill = findStall(steps, expectation?.after ?? 0, run.cluster);
  const count = Math.max(untilRepeat, standstill?.shownBy ?? 0);
  return { ...failure, acts: acts.slice(0, count), isCut: count < acts.length, standstill };
}
