// Runs the exhaustive search several times, with ever more aggressive message filters (see
// `MessageFilterMode`). Each such search is a "pass". The first passes keep every message that
// matters, so they find a shortest counterexample. The last ones forget more, and so reach deeper.

import type {
  SearchBounds,
  MessageFilterMode,
  SearchProblem,
  ExhaustiveProgress,
  SearchResult,
} from './problem.ts';
import { searchExhaustively } from './search.ts';

/** The settings that a pass overrides. */
type Pass = Required<Pick<SearchProblem, 'filter' | 'bounds' | 'limit'>>;

export interface PassProgress extends ExhaustiveProgress {
  /** The results of the passes before this one. */
  readonly earlier: readonly SearchResult[];
  readonly filter: MessageFilterMode;
  readonly bounds: SearchBounds;
}

/** The most states that the first two passes may each visit before the next pass takes over. */
const maxStrictStates = 1_000_000;

function planPasses({ bounds, limit = Infinity }: SearchProblem): Pass[] {
  const strict = { bounds, limit: Math.min(limit, maxStrictStates) };

  // The last passes raise the bound on the log one by one, because short logs have the fewest
  // states. For a bound of 3, they use 1, 2, and 3.
  const firstLogBound = Math.min(1, bounds.log);
  const passCount = bounds.log - firstLogBound + 1;
  const logBounds = Array.from({ length: passCount }, (_, offset) => firstLogBound + offset);

  return [
    { ...strict, filter: 'none' },
    { ...strict, filter: 'dead' },
    ...logBounds.map((log): Pass => ({ filter: 'stale', bounds: { ...bounds, log }, limit })),
  ];
}

/**
 * Searches until a pass finds a violation or proves that there is none, or until the passes run
 * out. It yields its progress now and then, and `next(true)` stops it. Returns the result of each
 * pass.
 */
export function* searchInPasses(
  problem: SearchProblem,
): Generator<PassProgress, readonly SearchResult[], boolean | void> {
  const results: SearchResult[] = [];
  const passes = planPasses(problem);
  let isStopped: boolean | void = false;

  for (let pass = passes.shift(); pass && !isStopped; pass = passes.shift()) {
    const search = searchExhaustively({ ...problem, ...pass });
    let step = search.next();
    while (!step.done) {
      const { filter, bounds } = pass;
      isStopped = yield { ...step.value, earlier: [...results], filter, bounds };
      step = search.next(isStopped);
    }

    const result = step.value;
    results.push(result);
    const { outcome, isProof, filter } = result;
    if (outcome === 'violation' || (outcome === 'exhausted' && isProof)) break;

    // This is no proof, so the filter may have forgotten a reply that matters. Retry without it.
    if (outcome === 'exhausted' && filter === 'dead') {
      passes.unshift({ ...pass, filter: 'none', limit: problem.limit ?? Infinity });
    }
  }
  return results;
}
