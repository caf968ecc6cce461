// Judges a node by what clusters of it do: which goals of its rubric they reach, and which checks they break on the way.

import type { RaftNode } from '../node/contract.ts';
import type { Assignment } from '../chapter/assignment.ts';
import { noProgressOf } from './at-work.ts';
import { ContractKeeper } from './contract.ts';
import { Outcomes } from './outcomes.ts';
import type { Plan } from './plans.ts';
import { plansOf } from './plans.ts';
import { checksFor, play } from './play.ts';
import { patience, policyOf } from './policy.ts';
import type { Screening } from './screening.ts';
import type { Verdict } from './verdict.ts';

export interface Options {
  /** The runs, if not all of them. */
  readonly plans?: readonly Plan[];
  readonly screening?: Screening | undefined;
  /** Whether to play no more runs once a node is unsafe, throws, or misses a goal. */
  readonly stopsAtFailure?: boolean;
  /** It may throw, to end a judgment that is no longer wanted. */
  readonly beforeRun?: () => void;
}

/** Judges a node. The same seed gives the same verdict. */
export function judge(
  assignment: Assignment,
  submitted: RaftNode,
  seed: number,
  { plans: chosen, screening, stopsAtFailure, beforeRun }: Options = {},
): Verdict {
  const { rubric } = assignment;
  const plans = chosen ?? plansOf(assignment, seed);
  const node = new ContractKeeper(submitted, assignment);
  const allChecks = checksFor(node, rubric);
  const outcomes = new Outcomes();
  const keepsContract = () => node.broken === undefined && node.gap === undefined;
  // A step that runs into a limit takes long.
  const throwsPerRun = () => (node.limit ? 1 : patience.throwsPerRun);

  function playIfNeeded(plan: Plan, place: number): void {
    const { kind, goal } = plan;
    const { afterLimit, isLast } = policyOf[kind];
    if (stopsAtFailure && outcomes.hasFailed) return;
    // Once a node is known to be unsafe, no other check can cost it anything.
    const checks = outcomes.unsafe ? [] : allChecks.filter((each) => !outcomes.broken.has(each));
    if (checks.length === 0 && (!goal || outcomes.missed.has(goal))) return;
    if (node.limit && afterLimit === 'skipped') return;
    // The other thread neither counts the small cases, nor tells which messages the node sends.
    if (screening?.reaches(place) && kind !== 'small' && (isLast || node.hasSentAll)) return;
    beforeRun?.();
    const begunMs = performance.now();
    const maxThrows = outcomes.throws < patience.throwsInAll ? throwsPerRun() : 1;
    const played = play(plan, node, rubric, { checks, maxThrows });
    outcomes.add(plan, played, performance.now() - begunMs, node.limitMessages);
  }

  for (const [place, plan] of plans.entries())
    if (!policyOf[plan.kind].isLast && keepsContract()) playIfNeeded(plan, place);
  node.checkNames(outcomes.missed.size > 0 || outcomes.unsafe !== undefined);
  const canBeJudged = keepsContract() && !node.limit?.isFinal;
  const noProgress =
    canBeJudged && !chosen && noProgressOf(node, assignment, plans, seed, throwsPerRun());
  const settled: Partial<Verdict> = {
    ...(node.gap === undefined
      ? node.broken !== undefined && { contract: node.broken }
      : { gap: node.gap }),
    ...(node.limit?.isFinal ? { exhausted: node.limit.message } : noProgress && { noProgress }),
  };
  for (const [place, plan] of plans.entries())
    if (policyOf[plan.kind].isLast && canBeJudged) playIfNeeded(plan, place);
  screening?.end();
  return { ...outcomes.verdict, ...settled };
}
