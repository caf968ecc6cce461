// A trial: a kind of seeded run, and what nodes must achieve in it in time. A recorded scenario shows what happens in one
// run. A trial says what must come of many.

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

/** What the nodes of a chapter are made for. A trial asks nothing else of them. */
export interface Abilities {
  /** They take commands. */
  readonly commands?: true;
  /** After any fault, every node catches up. */
  readonly repairs?: true;
  /** A leader that hears from no quorum steps down. */
  readonly checkQuorum?: true;
  /** They ask for pre-votes before they start an election. */
  readonly preVote?: true;
  /** They restart after a crash. */
  readonly restarts?: true;
  /** They serve named clients, who ask until they are answered. */
  readonly clients?: true;
  /** They change their members. */
  readonly changes?: true;
  /** They hand over leadership. */
  readonly transfers?: true;
}

export interface Trial extends Pick<RunOptions, 'timing'> {
  /** `steady-leader`, as the list of points names it. */
  readonly name: string;
  readonly title: string;
  readonly paper: string;
  /** What must hold, in a sentence. */
  readonly says: string;
  /** The grader plays the seeds from 0 to one less than this. Together, they cover the cases of the trial. */
  readonly runs: number;
  /** Its runs are the same for all abilities, so assignments that share it play them only once. */
  readonly ignoresAbilities?: boolean;
  /** The nodes of the run with this seed. */
  nodes(seed: number): readonly NodeId[];
  /** Drives the run. Throws Missed if something does not happen in time. */
  play(run: Run, seed: number, abilities: Abilities): void;
}

/** A run without a goal of its own. It brings nodes into situations in which their mistakes show. */
export interface ShortRun extends Pick<
  Trial,
  'name' | 'runs' | 'ignoresAbilities' | 'nodes' | 'timing' | 'play'
> {
  /** How many of its runs are played if a rubric has heavy runs, which find much of the same. */
  readonly runsBesideHeavy?: number;
  /** Whether its runs differ so much that one with a drawn seed is new to a node that knows the others by heart. */
  readonly isVaried?: true;
  /** Whether its misses name the fault or the load that brings them about. */
  readonly namesCircumstances?: true;
}

/** Runs that go through all cases of a kind, the smallest first. Only unsafe behavior counts in them. */
export interface SmallCases extends ShortRun {
  /** Which cases those are, for the result. */
  readonly covers: string;
}

/** What a cluster must achieve from whatever state it is in. So the acts that led there can be shortened. */
export interface Expectation {
  readonly symptom: Symptom;
  /** The number of acts before it. */
  readonly after: number;
  readonly check: (run: Run) => unknown;
}

/** Something did not happen in time. The message says what. */
export class Missed extends Error {
  symptom: Symptom = symptoms.noProgress;
  expectation: Expectation | undefined;
}

/** Outside of an expectation, it takes the symptom, too. */
export function miss(says: string, symptom?: Symptom): never {
  throw Object.assign(new Missed(says), symptom && { symptom });
}

/** Runs `check`, which calls `miss` if it waits in vain. It must use only the run that it is given. */
export function expect<T>(run: Run, symptom: Symptom, check: (run: Run) => T): T {
  const after = run.steps;
  try {
    return check(run);
  } catch (error) {
    if (error instanceof Missed && !error.expectation) {
      Object.assign(error, { symptom, expectation: { symptom, after, check } });
    }
    throw error;
  }
}

/** What is missed while this plays; undefined if nothing is. */
export function missedIn(play: () => unknown): Missed | undefined {
  try {
    play();
    return undefined;
  } catch (error) {
    if (error instanceof Missed) return error;
    throw error;
  }
}

/** The cluster of a trial, before anything has happened. */
export function startOf(
  trial: ShortRun,
  node: RaftNode,
  seed: number,
  properties: readonly Property[] = [],
): Run {
  return new Run(node, { ...trial, nodes: trial.nodes(seed), seed, properties });
}

/** The longest run of our own nodes has a third of this. */
export const maxSteps = 12_000;

/** Each step looks through the messages in flight, so a flood would take minutes to get to `maxSteps`. */
export const maxInFlight = 3000;

const flooded = (when: string) =>
  `the nodes send more and more messages, so the run is stopped ${when}`;

/** Why a run has to be stopped now; undefined if it may go on. */
export function floodIn({ steps, cluster }: Run): string | undefined {
  if (steps > maxSteps) return endless();
  if (cluster.inFlight.length <= maxInFlight) return undefined;
  return flooded(`with more than ${maxInFlight.toLocaleString('en-US')} in flight`);
}

export const endless = (limit = maxSteps): string =>
  flooded(`after ${limit.toLocaleString('en-US')} steps`);

/** One run of a trial, the same for the same seed. It also fails if a property is violated. */
export function tryOut(
  trial: ShortRun,
  node: RaftNode,
  seed: number,
  properties: readonly Property[],
  abilities: Abilities,
): { readonly run: Run; readonly problem: string | undefined; readonly harm?: string } {
  const run = startOf(trial, node, seed, properties);
  run.listen(() => {
    const flood = floodIn(run);
    if (flood !== undefined) miss(flood, symptoms.flood);
  });
  const missed = missedIn(() => trial.play(run, seed, abilities));
  if (run.violation) return { run, problem: describeViolation(run.violation) };
  return { run, problem: missed?.message, ...(missed && { harm: missed.symptom.harm }) };
}

/** The first nodes of the alphabet. */
export const nodesNamed = (count: number): readonly NodeId[] =>
  ['A', 'B', 'C', 'D', 'E', 'F', 'G'].slice(0, count);

/** All nodes but these. */
export const others = ({ cluster }: Run, ...ids: readonly NodeId[]): NodeId[] =>
  cluster.nodes.filter((id) => !ids.includes(id));

export const leads = (run: Run, id: NodeId): boolean => run.stateOf(id).role === 'leader';

export const logAt = (run: Run, id: NodeId): Log => logOf(run.stateOf(id));

/** Cuts one node off from all others, which still hear each other. */
export const isolate = (run: Run, id: NodeId): Step => run.partition([id], others(run, id));

export function restartAll(run: Run): void {
  for (const node of run.cluster.nodes) run.attempt({ type: 'restart', node });
}

/** The runs of a trial that has a different script for each seed. */
export function oneRunOfEach(
  ...scripts: readonly { readonly size: number; readonly play: (run: Run) => void }[]
): Pick<Trial, 'runs' | 'ignoresAbilities' | 'nodes' | 'play'> {
  const at = (seed: number) => scripts[seed % scripts.length] ?? miss('there is no script');
  return {
    runs: scripts.length,
    ignoresAbilities: true,
    nodes: (seed) => nodesNamed(at(seed).size),
    play: (run, seed) => at(seed).play(run),
  };
}

/** The same run, but empty for nodes that have no disk yet. */
export const ifNodesRestart = (trial: ShortRun): ShortRun => ({
  ...trial,
  ignoresAbilities: false,
  play(run, seed, abilities) {
    if (abilities.restarts) trial.play(run, seed, abilities);
  },
});
