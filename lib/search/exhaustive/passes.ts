// Searches in passes. The first ones keep every message that matters, so what they find is a shortest run. The last ones
// forget more, and go further.

import type {
  SearchBounds,
  MessageFilterMode,
  SearchProblem,
  ExhaustiveProgress,
  SearchResult,
} from './problem.ts';
import { searchExhaustively } from './search.ts';

/** What a pass changes in the problem. */
type Pass = Required<Pick<SearchProblem, 'filter' | 'bounds' | 'limit'>>;

export interface PassProgress extends ExhaustiveProgress {
  /** The results of the passes before this one. */
  readonly earlier: readonly SearchResult[];
  readonly filter: MessageFilterMode;
  readonly bounds: SearchBounds;
}

/** The most states of a pass that keeps every message that matters. */
const strictLimit = 1_000_000;

function passesFor({ bounds, limit = Infinity }: SearchProblem): Pass[] {
  const strict = { bounds, limit: Math.min(limit, strictLimit) };
  // Short logs come first, because their space is the smallest.
  const shortest = Math.min(1, bounds.log);
  const logs = Array.from({ length: bounds.log - shortest + 1 }, (_, more) => shortest + more);
  return [
    { ...strict, filter: 'none' },
    { ...strict, filter: 'dead' },
    ...logs.map((log): Pass => ({ filter: 'stale', bounds: { ...bounds, log }, limit })),
  ];
}

/**
 * Searches until a pass finds a violation or proves that there is none. Yields its progress now and then; answer with true
 * to stop the search. Returns the results of all passes.
 */
export function* searchInPasses(
  problem: SearchProblem,
): Generator<PassProgress, readonly SearchResult[], boolean | void> {
  const results: SearchResult[] = [];
  const passes = passesFor(problem);
  let isStopped: boolean | void = false;
  for (let pass = passes.shift(); pass && !isStopped; pass = passes.shift()) {
    const running = searchExhaustively({ ...problem, ...pass });
    let step = running.next();
    while (!step.done) {
      const { filter, bounds } = pass;
      isStopped = yield { ...step.value, earlier: [...results], filter, bounds };
      step = running.next(isStopped);
    }
    const result = step.value;
    results.push(result);
    const { outcome, isProof, filter } = result;
    if (outcome === 'violation' || (outcome === 'exhausted' && isProof)) break;
    // The filter forgot a message that mattered, so this pass goes again without it.
    if (outcome === 'exhausted' && filter === 'dead') {
      passes.unshift({ ...pass, filter: 'none', limit: problem.limit ?? Infinity });
    }
  }
  return results;
}
