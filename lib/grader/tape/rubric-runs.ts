// Plays the grader's built-in runs on demand, for a tape suite that asks about a goal or a check.
// A chapter's rubric lists its goals (what a cluster must achieve in time), its checks (invariants
// of every run), and the runs that test them. A plan describes one such run. Outcomes are cached,
// so a run that passes is played once, and serves both its goal and the checks.

import type { Assignment } from '../../chapter/assignment.ts';
import type { Rubric } from '../../chapter/rubric.ts';
import type { Violation } from '../../checks/property.ts';
import { describeViolation } from '../../checks/property.ts';
import type { Check } from '../../checks/stakes.ts';
import { isAboutSafety } from '../../checks/stakes.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { Trial } from '../../trials/trial.ts';
import { MissedGoalError } from '../../trials/trial.ts';
import type { Plan } from '../judge/plan.ts';
import { planRuns } from '../judge/plans.ts';
import type { RunOutcome } from '../judge/play.ts';
import { playPlan, selectChecksForNode } from '../judge/play.ts';
import { sanitizeLine } from '../report/sanitize.ts';
import { JsonNode } from '../../student-code/json-node.ts';
import type { TestSubject } from './test-run.ts';

/** A run that misses a goal, breaks a check, or has a node that throws. */
export interface FailingRun {
  readonly plan: Plan;
  /** What the simulator did, such as delivering a message, from which the run can be replayed. */
  readonly acts: RunOutcome['acts'];
  readonly says: string;
  /** The broken check. Absent for a missed goal or an exception. */
  readonly check?: Check | undefined;
}

/** What all runs of the rubric show about the checks. */
interface CheckResults {
  readonly found: FailingRun[];
  /** Why a run was not checked to its end. */
  cutShort?: string | undefined;
}

/**
 * Returns how much of its limits a node has used: 0 at first, and 1 at a limit, or once the sandbox
 * has stopped a step, such as an endless loop. Only a JsonNode keeps count of that.
 */
const shareOfLimitsUsedBy = (node: RaftNode): number =>
  node instanceof JsonNode ? node.shareUsed() : 0;

export class RubricRuns {
  private readonly rubric: Rubric;
  private readonly node: RaftNode;
  private readonly plans: readonly Plan[];
  private readonly checks: readonly Check[];
  private readonly outcomes = new Map<Plan, RunOutcome>();
  private readonly misses = new Map<Trial, FailingRun | undefined>();
  private checkResults: CheckResults | undefined;
  private readonly laterBreaches = new Map<Check, FailingRun | undefined>();
  private readonly onLimit: ((plan: Plan) => void) | undefined;

  /** `onLimit` gets the first run in which a step is stopped, before more runs exhaust the node. */
  constructor(assignment: Assignment, { node, seed }: TestSubject, onLimit?: (plan: Plan) => void) {
    this.onLimit = onLimit;
    this.rubric = assignment.rubric;
    this.node = node;
    this.plans = planRuns(assignment, seed);
    this.checks = selectChecksForNode(node, assignment.rubric);
  }

  findMiss(goal: Trial): FailingRun | undefined {
    if (!this.misses.has(goal)) this.misses.set(goal, this.findMissedRun(goal));
    return this.misses.get(goal);
  }

  get breaches(): CheckResults {
    this.checkResults ??= this.runChecks();
    return this.checkResults;
  }

  /**
   * A run is checked only up to its first safety violation, which can hide a later one. This
   * replays the unsafe runs, and checks only the given property. Finding nothing proves nothing.
   * It does so only for a `guarantee`, a safety property itself, such as Election Safety. Most
   * other checks would only echo the first violation.
   */
  findLaterBreach(property: Check['property']): FailingRun | undefined {
    const check = this.checks.find(
      (each) => each.property === property && each.stake === 'guarantee',
    );
    if (!check) return undefined;
    if (!this.laterBreaches.has(check)) this.laterBreaches.set(check, this.replayUnsafeRuns(check));
    return this.laterBreaches.get(check);
  }

  private replayUnsafeRuns(check: Check): FailingRun | undefined {
    for (const { plan, check: firstBroken } of this.breaches.found) {
      if (!firstBroken || !isAboutSafety(firstBroken)) continue;

      const played = playPlan(plan, this.node, this.rubric, { checks: [check], maxThrows: 1 });
      const violation = played.broken.get(check);
      if (violation) return toFailingRun(plan, played, violation, check);
    }
    return undefined;
  }

  private playChecked(plan: Plan): RunOutcome {
    const { node, rubric, checks, outcomes } = this;
    const wasWithinLimits = shareOfLimitsUsedBy(node) < 1;
    const played = outcomes.get(plan) ?? playPlan(plan, node, rubric, { checks, maxThrows: 1 });
    outcomes.set(plan, played);
    if (wasWithinLimits && shareOfLimitsUsedBy(node) >= 1) this.onLimit?.(plan);
    return played;
  }

  private findMissedRun(goal: Trial): FailingRun | undefined {
    for (const plan of this.plans) {
      if (plan.goal !== goal) continue;
      if (this.playChecked(plan).isComplete) continue;

      // A checked run ends at the first exception, but the nodes may still reach the goal after it.
      // So we play it again, tolerating exceptions. If it still can't finish, `stopped` says why.
      const { acts, stopped } = playPlan(plan, this.node, this.rubric, {
        checks: [],
        maxThrows: 100,
      });
      if (stopped) return { plan, acts, says: stopped.message };
    }
    return undefined;
  }

  private runChecks(): CheckResults {
    const breaches: CheckResults = { found: [] };
    for (const plan of this.plans) {
      const played = this.playChecked(plan);
      const { broken, threw } = played;
      for (const [check, violation] of broken) {
        breaches.found.push(toFailingRun(plan, played, violation, check));
      }
      if (threw) breaches.found.push(toFailingRun(plan, played, threw.violation));
      breaches.cutShort ??= findWhyCutShort(played);
    }
    return breaches;
  }
}

/** Cuts a run off at the step of its violation. */
function toFailingRun(
  plan: Plan,
  played: RunOutcome,
  violation: Violation,
  check?: Check,
): FailingRun {
  const acts = played.acts.slice(0, violation.later.step);
  return { plan, check, acts, says: describeViolation(violation) };
}

function findWhyCutShort({ broken, unread, stopped }: RunOutcome): string | undefined {
  const unsafe = [...broken.keys()].find(isAboutSafety);
  if (unsafe) return `a run was cut short when the node violated "${unsafe.property.name}"`;
  // `unread` is a safety check that has thrown on the node's state.
  if (unread) return `our check "${unread.property.name}" cannot read the node's state`;
  // A run that misses its goal has been checked up to the deadline.
  if (!stopped || stopped instanceof MissedGoalError) return undefined;
  return `a run was cut short: ${sanitizeLine(stopped.message)}`;
}
