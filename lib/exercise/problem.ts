// The short form of a diagnostic: one problem, in the student's own code. `watch` and the workshop render it, and no result format has it.

import type { Hint } from '../chapter/task.ts';
import type { Excerpt } from './rule-source.ts';

/** A condition, an action, a helper, or the lines around an error. */
export interface ShownCode extends Excerpt {
  /** The excerpt's caption, such as `in grant-vote`. */
  readonly label?: string;
  /** The line of the file that is known to be at fault. */
  readonly markedLine?: number;
  /** The lines of the file that came with the exercise. They fold before the student's own. */
  readonly suppliedLines?: readonly number[];
  /** The lines of the file on which nothing runs, such as comments and signatures. They fold first. */
  readonly fillerLines?: readonly number[];
}

/** A field with its value, or an effect. */
export interface StepPart {
  readonly text: string;
  /** Whether it is worth another line. */
  readonly isEvidence: boolean;
}

export interface StepRow {
  /** A verb such as `sends` if the step is told in full, and otherwise its event. */
  readonly label: string;
  readonly parts: readonly StepPart[];
}

/** One recorded step of a failing run, in words. */
export interface ToldStep {
  readonly step: number;
  /** Empty for what the network does. */
  readonly node: string;
  readonly rows: readonly StepRow[];
  readonly isInFull: boolean;
  /** Whether it is marked, because the mistake is made or shows in it. */
  readonly isSuspect: boolean;
}

export interface Problem {
  /** What is wrong, in a sentence or two. */
  readonly says: string;
  /** A sentence that names the violated requirement, and its place in the paper. */
  readonly requirement?: string;
  /** The sentences that tell a lost attack. `says` is then its title. */
  readonly story?: readonly string[];
  /** The steps that led to a failure that no attack has found, the most telling first. */
  readonly steps?: readonly ToldStep[];
  /** The event, the values that decide, and what the student's code makes of them. */
  readonly facts: readonly string[];
  /** The rule at fault, or two if it may be either. */
  readonly rules?: readonly string[];
  /** An attack's hints, which replace those of the rule. */
  readonly hints?: Hint;
  /** The paper's rule, and what ours does. Only this part gives the repair away, so a live screen leaves it to a hint. */
  readonly answer?: readonly string[];
  /** The student's code that may be at fault, the likeliest place first. */
  readonly code: readonly ShownCode[];
  /** What is at stake. If there is no room, only one row of it stays. */
  readonly background?: readonly string[];
  /** The lines that the student's code printed in the failing step. */
  readonly printed?: readonly string[];
}
