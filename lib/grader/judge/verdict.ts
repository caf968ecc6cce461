// Defines the result of judging a node: a verdict, and the failures in it. A goal is something that
// a cluster must do in time, such as electing a leader. A check is a graded property, such as
// Election Safety. The contract says what a node's states and effects must look like.
// ../score/score.ts turns a verdict into points.

import type { Fact, Violation } from '../../checks/property.ts';
import type { Check } from '../../checks/stakes.ts';
import type { Schedule } from '../../search/shorten.ts';
import type { Symptom } from '../../trials/symptoms.ts';
import type { Expectation, ShortRun, Trial } from '../../trials/trial.ts';
import type { Plan } from './plan.ts';

export interface Verdict {
  /** How the node breaks the contract, such as by misnaming a field. If set, every test fails. */
  readonly contract?: string;
  /** The run in which the node breaks the contract, if a single run shows that. */
  readonly breach?: Schedule;
  /** The unwritten rule of an exercise that a run has reached. If set, every test fails. */
  readonly gap?: string;
  /** Why safety is unknown: the node used up its limits, or a check could not read its state. */
  readonly exhausted?: string;
  /** Set if runs were left out, because so many had been stopped for too many messages. */
  readonly keepsFlooding?: true;
  /** The first failure of each missed goal. */
  readonly missed: ReadonlyMap<Trial, Failure>;
  /** The first violation of a safety check. */
  readonly unsafe?: Failure;
  /** A sentence that names a safety check which the node violates in a course's own test. */
  readonly unsafeInCourse?: string | undefined;
  /** The first step that threw or hit a limit, in the runs where that costs points. */
  readonly threw?: Failure;
  /** Set if the cluster stops working in random runs. */
  readonly noProgress?: LivenessFailure;
  /** The runs in which the node departs from the paper, or throws. */
  readonly departures: readonly Failure[];
  /** The checks in which the node only differs from the lesson. They cost no points. */
  readonly differences: readonly Failure[];
  /** For each script that enumerates small cases, how many of its runs got to their end. */
  readonly covered: ReadonlyMap<ShortRun, number>;
  /** How long the runs of each goal took. The key `undefined` stands for runs without a goal. */
  readonly milliseconds: ReadonlyMap<Trial | undefined, number>;
}

/**
 * The failure to show first: a safety violation, or else the first missed goal, or else a departure
 * from the paper.
 */
export const findWorstFailure = ({ unsafe, missed, departures }: Verdict): Failure | undefined =>
  unsafe ?? [...missed.values(), ...departures][0];

export const isContractBreach = (failure: Failure): boolean =>
  failure.kind === 'throw' && failure.isBreach === true;

/** Whether any run has shown the node to be unsafe. */
export const isShownUnsafe = ({ unsafe, unsafeInCourse }: Verdict): boolean =>
  unsafe !== undefined || unsafeInCourse !== undefined;

/** The node stops working in the random runs that it cannot have memorized (liveness.ts). */
export interface LivenessFailure {
  /** What the cluster failed to do, as a sentence. */
  readonly says: string;
  /**
   * Whether the node does next to nothing: its cluster never elects a leader, or can neither
   * replace a leader nor append a command.
   */
  readonly isTotal: boolean;
}

/** Something that went wrong, together with the run up to that point. */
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

/** A node throws, breaks the contract, or is stopped at a limit. */
export interface FailedStep extends FailedRun {
  readonly kind: 'throw' | 'limit';
  /** Set if the node has not thrown itself, but has broken the contract in this step. */
  readonly isBreach?: true;
  readonly check?: never;
  readonly violation: Violation;
}

/** Something did not happen in time, or the run could not go on. */
export interface MissedGoal extends FailedRun {
  readonly kind: 'miss';
  readonly check?: never;
  readonly violation?: never;
  /** What did not happen, or the message of `error`. */
  readonly problem: string;
  /** Identifies the failure across runs. Absent if an `error` ended the run. */
  readonly symptom?: Symptom;
  /** What the run was waiting for, and after which step the wait began. */
  readonly expectation?: Expectation;
  /** What ended the run, if it was not a deadline. */
  readonly error?: Error;
  /**
   * Whether the diagnosis has cut off `acts` before the deadline, because the run repeats itself.
   */
  readonly isCut?: boolean;
  /** What the cluster does until the deadline. The diagnosis adds this. */
  readonly standstill?: Stall | undefined;
}

/**
 * What a cluster keeps doing without making progress, such as a follower that rejects the same
 * AppendEntries forever.
 */
export interface Stall {
  /** One sentence that sums it up. */
  readonly says: string;
  /** A related message that was lost, if any, and then the first exchange that repeats. */
  readonly facts: readonly Fact[];
  /** Clauses about the values that don't move. The value that the others wait for comes first. */
  readonly stuck: readonly string[];
  /** The number of the step that first repeats the exchange, and so shows the stall. */
  readonly shownBy: number;
}
