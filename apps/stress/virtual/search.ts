// Runs a lab (a student's Raft in Go) with one seed after another until a run fails, and adds up
// what the runs have shown. A run's verdict is `broken` if it fails, `holds` if it is clean, and
// `undecided` if the judge can't tell.

import type { Fault } from '../faults.ts';
import type { SlownessAdvice, SlownessTopic } from '../judge/slowness/advice.ts';
import type { StressThreadPool } from './pool.ts';
import type { VirtualRunPlan, BuiltScenario, ScenarioOutcome } from './scenario-run.ts';
import { task } from './scenario-run.ts';

/**
 * Runs the plans, and yields their results in the same order. It ends early if the user interrupts
 * it.
 */
export type PlanRunner = (plans: Iterable<VirtualRunPlan>) => AsyncIterable<ScenarioOutcome>;

export const createPlanRunner = (
  pool: StressThreadPool,
  scenario: BuiltScenario,
  signal?: AbortSignal,
): PlanRunner =>
  async function* (plans) {
    function* jobs() {
      for (const plan of plans) yield { scenario, plan };
    }
    for await (const [, outcome] of pool.results(task, jobs(), signal)) yield outcome;
  };

/** `--seed` takes nine digits, so the seed after the highest is 0. */
const seedLimit = 1_000_000_000;

/** The plan with its own seed, and then with the following ones. */
export function* generateSeededPlans(
  plan: VirtualRunPlan,
  count: number,
): Generator<VirtualRunPlan> {
  for (let run = 0; run < count; run++) yield { ...plan, seed: (plan.seed + run) % seedLimit };
}

/**
 * If so many runs in a row can't go on, as in a lab that elects nobody, other seeds will do no
 * better.
 */
const maxUnfinishedInARow = 3;

export class SeedSearchTally {
  runs = 0;
  /** How many runs were asked for. */
  planned = 0;
  readonly sums = {
    ms: 0,
    messages: 0,
    elections: 0,
    leaders: 0,
    answered: 0,
    entries: 0,
    snapshots: 0,
  };
  /** Maps a number of rules to how many runs could check exactly that many of the judge's rules. */
  readonly runsByRules = new Map<number, number>();
  /** The first advice on each topic, and in how many runs there was some. */
  readonly advice = new Map<SlownessTopic, { first: SlownessAdvice; seed: number; runs: number }>();
  /** How many runs prove nothing wrong, but can't be called clean. */
  undecided = 0;
  first: ScenarioOutcome | undefined;
  last: ScenarioOutcome | undefined;
  firstUndecided: ScenarioOutcome | undefined;
  private unfinishedInARow = 0;

  add(outcome: ScenarioOutcome): void {
    const { verdict, ending, rules, seed, hasOnlyElections } = outcome;
    this.runs++;
    this.first ??= outcome;
    this.last = outcome;

    for (const name of Object.keys(this.sums) as (keyof SeedSearchTally['sums'])[]) {
      this.sums[name] += outcome[name];
    }
    this.runsByRules.set(rules, (this.runsByRules.get(rules) ?? 0) + 1);
    for (const first of outcome.advice) {
      const known = this.advice.get(first.topic) ?? { first, seed, runs: 0 };
      this.advice.set(first.topic, { ...known, runs: known.runs + 1 });
    }

    // The reason is 'done' if the run has reached its planned end.
    const isDone = ending?.reason === 'done';
    this.unfinishedInARow = isDone ? 0 : this.unfinishedInARow + 1;
    if (verdict !== 'undecided') return;
    // A lab with only elections has no answers to judge in any run, so that does not count.
    if (isDone && hasOnlyElections) return;
    this.undecided++;
    this.firstUndecided ??= outcome;
  }

  /** A search stops at its first failure, so only the last run can be one. */
  get failure(): ScenarioOutcome | undefined {
    return this.last?.verdict === 'broken' ? this.last : undefined;
  }

  get isHopeless(): boolean {
    return !this.failure && this.unfinishedInARow >= maxUnfinishedInARow;
  }

  get isInterrupted(): boolean {
    return this.runs < this.planned && !this.failure && !this.isHopeless;
  }

  /** The run that the report is about: the failure, else an undecided run, else the last run. */
  get shown(): ScenarioOutcome | undefined {
    return this.failure ?? this.firstUndecided ?? this.last;
  }
}

export interface SeedSearchOptions {
  /** The plan of the first run. Later runs differ in their seed. */
  readonly plan: VirtualRunPlan;
  readonly runs: number;
  /** Replaces the plan's faults if the lab turns out to have elections but no log. */
  readonly electionFaults?: readonly Fault[] | undefined;
  readonly onProgress?: ((tally: SeedSearchTally) => void) | undefined;
}

export async function searchLabSeeds(
  tryPlans: PlanRunner,
  { plan, runs, electionFaults, onProgress }: SeedSearchOptions,
): Promise<SeedSearchTally> {
  const tally = new SeedSearchTally();
  tally.planned = runs;

  // The first run may show that the lab has no log. Then the search starts over with these faults.
  let replacementFaults: readonly Fault[] | undefined;
  for await (const outcome of tryPlans(generateSeededPlans(plan, runs))) {
    if (tally.runs === 0 && outcome.hasOnlyElections && electionFaults) {
      // Leave the loop before starting over, so that the other runs are canceled first.
      replacementFaults = electionFaults;
      break;
    }
    tally.add(outcome);
    onProgress?.(tally);
    if (tally.failure || tally.isHopeless) break;
  }
  if (!replacementFaults) return tally;
  return searchLabSeeds(tryPlans, {
    plan: { ...plan, faults: replacementFaults },
    runs,
    onProgress,
  });
}
