// Runs a lab (a student's Raft in Go) once in our scenario: a script of clients and faults in
// virtual time. `task` lets the thread pool do that, and reduces the run to what a search for a
// failing seed needs. The judge's `finding` is its proof that Raft was violated.

import type { Fault } from '../faults.ts';
import { recordingFormat, recordingVersion } from '../judge/recording.ts';
import type { SlownessAdvice } from '../judge/slowness/advice.ts';
import type { PoolTask } from './pool.ts';
import type { VirtualRunOutcome, VirtualRun } from './run-once.ts';
import { summarizeVirtualRun, runInVirtualTime } from './run-once.ts';
import { goRuntimeEnvironment } from './toolchain.ts';

/** With the same code and the same Go, this decides everything that happens in a run. */
export interface VirtualRunPlan {
  readonly seed: number;
  readonly seconds: number;
  readonly nodes: number;
  readonly faults: readonly Fault[];
}

/** A lab that is built with our scenario. */
export interface BuiltScenario {
  readonly program: string;
  /** The name of the lab in the recording. */
  readonly title: string;
  /** The contents of the user's names file, which tells the judge what the lab's fields mean. */
  readonly names?: unknown;
}

export interface ScenarioJob {
  readonly scenario: BuiltScenario;
  readonly plan: VirtualRunPlan;
}

export interface ScenarioOutcome extends VirtualRunOutcome {
  readonly plan: VirtualRunPlan;
  /** The sentence of the proof. */
  readonly says: string | undefined;
  /** True if the lab elects leaders, but has no log yet. */
  readonly hasOnlyElections: boolean;
  /** How many entries and snapshots the judge has counted on applyCh. */
  readonly entries: number;
  readonly snapshots: number;
  readonly advice: readonly SlownessAdvice[];
}

/** A run with a recording also keeps what the lab prints. */
export function runLabScenario(
  { scenario: { program, title, names }, plan }: ScenarioJob,
  signal?: AbortSignal,
  recording?: string,
): Promise<VirtualRun> {
  const { seed, faults } = plan;
  const isRecorded = recording !== undefined;
  const header = {
    format: recordingFormat,
    version: recordingVersion,
    program: title,
    nodes: Array.from({ length: plan.nodes }, (_, position) => `n${position + 1}`),
    seed,
    faults,
    names,
    firstServer: 0,
  } as const;

  // Our Go code in apps/stress/adapter/virtual reads these variables.
  const env = {
    ...process.env,
    ...goRuntimeEnvironment,
    RAFT_SEED: String(seed),
    RAFT_SECONDS: String(plan.seconds),
    RAFT_NODES: String(plan.nodes),
    RAFT_FAULTS: faults.join(','),
    RAFT_PRINTS: isRecorded ? '1' : '',
    RAFT_FLUSH: isRecorded ? '1' : '',
  };
  return runInVirtualTime({ program, env, header, recording }, signal);
}

export function summarizeScenarioRun(plan: VirtualRunPlan, run: VirtualRun): ScenarioOutcome {
  const { finding, electionsOnly, applies, slowness } = run.judge;
  // With true, the advice would be for a cluster that did not serve at the end.
  const isDown = false;
  return {
    ...summarizeVirtualRun(run),
    plan,
    says: finding?.says,
    hasOnlyElections: electionsOnly.isShown,
    entries: applies.entries,
    snapshots: applies.snapshots,
    advice: finding ? [] : slowness.advice(isDown),
  };
}

export const task: PoolTask<ScenarioJob, ScenarioOutcome> = {
  file: 'apps/stress/virtual/scenario-run',
  work: async (job, signal) => summarizeScenarioRun(job.plan, await runLabScenario(job, signal)),
};
