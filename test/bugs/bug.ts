// What the zoo holds: mistakes that a grader must notice, and deviations that it must accept.

import type { RaftNode } from '../../lib/node/contract.ts';

/** A documented mistake, as an edit of the rules of a chapter. */
export interface Bug {
  readonly name: string;
  /** The chapter whose rules were edited, or the features that it has: `03-voting`, `figure-2+prevote`. */
  readonly chapter: string;
  /** One sentence: what the code does wrong. */
  readonly wrong: string;
  /** Where it was made, or where the rule comes from: a link, or a place in the paper. */
  readonly origin: string;
  /** The names of the rules that were edited, left out, or added, and of those that an added one interferes with; or `init`. */
  readonly damages: readonly string[];
  readonly node: RaftNode;
  /** The same node without the mistake, unless that is the node of its chapter. */
  readonly correct?: RaftNode;
}

/** A deviation from the rules of a chapter that is as correct as they are. */
export interface Variant {
  readonly name: string;
  readonly chapter: string;
  /** One sentence: what it does differently, and may. */
  readonly allowed: string;
  readonly origin: string;
  readonly node: RaftNode;
}
