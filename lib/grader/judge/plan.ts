// A plan describes one of the simulated runs that a submission goes through. plans.ts lists them.

import type { GradedRun } from '../../chapter/graded-run.ts';
import type { Property } from '../../checks/property.ts';
import type { Start } from '../../cluster/cluster.ts';
import type { Abilities, ShortRun, Trial } from '../../trials/trial.ts';

/**
 * run-policies.ts says what counts in each kind of run. Besides the rubric's kinds, there are
 * `drawn` runs, which depend on the grading's seed, to keep a node from memorizing the others.
 */
export type RunKind = GradedRun['kind'] | 'drawn';

/** The script and the seed of one run, which can be played with any node. */
export interface Plan {
  readonly kind: RunKind;
  readonly script: ShortRun;
  readonly seed: number;
  /** What the script may ask of the nodes, such as to restart. The default is the rubric's. */
  readonly abilities?: Abilities;
  /** What is on the disks at the start. */
  readonly start?: Start;
  /** The goal that is missed if something does not happen in time. */
  readonly goal?: Trial;
  /** Whether the run is played after the other fixed runs, and left out of a smoke test. */
  readonly isExtra?: true;
  /** Properties that a correct node may violate in this run. */
  readonly unchecked?: readonly Property[];
  /** The plan's position in the result of `planRuns`, if only some plans were picked. */
  readonly place?: number;
}
