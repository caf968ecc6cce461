// Judges a node by what clusters of it do: which goals of its rubric they reach, and which checks they break on the way.

import type { NodeEvent, NodeState, RaftNode } from '../../node/contract.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import { checkLiveness } from './liveness.ts';
import { ValidatingNode } from '../contract/contract.ts';
import { ThrownError } from '../sandbox/errors.ts';
import { JsonNode } from '../sandbox/json-node.ts';
import { Lookahead } from './lookahead.ts';
import { VerdictBuilder, buildPlayedSchedule } from './verdict-builder.ts';
import type { Plan } from './plans.ts';
import { planRuns } from './plans.ts';
import { selectChecksForNode } from './play.ts';
import { maxFloods, throwLimits, runPolicies } from './run-policies.ts';
import type { Precheck } from './precheck.ts';
import type { Verdict } from './verdict.ts';

export interface JudgeOptions {
  /** The runs to play. By default, all runs of the rubric. */
  readonly plans?: readonly Plan[];
  readonly precheck?: Precheck | undefined;
  readonly lookahead?: Lookahead;
  /** Whether to play no more runs once a node is unsafe, throws, or misses a goal. */
  readonly stopsAtFailure?: boolean;
  /** Called before each run. It may throw to cancel the judging. */
  readonly beforeRun?: () => void;
  /** Hears at once of each step of a run in which the node's code throws or crashes, even if that costs no points. */
  readonly onThrow?: ((error: ThrownError, state: NodeState, event: NodeEvent) => void) | undefined;
}

class ObservedNode extends ValidatingNode {
  onThrow: JudgeOptions['onThrow'];

  override step(state: NodeState, event: NodeEvent) {
    try {
      return super.step(state, event);
    } catch (error) {
      if (error instanceof ThrownError) this.onThrow?.(error, state, event);
      throw error;
    }
  }
}

/** Judges a node. The same seed gives the same verdict. */
export function computeVerdict(
  assignment: Assignment,
  submitted: RaftNode,
  seed: number,
  options: JudgeOptions = {},
): Verdict {
  const { plans: chosen, precheck, stopsAtFailure, beforeRun } = options;
  const { lookahead = new Lookahead([], seed) } = options;
  const { rubric } = assignment;
  const plans = chosen ?? planRuns(assignment, seed);
  const node = new ObservedNode(submitted, assignment);
  const allChecks = selectChecksForNode(node, rubric);
  // Only from here on, because the steps with which checks probe a node belong to no run.
  node.onThrow = options.onThrow;
  const outcomes = new VerdictBuilder();
  let breach: Verdict['breach'];
  const keepsContract = () => node.broken === undefined && node.gap === undefined;
  const keepsFlooding = () =>
    outcomes.floods >= maxFloods && rubric.idea.some((goal) => outcomes.missed.has(goal));
  // Hitting a limit is slow, so once a node has hit one, each run ends at its first failed step.
  const throwsPerRun = () => (node.limit ? 1 : throwLimits.throwsPerRun);
  // The first runs also show which messages a node sends, and whether its states are plain data.
  const isInspected = () =>
    node.hasSentAll && !(submitted instanceof JsonNode && submitted.isCareful);

  function playIfNeeded(plan: Plan, place: number): void {
    const { kind, goal } = plan;
    const { isLast } = runPolicies[kind];
    if (stopsAtFailure && outcomes.hasFailed) return;
    // Once a node is known to be unsafe, no other check can cost it anything.
    const checks =
      outcomes.unsafe || keepsFlooding()
        ? []
        : allChecks.filter((each) => !outcomes.broken.has(each));
    const hasOpenGoal = goal && !outcomes.missed.has(goal);
    if (checks.length === 0 && !hasOpenGoal) return;
    if (precheck?.advanceAndMaySkip(plan.place ?? place) && (isLast || isInspected())) {
      return outcomes.countComplete(plan);
    }
    beforeRun?.();
    const begunMs = performance.now();
    const maxThrows = outcomes.throws < throwLimits.throwsInAll ? throwsPerRun() : 1;
    const played = lookahead.play(plan, node, rubric, { checks, maxThrows });
    outcomes.add(plan, played, performance.now() - begunMs, node.limitMessages);
    if (node.broken !== undefined) breach ??= buildPlayedSchedule(plan, played);
  }

  const postponed = new Map<number, Plan>();
  for (const [place, plan] of plans.entries()) {
    const { isLast, afterLimit } = runPolicies[plan.kind];
    if (isLast || (node.limit && afterLimit === 'postponed')) postponed.set(place, plan);
    else if (keepsContract()) playIfNeeded(plan, place);
  }
  node.checkNamesAfterRuns(outcomes.missed.size > 0 || outcomes.unsafe !== undefined);
  const canBeJudged = keepsContract() && !node.limit?.isFinal;
  const hadNoStop = !node.limit;
  const noProgress =
    canBeJudged && !chosen && checkLiveness(node, assignment, seed, throwsPerRun());
  const settled: Partial<Verdict> = {
    ...(node.gap === undefined
      ? node.broken !== undefined && { contract: node.broken, ...(breach && { breach }) }
      : { gap: node.gap }),
    ...(keepsFlooding() && { keepsFlooding: true }),
    // Don't charge for liveness if the node only ran out of limits that earlier runs had nearly used up.
    ...(noProgress && (hadNoStop || !node.limit?.isFinal) && { noProgress }),
  };
  const wasStopped = node.limit !== undefined;
  if (canBeJudged) postponed.forEach(playIfNeeded);
  precheck?.end();
  // If the node used up its limits, safety is unknown. Otherwise, an endless loop could evade the remaining checks.
  const exhausted = wasStopped && node.limit?.isFinal && node.limit.message;
  return { ...outcomes.verdict, ...settled, ...(exhausted && { exhausted }) };
}
