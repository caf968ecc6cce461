// What judging a node finds: its verdict, and the failures in it. score.ts says what they cost.

import type { Fact, Violation } from '../../checks/property.ts';
import type { Check } from '../../checks/stakes.ts';
import type { Schedule } from '../../search/shorten.ts';
import type { Symptom } from '../../trials/symptoms.ts';
import type { Expectation, ShortRun, Trial } from '../../trials/trial.ts';
import type { Plan } from './plans.ts';

export interface Verdict {
  /** How the node breaks the contract, such as by misnaming a field. If set, every test fails. */
  readonly contract?: string;
  /** The run in which the node breaks the contract, if a single run shows that. */
  readonly breach?: Schedule;
  /** The unwritten rule of an exercise that a run has reached. If set, every test fails. */
  readonly gap?: string;
  /** Why its safety is unknown: it stopped answering at a limit, or a check could not read it. */
  readonly exhausted?: string;
  /** Whether runs were left out because so many were stopped as a flood. */
  readonly keepsFlooding?: true;
  readonly missed: ReadonlyMap<Trial, Failure>;
  readonly unsafe?: Failure;
  /** The node's first exception in the fixed runs. */
  readonly threw?: Failure;
  readonly noProgress?: LivenessFailure;
  /** The runs in which the node departs from the paper, or throws. */
  readonly departures: readonly Failure[];
  readonly differences: readonly Failure[];
  /** For each kind of small cases, the number of runs that got to their case. */
  readonly covered: ReadonlyMap<ShortRun, number>;
  /** How long the runs of each goal took, and those without one. */
  readonly milliseconds: ReadonlyMap<Trial | undefined, number>;
}

/** The failure to show first: a safety violation, or else the first missed goal, or else a departure from the paper. */
export const findWorstFailure = ({ unsafe, missed, departures }: Verdict): Failure | undefined =>
  unsafe ?? [...missed.values(), ...departures][0];

/** A node stops working in the random runs that it cannot know. */
export interface LivenessFailure {
  /** What the cluster failed to do, as a sentence. */
  readonly says: string;
  /** Whether the cluster never elects any leader, or neither replaces one nor appends a command. */
  readonly isTotal: boolean;
}

/** Something that went wrong, and the run up to there. */
export type Failure = BrokenCheck | FailedStep | MissedGoal;

interface FailedRun extends Schedule {
  readonly plan: Plan;
  /** What the failure means for a cluster, in one sentence. */
  readonly harm: string;
}

export interface BrokenCheck extends FailedRun {
  readonly kind: 'check';
  readonly check: Check;
  readonly violation: Violation;
}

/** A node throws, or is stopped at a limit. */
export interface FailedStep extends FailedRun {
  readonly kind: 'throw' | 'limit';
  readonly check?: never;
  readonly violation: Violation;
}

/** Something did not happen in time, or the run could not go on. */
export interface MissedGoal extends FailedRun {
  readonly kind: 'miss';
  readonly check?: never;
  readonly violation?: never;
  readonly problem: string;
  /** Identifies the failure across runs. Absent if an `error` ended the run. */
  readonly symptom?: Symptom;
  readonly expectation?: Expectation;
  /** What ended the run, if it was not a deadline. */
  readonly error?: Error;
  /** Whether the acts end before the deadline. */
  readonly isCut?: boolean;
  /** What the cluster does until the deadline. Only an explained failure has it. */
  readonly standstill?: Stall | undefined;
}

/** What a cluster keeps doing without making progress, such as a follower that rejects the same AppendEntries forever. */
export interface Stall {
  /** One sentence that sums it up. */
  readonly says: string;
  /** The lost message, and the first of the exchanges that repeat. */
  readonly facts: readonly Fact[];
  /** The values that don't move, the one that the others wait for first. */
  readonly stuck: readonly string[];
  /** A run has to reach this step to show an exchange twice. */
  readonly shownBy: number;
}
