// Says what costs points in each kind of run (see `RunKind`), and when the judge gives up on a
// node. A "limit" is a bound on the time, memory, or size that a node may use. A "flood" is a run
// that is stopped for too many messages. docs/grader.md describes the runs for teachers.

import type { RunKind } from './plan.ts';

interface RunPolicy {
  /** The checks that watch the run. */
  readonly checks: 'all' | 'safety';
  /**
   * What happens if a step throws or hits a limit:
   * - 'charged': it costs points, and so does a flood.
   * - 'ignored': it costs nothing, and the run goes on.
   * - 'ends the run': it costs nothing, and the run stops.
   */
  readonly failedStep: 'charged' | 'ignored' | 'ends the run';
  /**
   * Whether the run is postponed once a node has hit a limit, so that short runs cannot use up the
   * limits before the runs for the goals are played.
   */
  readonly afterLimit: 'played' | 'postponed';
  /**
   * Whether the run comes after everything else has been decided. Using up a limit in such a run
   * costs nothing, unless the node had hit a limit before.
   */
  readonly isLast: boolean;
}

/**
 * `small` runs enumerate small cases, `fixed` runs are the same for everybody, `drawn` runs depend
 * on the grading's seed, `safety` runs count only if the solution passes them (safety-runs.ts), and
 * `heavy` runs have more load than is required.
 */
export const runPolicies: Readonly<Record<RunKind, RunPolicy>> = {
  small: { checks: 'safety', failedStep: 'ends the run', afterLimit: 'postponed', isLast: false },
  fixed: { checks: 'all', failedStep: 'charged', afterLimit: 'played', isLast: false },
  drawn: { checks: 'safety', failedStep: 'ignored', afterLimit: 'played', isLast: false },
  safety: { checks: 'safety', failedStep: 'ends the run', afterLimit: 'played', isLast: true },
  heavy: { checks: 'safety', failedStep: 'ends the run', afterLimit: 'played', isLast: true },
};

/**
 * A run is abandoned after `throwsPerRun` exceptions, because a program in another language must be
 * restarted after each, which is slow. After `throwsInAll` exceptions in all runs together, each
 * further run ends at its first exception.
 */
export const throwLimits = { throwsPerRun: 100, throwsInAll: 1000 };

/**
 * A flooded run takes long. If a node has flooded this many runs, and has also missed a goal that
 * the test `safety` requires, it is no longer checked, and plays only for its remaining goals.
 */
export const maxFloods = 10;
