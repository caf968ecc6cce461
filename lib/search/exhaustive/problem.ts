// What an exhaustive search is asked, and what it answers.

import type { Property, Violation } from '../../checks/property.ts';
import type { Act } from '../../cluster/step.ts';
import type { ReplaySetup } from '../shorten.ts';

/** How far a search goes. It neither visits nor judges a state beyond a bound. */
export interface SearchBounds {
  /** The highest currentTerm of any node. */
  readonly terms: number;
  /** The most entries in the log of any node, including those that a leader adds by itself. */
  readonly log: number;
  /**
   * How many requests clients make: `x=1`, `x=2`, and so on. If infinite, every request is `x=1`, which is a much
   * smaller search.
   */
  readonly requests: number;
  /** How often a node crashes, in a step or between two steps, and restarts. */
  readonly restarts: number;
  /** How often an administrator asks a node for other voters or another leader; 0 if not given. */
  readonly changes?: number;
  /** The most steps from the start. */
  readonly depth: number;
}

/**
 * Which messages a search forgets, to visit fewer states. To forget a message is to lose it, so every violation that is
 * found is real.
 *
 * - `none`: it forgets nothing.
 * - `dead`: it forgets a reply that its receiver can never act on. Afterwards it checks that this was so.
 * - `stale`: it forgets each reply that would change nothing now, and each request of an older term. It can miss a run
 *   in which such a message matters later.
 */
export type MessageFilterMode = 'none' | 'dead' | 'stale';

export interface SearchProblem extends ReplaySetup {
  readonly properties: readonly Property[];
  readonly bounds: SearchBounds;
  /** `none` if not given. */
  readonly filter?: MessageFilterMode;
  /** Whether to visit only one of the states that differ only in the names of nodes; true if not given. */
  readonly symmetry?: boolean;
  /** The search stops when it has found this many states. */
  readonly limit?: number;
}

/** How far a search has come. */
export interface ExhaustiveProgress {
  /** How many different states it has found. */
  readonly states: number;
  /** How many steps the states that it is expanding are from the start. */
  readonly depth: number;
}

/** A run that violates a property. */
export interface SearchCounterexample {
  readonly violation: Violation;
  readonly acts: readonly Act[];
  /** The number of steps from the start of the search. A crash with its restart is one; a duplication is none. */
  readonly depth: number;
}

export interface SearchResult extends ExhaustiveProgress {
  /** `exhausted` if it has visited every state within the bounds. */
  readonly outcome: 'violation' | 'exhausted' | 'stopped';
  readonly counterexample?: SearchCounterexample;
  readonly bounds: SearchBounds;
  readonly filter: MessageFilterMode;
  /**
   * True if the result is as good as one without a filter: no run within the bounds violates a property, or none
   * violates one in fewer steps.
   */
  readonly isProof: boolean;
  /** False if it was not asked to use symmetry, or could not. */
  readonly symmetry: boolean;
}
