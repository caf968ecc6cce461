// The input and the result of an exhaustive search. The search is a model checker: it tries every
// order of events in a small cluster, and looks for a violation of a property (an invariant of
// Raft).

import type { Property, Violation } from '../../checks/property.ts';
import type { Act } from '../../cluster/step.ts';
import type { ReplaySetup } from '../shorten.ts';

/** Limits that keep the search finite. A state beyond a bound is neither visited nor checked. */
export interface SearchBounds {
  /** The highest currentTerm of any node. */
  readonly terms: number;
  /** The most entries in the log of any node, including those that a leader adds by itself. */
  readonly log: number;
  /**
   * The most client requests, which are `x=1`, `x=2`, and so on. With `Infinity`, every request is
   * `x=1`, which makes the search much smaller.
   */
  readonly requests: number;
  /**
   * The most crashes, each followed by a restart. A crash may fall within a step or between two.
   */
  readonly restarts: number;
  /** The most requests to change the voters or to transfer leadership. The default is 0. */
  readonly changes?: number;
  /** The most steps from the start. */
  readonly depth: number;
}

/**
 * Which messages a search forgets, in order to visit fewer states. Forgetting a message is the same
 * as losing it in the network, so every violation that the search finds is real.
 *
 * - `none` forgets nothing.
 * - `dead` forgets replies that their receivers should never act on again. After the search, it
 *   checks that this guess was right.
 * - `stale` forgets each reply that would change nothing now, and each request of an older term. It
 *   can miss a run in which such a message matters later.
 */
export type MessageFilterMode = 'none' | 'dead' | 'stale';

export interface SearchProblem extends ReplaySetup {
  readonly properties: readonly Property[];
  readonly bounds: SearchBounds;
  /** The default is `none`. */
  readonly filter?: MessageFilterMode;
  /** Whether states that differ only in the names of nodes count as one. The default is true. */
  readonly symmetry?: boolean;
  /** The search stops when it has found this many states. */
  readonly limit?: number;
}

/** How far a search has come. */
export interface ExhaustiveProgress {
  /** The number of distinct states found so far. */
  readonly states: number;
  /** The distance from the start, in steps, of the states that are being expanded. */
  readonly depth: number;
}

/** A run that violates a property. */
export interface SearchCounterexample {
  readonly violation: Violation;
  readonly acts: readonly Act[];
  /**
   * The number of search steps. It can differ from the number of acts, because a crash and its
   * restart count as one step, and duplicating a message counts as none.
   */
  readonly depth: number;
}

export interface SearchResult extends ExhaustiveProgress {
  /** `exhausted` means that the search has visited every state within the bounds. */
  readonly outcome: 'violation' | 'exhausted' | 'stopped';
  readonly counterexample?: SearchCounterexample;
  readonly bounds: SearchBounds;
  readonly filter: MessageFilterMode;
  /**
   * True if the filter has not weakened the result. Then an exhausted search proves that no run
   * within the bounds violates a property, and a counterexample is as short as possible.
   */
  readonly isProof: boolean;
  /**
   * False if symmetry was switched off, or if the node's behavior turned out to depend on names.
   */
  readonly symmetry: boolean;
}
