// One run of our scenario as a job for the pool: what decides the run, and what a search keeps of it.

import type { Fault } from '../faults.ts';
import { recordingFormat, recordingVersion } from '../judge/recording.ts';
import type { Advice } from '../judge/slowness/advice.ts';
import type { PoolTask } from './pool.ts';
import type { VirtualRunOutcome, Run } from './run-once.ts';
import { outcomeOf, runOnce } from './run-once.ts';
import { runtimeEnvironment } from './toolchain.ts';

/** With the same code and the same Go, this decides everything that happens in a run. */
export interface Plan {
  readonly seed: number;
  readonly seconds: number;
  readonly nodes: number;
  readonly faults: readonly Fault[];
}

/** A lab that is built with our scenario. */
export interface Scenario {
  readonly program: string;
  /** What the recording calls it. */
  readonly title: string;
  /** What a names file says. */
  readonly names?: unknown;
}

export interface ScenarioJob {
  readonly scenario: Scenario;
  readonly plan: Plan;
}

export interface Tried extends VirtualRunOutcome {
  readonly plan: Plan;
  /** The sentence of the proof. */
  readonly says: string | undefined;
  readonly hasOnlyElections: boolean;
  readonly entries: number;
  readonly snapshots: number;
  readonly advice: readonly Advice[];
}

/** A run with a recording also keeps what the lab prints. */
export function runScenario(
  { scenario: { program, title, names }, plan }: ScenarioJob,
  signal?: AbortSignal,
  recording?: string,
): Promise<Run> {
  const { seed, faults } = plan;
  const isKept = recording !== undefined;
  const header = {
    format: recordingFormat,
    version: recordingVersion,
    program: title,
    nodes: Array.from({ length: plan.nodes }, (_, place) => `n${place + 1}`),
    seed,
    faults,
    names,
    firstServer: 0,
  } as const;
  const env = {
    ...process.env,
    ...runtimeEnvironment,
    RAFT_SEED: String(seed),
    RAFT_SECONDS: String(plan.seconds),
    RAFT_NODES: String(plan.nodes),
    RAFT_FAULTS: faults.join(','),
    RAFT_PRINTS: isKept ? '1' : '',
    RAFT_FLUSH: isKept ? '1' : '',
  };
  return runOnce({ program, env, header, recording }, signal);
}

export function triedOf(plan: Plan, run: Run): Tried {
  const { finding, electionsOnly, applies, slowness } = run.judge;
  return {
    ...outcomeOf(run),
    plan,
    says: finding?.says,
    hasOnlyElections: electionsOnly.isShown,
    entries: applies.entries,
    snapshots: applies.snapshots,
    advice: finding ? [] : slowness.advice(false),
  };
}

export const task: PoolTask<ScenarioJob, Tried> = {
  file: 'apps/stress/virtual/scenario-run',
  work: async (job, signal) => triedOf(job.plan, await runScenario(job, signal)),
};
