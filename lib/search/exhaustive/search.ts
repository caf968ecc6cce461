// Searches every state within the bounds, breadth first, so that the first violation it finds takes the fewest steps. The
// same search finds the same run on every machine.

import { runSearchToEnd } from '../run-to-end.ts';
import { replaySearchSteps, reconstructSearchSteps } from './counterexample.ts';
import type {
  SearchCounterexample,
  SearchProblem,
  ExhaustiveProgress,
  SearchResult,
} from './problem.ts';
import type { StateSpaceVisitor } from './state-space.ts';
import { StateSpace } from './state-space.ts';
import { AsymmetryError } from './symmetry.ts';
import { Ints, TupleTable } from './tables.ts';

/** How many states are expanded between two reports. */
const stride = 4096;

/** Yields its progress now and then. Answer with true to stop the search. */
export function* searchExhaustively(
  problem: SearchProblem,
): Generator<ExhaustiveProgress, SearchResult, boolean | void> {
  if (problem.symmetry === false) return yield* new Search(problem, false).run();
  try {
    return yield* new Search(problem, true).run();
  } catch (error) {
    if (!(error instanceof AsymmetryError)) throw error;
    return yield* new Search(problem, false).run();
  }
}

/** Searches to the end. */
export const runExhaustiveSearch = (problem: SearchProblem): SearchResult =>
  runSearchToEnd(searchExhaustively(problem));

class Search implements StateSpaceVisitor {
  private readonly problem: SearchProblem;
  private readonly symmetry: boolean;
  private readonly space: StateSpace;
  private readonly states: TupleTable;
  /** The state from which each state was first reached. */
  private readonly parents = new Ints();
  /** The state that is being expanded, and its number. */
  private readonly state: Int32Array;
  private cursor = 0;
  private depth = 0;
  /** The number of the first state that is one step further away. */
  private nextLevel = 1;
  private counterexample: SearchCounterexample | undefined;

  constructor(problem: SearchProblem, symmetry: boolean) {
    this.problem = problem;
    this.symmetry = symmetry;
    this.space = new StateSpace(problem, symmetry);
    this.states = new TupleTable(problem.nodes.length + 1);
    this.state = Int32Array.from(this.space.start);
    this.space.canonicalize(this.state);
    this.states.intern(this.state);
    this.parents.push(-1);
  }

  *run(): Generator<ExhaustiveProgress, SearchResult, boolean | void> {
    const { limit = Infinity, bounds } = this.problem;
    const { states, state } = this;
    while (this.cursor < states.count && !this.counterexample) {
      if (this.cursor === this.nextLevel) {
        this.depth += 1;
        this.nextLevel = states.count;
      }
      if (this.depth === bounds.depth) break;
      if (states.count >= limit) return this.result('stopped');
      states.read(this.cursor, state);
      this.space.expand(state, this);
      this.cursor += 1;
      if (this.cursor % stride === 0 && (yield this.progress())) return this.result('stopped');
    }
    return this.result(this.counterexample ? 'violation' : 'exhausted');
  }

  reach(): void {
    const { count } = this.states;
    if (this.states.intern(this.space.next) === count) this.parents.push(this.cursor);
  }

  violate(place: number, event: number, property: string): void {
    if (this.counterexample) return;
    const states: Int32Array[] = [];
    for (let id = this.cursor; id > 0; id = this.parents.get(id)) {
      const state = new Int32Array(this.state.length);
      this.states.read(id, state);
      states.unshift(state);
    }
    const { problem, space } = this;
    const steps = reconstructSearchSteps(space, problem.nodes, states, property);
    const { acts, violation } = replaySearchSteps(problem, steps);
    if (!violation) throw new Error(`the search violates ${property}, but the run does not`);
    this.counterexample = { violation, acts, depth: steps.length };
  }

  private progress(): ExhaustiveProgress {
    return {
      states: this.states.count,
      depth: this.depth,
    };
  }

  private result(outcome: SearchResult['outcome']): SearchResult {
    const { bounds, filter = 'none' } = this.problem;
    const { counterexample, symmetry } = this;
    return {
      ...this.progress(),
      outcome,
      ...(counterexample && { counterexample }),
      bounds,
      filter,
      isProof:
        filter === 'none' ||
        (filter === 'dead' && outcome !== 'stopped' && this.space.filterHolds()),
      symmetry,
    };
  }
}
