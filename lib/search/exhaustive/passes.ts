// Runs the exhaustive search several times. Each such search is a "pass", and has a filter that
// says which sent messages it forgets, in order to visit fewer states:
// - `none` forgets nothing, so it finds a shortest counterexample.
// - `dead` forgets replies that should never matter again. If a check afterward confirms that, its
//   result is as good as with `none` (`isProof`).
// - `stale` forgets more, and so reaches deeper, but it can miss a violation.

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
  // states. For a bound of 3, they use 1, 2, and 3. For a bound of 0, a single pass uses 0.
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

    // A `dead` pass that visited every state, and still is no proof, has forgotten a reply that may
    // matter. So the next pass repeats it without a filter, and without `maxStrictStates`.
    if (outcome === 'exhausted' && filter === 'dead') {
      passes.unshift({ ...pass, filter: 'none', limit: problem.limit ?? Infinity });
    }
  }
  return results;
}
