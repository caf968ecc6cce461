// A trial is a seeded test of a simulated cluster, with a goal that the nodes must reach in time.
// This file defines trials, how a missed goal is reported, and helpers for the scripts beside it:
// - drivers/ delivers messages, elects leaders, plays clients and administrators, and waits.
// - nemesis/ injects faults: partitions, crashes, and lost, duplicated, or delayed messages.
// - safety/ has scripts that provoke unsafe behavior, which the properties in lib/checks detect.
// - liveness/ has scripts that also demand progress by a deadline.
// A run is a list of acts, such as a delivery, a timeout, or a crash. Each act makes one step.

import type { Property } from '../checks/property.ts';
import { describeViolation } from '../checks/property.ts';
import type { RunOptions } from '../cluster/run.ts';
import { Run } from '../cluster/run.ts';
import type { Step } from '../cluster/step.ts';
import type { NodeId, RaftNode } from '../node/contract.ts';
import type { Log } from '../node/log.ts';
import { logOf } from '../node/log.ts';
import type { Symptom } from './symptoms.ts';
import { symptoms } from './symptoms.ts';

/** The features that the nodes under test implement. A trial uses no others. */
export interface Abilities {
  /** They accept commands and replicate them. */
  readonly commands?: true;
  /** After any fault, every node catches up. */
  readonly repairs?: true;
  /** A leader that hears from no quorum steps down. */
  readonly checkQuorum?: true;
  /** They ask for pre-votes before they start an election. */
  readonly preVote?: true;
  /** They restart after a crash. */
  readonly restarts?: true;
  /** They keep client sessions, so a client can retry a command until it is answered. */
  readonly clients?: true;
  /** They support membership changes. */
  readonly changes?: true;
  /** They support leadership transfer. */
  readonly transfers?: true;
}

export interface Trial extends Pick<RunOptions, 'timing'> {
  /** The name under which the trial earns points in a grading report, such as `steady-leader`. */
  readonly name: string;
  readonly title: string;
  /** The sections of the Raft paper or of Ongaro's thesis that the trial tests. */
  readonly paper: string;
  /** What must hold, in a sentence. */
  readonly says: string;
  /** The grader plays the seeds 0 to `runs - 1`, which together cover the trial's cases. */
  readonly runs: number;
  /** Whether the runs are the same for all abilities, so that assignments can share them. */
  readonly ignoresAbilities?: boolean;
  nodes(seed: number): readonly NodeId[];
  /** Drives the run. Throws a MissedGoalError if something does not happen in time. */
  play(run: Run, seed: number, abilities: Abilities): void;
}

/** A script that earns no points under its own name, but sets up situations that expose bugs. */
export interface ShortRun extends Pick<
  Trial,
  'name' | 'runs' | 'ignoresAbilities' | 'nodes' | 'timing' | 'play'
> {
  /**
   * Replaces `runs` in chapters that are also graded with "heavy runs": demanding runs in which
   * only unsafe behavior counts. It is smaller, because heavy runs find many of the same mistakes.
   */
  readonly runsBesideHeavy?: number;
  /**
   * Whether its runs vary enough to be worth playing with a fresh seed, too, which can catch a node
   * that is tuned to the fixed seeds.
   */
  readonly isVaried?: true;
  /** Whether its failure messages already name the fault or the load that caused the failure. */
  readonly namesCircumstances?: true;
}

/**
 * Bounded exhaustive testing: runs that enumerate all cases of a kind, the smallest first. Only
 * unsafe behavior counts.
 */
export interface SmallCases extends ShortRun {
  /** Describes those cases in the grading result. */
  readonly covers: string;
}

/**
 * A liveness check that a cluster must pass from any state. This lets the shrinker, which cuts a
 * failing run down to a short example, remove earlier acts and then repeat the check.
 */
export interface Expectation {
  readonly symptom: Symptom;
  /** The check began after this many steps of the run. */
  readonly after: number;
  readonly check: (run: Run) => unknown;
}

/** A liveness failure: something did not happen in time. The message says what. */
export class MissedGoalError extends Error {
  symptom: Symptom = symptoms.noProgress;
  /** The check that failed, if it can be repeated on a shortened run. */
  expectation: Expectation | undefined;
}

/** Fails the trial. Pass a symptom only outside of `expectGoal`, which sets its own. */
export function missGoal(message: string, symptom?: Symptom): never {
  const error = new MissedGoalError(message);
  if (symptom) error.symptom = symptom;
  throw error;
}

/**
 * Runs a liveness check, which calls `missGoal` if it times out. `check` must use only the run that
 * it is given, because the shrinker calls it with other runs.
 */
