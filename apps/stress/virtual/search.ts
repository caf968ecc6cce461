// Tries one seed after another until a run fails, and adds up what the runs have shown.

import type { Fault } from '../faults.ts';
import type { SlownessAdvice, SlownessTopic } from '../judge/slowness/advice.ts';
import type { StressThreadPool } from './pool.ts';
import type { VirtualRunPlan, BuiltScenario, ScenarioOutcome } from './scenario-run.ts';
import { task } from './scenario-run.ts';

/** Runs the plans, and yields their results in the same order. It ends early if the user interrupts it. */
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
    for await (const [, tried] of pool.results(task, jobs(), signal)) yield tried;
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

/** If so many runs in a row can't go on, as in a lab that elects nobody, other seeds will do no better. */
const maxTroublesInARow = 3;

export class SeedSearchTally {
  runs = 0;
  /** How many were asked for. */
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
  /** The number of runs that checked so many of the rules for messages. */
  readonly runsByRules = new Map<number, number>();
  /** The first advice on each topic, and in how many runs there was some. */
  readonly advice = new Map<SlownessTopic, { first: SlownessAdvice; seed: number; runs: number }>();
  /** Runs that prove nothing wrong, but can't be called clean. A lab with only elections has no answers to judge in any run. */
  undecided = 0;
  first: ScenarioOutcome | undefined;
  last: ScenarioOutcome | undefined;
  firstUndecided: ScenarioOutcome | undefined;
  private troublesInARow = 0;

  add(tried: ScenarioOutcome): void {
    const { verdict, ending, rules, seed, hasOnlyElections } = tried;
    this.runs++;
    this.first ??= tried;
    this.last = tried;
    for (const name of Object.keys(this.sums) as (keyof SeedSearchTally['sums'])[]) {
      this.sums[name] += tried[name];
    }
    this.runsByRules.set(rules, (this.runsByRules.get(rules) ?? 0) + 1);
    for (const first of tried.advice) {
      const known = this.advice.get(first.topic) ?? { first, seed, runs: 0 };
      this.advice.set(first.topic, { ...known, runs: known.runs + 1 });
    }
    const isDone = ending?.reason === 'done';
    this.troublesInARow = isDone ? 0 : this.troublesInARow + 1;
    if (verdict !== 'undecided' || (isDone && hasOnlyElections)) return;
    this.undecided++;
    this.firstUndecided ??= tried;
  }

  get failure(): ScenarioOutcome | undefined {
    return this.last?.verdict === 'broken' ? this.last : undefined;
  }

  get isHopeless(): boolean {
    return !this.failure && this.troublesInARow >= maxTroublesInARow;
  }

  get isInterrupted(): boolean {
    return this.runs < this.planned && !this.failure && !this.isHopeless;
  }

  /** The run that the report is about. */
  get shown(): ScenarioOutcome | undefined {
    return this.failure ?? this.firstUndecided ?? this.last;
  }
}

export interface SeedSearchOptions {
  /** That of the first run. */
  readonly plan: VirtualRunPlan;
  readonly runs: number;
  /** The faults instead of the plan's, if the lab turns out to have only elections. */
  readonly electionFaults?: readonly Fault[] | undefined;
  readonly onProgress?: ((tally: SeedSearchTally) => void) | undefined;
}

export async function searchLabSeeds(
  tryPlans: PlanRunner,
  { plan, runs, electionFaults, onProgress }: SeedSearchOptions,
): Promise<SeedSearchTally> {
  const tally = new SeedSearchTally();
  tally.planned = runs;
  let otherFaults: readonly Fault[] | undefined;
  for await (const tried of tryPlans(generateSeededPlans(plan, runs))) {
    if (tally.runs === 0 && tried.hasOnlyElections) otherFaults = electionFaults;
    if (otherFaults) break;
    tally.add(tried);
    onProgress?.(tally);
    if (tally.failure || tally.isHopeless) break;
  }
  if (!otherFaults) return tally;
  return searchLabSeeds(tryPlans, { plan: { ...plan, faults: otherFaults }, runs, onProgress });
}
