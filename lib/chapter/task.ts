// What an exercise leaves for the student to decide: rules that come with only their purpose, and the attacks that teach the rest.

import type { Run } from '../cluster/run.ts';

/** Help with one thing. Each part says more than the one before. */
export type Hint = readonly [question: string, rule: string, code: string];

/** A rule that the exercise gives with its purpose. Whatever the task doesn't name comes finished. */
export interface Task {
  /** Takes the place of the rule's sentence. It says what the rule is for, and gives no decision away. */
  readonly purpose: string;
  /** By the neutral name of a condition that the student writes, those of our conditions that it replaces. */
  readonly when?: Readonly<Record<string, readonly string[]>>;
  /** The actions, such as `then`, and the chapter's functions that the student writes. */
  readonly writes?: readonly string[];
  /** The chapter's functions that the student may call. The exercise lacks those that only our answer uses. */
  readonly given?: readonly string[];
  /** What no run could teach, such as the shape of an answer. */
  readonly note?: string;
}

/** Something that the obvious version of a rule gets wrong, and that a run punishes. */
export interface Decision {
  /** What beats the obvious rule, as a noun phrase: `a vote that arrives twice`. */
  readonly attack: string;
  readonly rule: string;
  /** Our condition that makes this decision, if one does. */
  readonly condition?: string;
  /** The checks, lines, or goals that fail without it, where the rule and the condition don't tell it from another decision. A live screen tries a goal that is named here, to show the harm. */
  readonly failures?: readonly string[];
  /** A run of A, B, and C in which the obvious rule breaks a guarantee, if a live screen finds none by itself. */
  readonly harm?: (run: Run) => void;
  /** How many nodes that run needs, if three are too few. */
  readonly nodesForHarm?: number;
  readonly hints: Hint;
}
