// A rubric lists the simulated runs that grade a node. This file has a wrapper for each way to use
// a script in that list, and the wrapper says what counts in the script's runs. A check is a
// property that must hold at every step. A goal is something that the cluster must get done in
// time, such as electing a leader. lib/grader/judge/run-policies.ts has the details of each kind.

import type { Property } from '../checks/property.ts';
import type { ShortRun, SmallCases, Trial } from '../trials/trial.ts';

export type GradedRun = FixedRun | SmallRun | SafetyRun | HeavyRun;

/** Every check counts, and so does an exception or a missed deadline. */
interface FixedRun {
  readonly kind: 'fixed';
  readonly script: ShortRun;
  /** The goal that is missed if something does not happen in time. */
  readonly goal?: Trial;
  /** Whether the run is played after the other fixed runs, and left out of a smoke test. */
  readonly isExtra?: true;
}

interface SmallRun {
  readonly kind: 'small';
  readonly script: SmallCases;
}

interface SafetyRun {
  readonly kind: 'safety';
  readonly script: ShortRun;
  /** Properties that a correct node may violate in this script. */
  readonly unchecked: readonly Property[];
}

interface HeavyRun {
  readonly kind: 'heavy';
  readonly script: ShortRun;
}

/** Checks everything, and adds a test that passes if the cluster reaches the goal. */
export const goalRun = (goal: Trial): GradedRun => ({ kind: 'fixed', script: goal, goal });

/** Checks everything, in a situation that the script sets up so that a check can fail. */
export const fixedRun = (script: ShortRun): GradedRun => ({ kind: 'fixed', script });

/**
 * Checks everything, but not in a smoke test, where its many short runs would crowd out the others.
 * If the script misses a deadline, the test of `goal` fails. A `goalRun` must add that test.
 */
export const extraRun = (script: ShortRun, goal?: Trial): GradedRun => ({
  kind: 'fixed',
  script,
  ...(goal && { goal }),
  isExtra: true,
});

/** Checks only safety, in all cases of a kind, smallest first. */
export const smallRun = (script: SmallCases): GradedRun => ({ kind: 'small', script });

/**
 * Checks only safety, and only with the seeds for which the chapter's solution is safe, because a
 * variant of Raft may not fit the script.
 */
export const safetyRun = (script: ShortRun, unchecked: readonly Property[] = []): GradedRun => ({
  kind: 'safety',
  script,
  unchecked,
});

/** Checks only safety, because the script has more load than a node is required to handle. */
export const heavyRun = (script: ShortRun): GradedRun => ({ kind: 'heavy', script });

/** Returns the goal whose test this run adds, if it is a `goalRun`. */
export const findOwnGoal = (run: GradedRun): Trial | undefined =>
  run.kind === 'fixed' && run.goal === run.script ? run.goal : undefined;
