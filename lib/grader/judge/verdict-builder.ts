// Combines the outcomes of a node's runs into a verdict. It keeps a failure for each missed goal
// (something that the cluster must do in time), for each broken check (a graded property), and for
// the first exception. run-policies.ts says in which kinds of runs an exception is "charged", which
// means that it costs points.

import type { LimitError } from '../../student-code/errors.ts';
import { describeStoppedStep } from '../../student-code/errors.ts';
import type { Violation } from '../../checks/property.ts';
import type { Check, Stake } from '../../checks/stakes.ts';
import { isAboutSafety } from '../../checks/stakes.ts';
import type { Schedule } from '../../search/shorten.ts';
import type { ShortRun, Trial } from '../../trials/trial.ts';
import { MissedGoalError } from '../../trials/trial.ts';
import type { Plan } from './plan.ts';
import type { RunOutcome } from './play.ts';
import { FloodError } from './play.ts';
import { runPolicies } from './run-policies.ts';
import type { BrokenCheck, Failure, Verdict } from './verdict.ts';

export class VerdictBuilder {
  readonly missed = new Map<Trial, Failure>();
  readonly broken = new Map<Check, Failure>();
  /** The number of steps in which the node threw. */
  throws = 0;
  /** The number of runs that were stopped as a flood. */
  floods = 0;
  /** For each script of small cases, the number of runs that got to their end. */
  private readonly covered = new Map<ShortRun, number>();
  /** The time spent on each goal's runs. The key `undefined` stands for runs without a goal. */
  private readonly milliseconds = new Map<Trial | undefined, number>();
  /** Charged failures: a step threw or hit a limit, or a run without a goal stopped. */
  private readonly charged: Failure[] = [];
  /** The first safety check that threw on a node's state. */
  private unread: Check | undefined;

  /**
   * Adds a run's outcome. An error whose message is in `limits` is a limit that the node has
   * hit, and not an exception of its code.
   */
  add(
    plan: Plan,
    outcome: RunOutcome,
    tookMs: number,
    limits: ReadonlyMap<string, LimitError>,
  ): void {
    const { kind, goal } = plan;
    this.milliseconds.set(goal, (this.milliseconds.get(goal) ?? 0) + tookMs);
    if (outcome.isComplete) this.countComplete(plan);

    const isCharged = runPolicies[kind].failedStep === 'charged';
    // A step that throws is left undone, so a later departure from the paper, such as a timer that
    // was not restarted, may only be a consequence. It is dropped if the exception costs points
    // already. A violation of safety always counts.
    const chargedThrow = isCharged ? outcome.threw?.violation : undefined;
    for (const [check, violation] of outcome.broken) {
      const mayFollowFromThrow = chargedThrow && violation.later.step >= chargedThrow.later.step;
      if (mayFollowFromThrow && !isAboutSafety(check)) continue;
      this.broken.set(check, describeBrokenCheck(plan, outcome, check, violation));
    }

    this.throws += outcome.throws;
    if (outcome.stopped instanceof FloodError) this.floods += 1;
    this.unread ??= outcome.unread;

    if (!isCharged) return;
    const failure = findRunFailure(plan, outcome, limits);
    if (!failure) return;

    // A run that stops before its end misses its goal.
    if (goal && outcome.stopped && !this.missed.has(goal)) this.missed.set(goal, failure);
    // An exception counts even if the goal is reached. Without a goal, any failure counts here.
    if (outcome.threw || !goal) this.charged.push(failure);
  }

  /** Counts a small case that got to its end, even if another thread or stage played it. */
  countComplete({ kind, script }: Plan): void {
    if (kind === 'small') this.covered.set(script, (this.covered.get(script) ?? 0) + 1);
  }

  /** The first broken safety check: a guarantee of Raft, or an invariant that one rests on. */
  get unsafe(): Failure | undefined {
    return this.listBrokenChecks('guarantee', 'unsafe')[0];
  }

  /**
   * A departure from the paper does not count here, because it is often only a side effect of
   * something worse.
   */
  get hasFailed(): boolean {
    return this.unsafe !== undefined || this.missed.size > 0 || this.charged.length > 0;
  }

  get verdict(): Verdict {
    const { missed, unsafe, unread, charged, covered, milliseconds } = this;
    const threw = charged.find(({ kind }) => kind === 'throw' || kind === 'limit');
    // A failure that a missed goal already reports is not reported as a departure, too.
    const chargedOutsideGoals = charged.filter((each) => ![...missed.values()].includes(each));
    return {
      ...(unread && {
        exhausted: `our check "${unread.property.name}" cannot read the node's state`,
      }),
      missed,
      ...(unsafe && { unsafe }),
      ...(threw && { threw }),
      departures: [...chargedOutsideGoals.slice(0, 1), ...this.listBrokenChecks('departure')],
      differences: this.listBrokenChecks('difference'),
      covered,
      milliseconds,
    };
  }

  /**
   * A check's stake says how serious it is. A 'departure' contradicts the paper, while a
   * 'difference' only differs from the lesson, and costs nothing.
   */
  private listBrokenChecks(...stakes: Stake[]): Failure[] {
    return [...this.broken]
      .filter(([check]) => stakes.includes(check.stake))
      .map(([, failure]) => failure);
  }
}

/** Returns what is needed to replay a run: its nodes, its acts, and its initial disks. */
export const buildPlayedSchedule = (
  { script, seed, start }: Plan,
  { acts }: RunOutcome,
): Schedule => ({
  nodes: script.nodes(seed),
  acts,
  ...(start && { start }),
});

/** Keeps a run up to `violation.later`, the step that completes the violation. */
const cutAtViolation = (violation: Violation, plan: Plan, outcome: RunOutcome) => ({
  ...buildPlayedSchedule(plan, outcome),
  acts: outcome.acts.slice(0, violation.later.step),
  plan,
  violation,
});

const describeBrokenCheck = (
  plan: Plan,
  outcome: RunOutcome,
  check: Check,
  violation: Violation,
): BrokenCheck => ({
  ...cutAtViolation(violation, plan, outcome),
  kind: 'check',
  harm: check.harm,
  check,
});

/**
 * Finds what went wrong in a run, apart from checks. An exception takes precedence, because it
 * explains the rest.
 */
function findRunFailure(
  plan: Plan,
  outcome: RunOutcome,
  limits: ReadonlyMap<string, LimitError>,
): Failure | undefined {
  const { threw, stopped } = outcome;
  if (threw) {
    const { error, violation } = threw;
    const failure = cutAtViolation(violation, plan, outcome);
    const limit = limits.get(error);
    return limit
      ? { ...failure, kind: 'limit', harm: describeStoppedStep(limit) }
      : { ...failure, kind: 'throw', harm: `A node fails in a step: ${error}` };
  }

  if (!stopped) return undefined;
  const failure = {
    ...buildPlayedSchedule(plan, outcome),
    kind: 'miss',
    plan,
    problem: stopped.message,
  } as const;
  if (!(stopped instanceof MissedGoalError)) {
    return { ...failure, harm: 'The cluster cannot go on.', error: stopped };
  }
  const { symptom, expectation } = stopped;
  return { ...failure, symptom, harm: symptom.harm, ...(expectation && { expectation }) };
}
