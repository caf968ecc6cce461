// A `Problem` is the short form of the grader's diagnosis: one mistake, shown in the student's own
// code. The `watch` command and the website's editor display it. It is not part of any format for
// results.

import type { Hint } from '../chapter/task.ts';
import type { Excerpt } from './rule-source.ts';

/** A condition, an action, a helper, or the lines around an error. */
export interface ShownCode extends Excerpt {
  /** The excerpt's caption, such as `in grant-vote`. */
  readonly label?: string;
  /** The line of the file that is known to be at fault. */
  readonly markedLine?: number;
  /** The lines that came with the exercise. To save space, they are folded before the student's. */
  readonly suppliedLines?: readonly number[];
  /** The lines without executable code, such as comments and signatures. They are folded first. */
  readonly fillerLines?: readonly number[];
}

/** A field with its value, or an effect. */
export interface StepPart {
  readonly text: string;
  /** Whether this part is important enough to take up another line on the screen. */
  readonly isEvidence: boolean;
}

export interface StepRow {
  /** A verb such as `sends` if the step is shown in full, and otherwise the event of the step. */
  readonly label: string;
  readonly parts: readonly StepPart[];
}

/** One recorded step of a failing run, in words. */
export interface ToldStep {
  readonly step: number;
  /** The node that takes the step. It is empty if the step is an act of the network. */
  readonly node: string;
  readonly rows: readonly StepRow[];
  readonly isInFull: boolean;
  /** Whether to highlight the step, because the mistake is made in it or shows in it. */
  readonly isSuspect: boolean;
  /** True if the node crashes or restarts in this step. */
  readonly isCrashOrRestart?: true;
}

/**
 * Returns the `shown` steps, followed by each crash and restart in `all` that lies between two
 * shown steps of its node. Without those, a listing has values that change for no visible reason.
 */
export function withCrashesBetween<
  Step extends Pick<ToldStep, 'step' | 'node' | 'isCrashOrRestart'>,
>(shown: readonly Step[], all: readonly Step[]): Step[] {
  const isBetween = ({ step, node }: Step) =>
    shown.some((other) => other.node === node && other.step < step) &&
    shown.some((other) => other.node === node && other.step > step);
  const crashes = all.filter((step) => step.isCrashOrRestart && isBetween(step));
  return [...new Set([...shown, ...crashes])];
}

export interface Problem {
  /** What is wrong, in a sentence or two. */
  readonly says: string;
  /** A sentence that names the violated requirement, and its place in the paper. */
  readonly requirement?: string;
  /** The sentences that explain how an attack was lost. `says` is then their title. */
  readonly story?: readonly string[];
  /** The steps that led to a failure that no attack has found, the most revealing first. */
  readonly steps?: readonly ToldStep[];
  /** The event, the values that decide, and what the student's code makes of them. */
  readonly facts: readonly string[];
  /** The rule at fault, or two if it may be either. */
  readonly rules?: readonly string[];
  /** Set if a step was stopped at a limit, as in an endless loop. No hint about Raft helps then. */
  readonly isStopped?: true;
  /** An attack's hints, which replace those of the rule. */
  readonly hints?: Hint;
  /**
   * The paper's rule, and what our solution does. Only this part gives the fix away, so an
   * interactive screen reveals it as a hint.
   */
  readonly answer?: readonly string[];
  /** The student's code that may be at fault, the likeliest place first. */
  readonly code: readonly ShownCode[];
  /** Why the mistake matters. If space is short, only one row of this is shown. */
  readonly background?: readonly string[];
  /** The lines that the student's code printed in the failing step. */
  readonly printed?: readonly string[];
}
