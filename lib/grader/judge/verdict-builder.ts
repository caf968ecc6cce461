// Collects what the runs of one node have shown: the first failure of each goal and of each check.

import type { Violation } from '../../checks/property.ts';
import type { Check, Stake } from '../../checks/stakes.ts';
import { isAboutSafety } from '../../checks/stakes.ts';
import type { Schedule } from '../../search/shorten.ts';
import type { ShortRun, Trial } from '../../trials/trial.ts';
import { MissedGoalError } from '../../trials/trial.ts';
import type { Plan } from './plans.ts';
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
  private readonly covered = new Map<ShortRun, number>();
  private readonly milliseconds = new Map<Trial | undefined, number>();
  /** The steps that failed, and the runs without a goal that could not go on. */
  private readonly charged: Failure[] = [];
  private unread: Check | undefined;

  /** `limits` has the messages of the errors with which the node was stopped. */
  add(plan: Plan, played: RunOutcome, tookMs: number, limits: ReadonlySet<string>): void {
    const { kind, goal } = plan;
    this.milliseconds.set(goal, (this.milliseconds.get(goal) ?? 0) + tookMs);
    if (played.isComplete) this.countComplete(plan);
    const isCharged = runPolicies[kind].failedStep === 'charged';
    // A step that throws is left undone, so a later departure, such as a timer that nobody restarted, may be no mistake of its own.
    const threwIn = isCharged && played.threw ? played.threw.violation.later.step : Infinity;
    for (const [check, violation] of played.broken) {
      if (isAboutSafety(check) || violation.later.step < threwIn) {
        this.broken.set(check, brokenCheckIn(plan, played, check, violation));
      }
    }
    this.throws += played.throws;
    if (played.stopped instanceof FloodError) this.floods += 1;
    this.unread ??= played.unread;
    const failure = isCharged && failureIn(plan, played, limits);
    if (!failure) return;
    if (goal && played.stopped && !this.missed.has(goal)) this.missed.set(goal, failure);
    if (played.threw || !goal) this.charged.push(failure);
  }

  /** Counts a run that got to its end, even if it was played somewhere else. */
  countComplete({ kind, script }: Plan): void {
    if (kind === 'small') this.covered.set(script, (this.covered.get(script) ?? 0) + 1);
  }

  get unsafe(): Failure | undefined {
    return this.at('guarantee', 'unsafe')[0];
  }

  /** A departure from the paper does not count here, because it is often only a side effect of something worse. */
  get hasFailed(): boolean {
    return this.unsafe !== undefined || this.missed.size > 0 || this.charged.length > 0;
  }

  get verdict(): Verdict {
    const { missed, unsafe, unread, charged, covered, milliseconds } = this;
    const threw = charged.find(({ kind }) => kind !== 'miss');
    const besideGoals = charged.filter((each) => ![...missed.values()].includes(each));
    return {
      ...(unread && { exhausted: `our check "${unread.property.name}" cannot read its state` }),
      missed,
      ...(unsafe && { unsafe }),
      ...(threw && { threw }),
      departures: [...besideGoals.slice(0, 1), ...this.at('departure')],
      differences: this.at('difference'),
      covered,
      milliseconds,
    };
  }

  private at(...stakes: Stake[]): Failure[] {
    return [...this.broken].flatMap(([{ stake }, each]) => (stakes.includes(stake) ? each : []));
  }
}

export const buildPlayedSchedule = (
  { script, seed, start }: Plan,
  { acts }: RunOutcome,
): Schedule => ({
  nodes: script.nodes(seed),
  acts,
  ...(start && { start }),
});

const upTo = (violation: Violation, plan: Plan, played: RunOutcome) => ({
  ...buildPlayedSchedule(plan, played),
  acts: played.acts.slice(0, violation.later.step),
  plan,
  violation,
});

const brokenCheckIn = (
  plan: Plan,
  played: RunOutcome,
  check: Check,
  violation: Violation,
): BrokenCheck => ({ ...upTo(violation, plan, played), kind: 'check', harm: check.harm, check });

/** What went wrong in a run, apart from checks. If a node threw, that explains the rest. */
function failureIn(
  plan: Plan,
  played: RunOutcome,
  limits: ReadonlySet<string>,
): Failure | undefined {
  const { threw, stopped } = played;
  if (threw) {
    const { error, violation } = threw;
    const failure = upTo(violation, plan, played);
    return limits.has(error)
      ? { ...failure, kind: 'limit', harm: `A step is stopped, because ${error}.` }
      : { ...failure, kind: 'throw', harm: `A node fails in a step: ${error}` };
  }
  if (!stopped) return undefined;
  const failure = {
    ...buildPlayedSchedule(plan, played),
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