export function expectGoal<T>(run: Run, symptom: Symptom, check: (run: Run) => T): T {
  const after = run.steps;
  try {
    return check(run);
  } catch (error) {
    // When checks are nested, the innermost one describes the failure.
    if (error instanceof MissedGoalError && !error.expectation) {
      error.symptom = symptom;
      error.expectation = { symptom, after, check };
    }
    throw error;
  }
}

/** Calls `play`, and returns the MissedGoalError that it throws, if any. */
export function catchMissedGoal(play: () => unknown): MissedGoalError | undefined {
  try {
    play();
    return undefined;
  } catch (error) {
    if (error instanceof MissedGoalError) return error;
    throw error;
  }
}

/** A new run with the nodes and the timing of a trial, before its first act. */
export function createTrialRun(
  trial: ShortRun,
  node: RaftNode,
  seed: number,
  properties: readonly Property[] = [],
): Run {
  return new Run(node, { ...trial, nodes: trial.nodes(seed), seed, properties });
}

/**
 * A run with more steps counts as a message flood. The longest run of our own nodes has about a
 * third as many.
 */
export const maxTrialSteps = 12_000;

/**
 * More messages in flight also count as a flood. Each step scans them all, so reaching
 * `maxTrialSteps` would take minutes.
 */
export const maxInFlight = 3000;

const describeFlood = (when: string) =>
  `the nodes send too many messages, so the run is stopped ${when}`;

/** Says which limit on messages or steps a run has exceeded; undefined if it may go on. */
export function findFloodReason({ steps, cluster }: Run): string | undefined {
  if (steps > maxTrialSteps) return describeTooManySteps();
  if (cluster.inFlight.length <= maxInFlight) return undefined;
  return describeFlood(`with more than ${maxInFlight.toLocaleString('en-US')} messages in flight`);
}

export const describeTooManySteps = (limit = maxTrialSteps): string =>
  describeFlood(`after ${limit.toLocaleString('en-US')} steps`);

/**
 * Plays one run of a trial. The same seed gives the same run. `problem` describes the violated
 * property or the missed goal, if any. A missed goal also has a `harm`: its effect on a cluster.
 */
export function playTrial(
  trial: ShortRun,
  node: RaftNode,
  seed: number,
  properties: readonly Property[],
  abilities: Abilities,
): { readonly run: Run; readonly problem: string | undefined; readonly harm?: string } {
  const run = createTrialRun(trial, node, seed, properties);
  run.listen(() => {
    const flood = findFloodReason(run);
    if (flood !== undefined) missGoal(flood, symptoms.flood);
  });

  const missed = catchMissedGoal(() => trial.play(run, seed, abilities));
  if (run.violation) return { run, problem: describeViolation(run.violation) };
  if (missed) return { run, problem: missed.message, harm: missed.symptom.harm };
  return { run, problem: undefined };
}

/** The first `count` node ids: A, B, C, and so on. */
export const firstNodeIds = (count: number): readonly NodeId[] =>
  ['A', 'B', 'C', 'D', 'E', 'F', 'G'].slice(0, count);

export const nodesExcept = ({ cluster }: Run, ...ids: readonly NodeId[]): NodeId[] =>
  cluster.nodes.filter((id) => !ids.includes(id));

/** Whether each of these nodes has the role of leader, even if it is down or its term is stale. */
export const leads = (run: Run, ...ids: NodeId[]): boolean =>
  ids.every((id) => run.stateOf(id).role === 'leader');

export const logAt = (run: Run, id: NodeId): Log => logOf(run.stateOf(id));

/** Cuts one node off from all others, which still hear each other. */
export const isolate = (run: Run, id: NodeId): Step => run.partition([id], nodesExcept(run, id));

export function restartAll(run: Run): void {
  for (const node of run.cluster.nodes) run.attempt({ type: 'restart', node });
}

/** The runs of a trial that has a different script for each seed. */
export function oneRunOfEach(
  ...scripts: readonly { readonly size: number; readonly play: (run: Run) => void }[]
): Pick<Trial, 'runs' | 'ignoresAbilities' | 'nodes' | 'play'> {
  const scriptOf = (seed: number) =>
    scripts[seed % scripts.length] ?? missGoal('there is no script');
  return {
    runs: scripts.length,
    ignoresAbilities: true,
    nodes: (seed) => firstNodeIds(scriptOf(seed).size),
    play: (run, seed) => scriptOf(seed).play(run),
  };
}

/** Makes a script do nothing unless the nodes can restart after a crash. */
export const ifNodesRestart = (trial: ShortRun): ShortRun => ({
  ...trial,
  ignoresAbilities: false,
  play(run, seed, abilities) {
    if (abilities.restarts) trial.play(run, seed, abilities);
  },
});
