// Says what counts in each kind of run, and when the judge gives up on a node. docs/grader.md says the same for teachers.

import type { RunKind } from './plans.ts';

interface RunPolicy {
  /** The checks that watch the run. */
  readonly checks: 'all' | 'safety';
  /** What a step costs if it throws or hits a limit. A flood of messages also costs points only if this is 'charged'. */
  readonly failedStep: 'charged' | 'ignored' | 'ends the run';
  /** Whether the run is postponed once a node has hit a limit, so that short runs cannot use up what the goals need. */
  readonly afterLimit: 'played' | 'postponed';
  /** A last run comes after all else is settled, so using up a limit in it costs nothing, unless a step was stopped before. */
  readonly isLast: boolean;
}

export const runPolicies: Readonly<Record<RunKind, RunPolicy>> = {
  small: { checks: 'safety', failedStep: 'ends the run', afterLimit: 'postponed', isLast: false },
  fixed: { checks: 'all', failedStep: 'charged', afterLimit: 'played', isLast: false },
  further: { checks: 'all', failedStep: 'charged', afterLimit: 'played', isLast: false },
  drawn: { checks: 'safety', failedStep: 'ignored', afterLimit: 'played', isLast: false },
  heavy: { checks: 'safety', failedStep: 'ends the run', afterLimit: 'played', isLast: true },
};

/** A program in another language starts again after each throw, which takes long. After `throwsInAll`, a run ends at its first. */
export const throwLimits = { throwsPerRun: 100, throwsInAll: 1000 };

/**
 * A flooded run takes long. After this many, a node that has also missed a goal which `safety` asks for is no longer checked, and
 * plays only for its remaining goals.
 */
export const maxFloods = 10;
