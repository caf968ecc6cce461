// Visits every state of a small cluster within the given bounds, and looks for a violated property.
// The search is breadth first, so the first violation that it finds takes the fewest steps. It is
// deterministic, so it finds the same run on every machine. state-space.ts defines states and
// steps. With "symmetry", states that differ only in the names of the nodes count as one.

import { runSearchToEnd } from '../run-to-end.ts';
import { replaySearchSteps, reconstructSearchSteps } from './counterexample.ts';
import type {
  MessageFilterMode,
  SearchCounterexample,
  SearchProblem,
  ExhaustiveProgress,
  SearchResult,
} from './problem.ts';
import type { StateSpaceVisitor } from './state-space.ts';
import { StateSpace } from './state-space.ts';
import { AsymmetryError } from './symmetry.ts';
import { Ints, TupleTable } from './tables.ts';

/** With three nodes, which can be renamed in six ways, this is a report every 4,096 states. */
const renamingsPerReport = 6 * 4096;

/** Yields its progress now and then. Call `next(true)` to stop the search. */
export function* searchExhaustively(
  problem: SearchProblem,
): Generator<ExhaustiveProgress, SearchResult, boolean | void> {
  if (problem.symmetry === false) return yield* new Search(problem, false).run();

  try {
    return yield* new Search(problem, true).run();
  } catch (error) {
    if (!(error instanceof AsymmetryError)) throw error;
    // The node's behavior depends on names, so start again and tell all nodes apart.
    return yield* new Search(problem, false).run();
  }
}

export const runExhaustiveSearch = (problem: SearchProblem): SearchResult =>
  runSearchToEnd(searchExhaustively(problem));

class Search implements StateSpaceVisitor {
  private readonly problem: SearchProblem;
  private readonly symmetry: boolean;
  private readonly space: StateSpace;
  /** All states found so far. Their ids rise in order of discovery, so this is also the queue. */
  private readonly states: TupleTable;
  /** For each state, the id of the state from which it was first reached. */
  private readonly parentIds = new Ints();
  /** The state that is being expanded. Its id is `currentId`. */
  private readonly state: Int32Array;
  private currentId = 0;
  private depth = 0;
  /** The id of the first state that is more than `depth` steps from the start. */
  private nextLevelId = 1;
  private counterexample: SearchCounterexample | undefined;

  constructor(problem: SearchProblem, symmetry: boolean) {
    this.problem = problem;
    this.symmetry = symmetry;
    this.space = new StateSpace(problem, symmetry);
    this.states = new TupleTable(problem.nodes.length + 1);

    this.state = Int32Array.from(this.space.start);
    this.space.canonicalize(this.state);
    this.states.intern(this.state);
    this.parentIds.push(-1); // The start state has no parent.
  }

  *run(): Generator<ExhaustiveProgress, SearchResult, boolean | void> {
    const { limit = Infinity, bounds } = this.problem;
    const { states, state } = this;

    // A state is compared with each way to rename its nodes: 5,040 of them for seven nodes.
    const renamings = this.problem.nodes.reduce(
      (product, _, position) => product * (position + 1),
      1,
    );
    const statesPerReport = Math.ceil(renamingsPerReport / renamings);

    while (this.currentId < states.count && !this.counterexample) {
      if (this.currentId === this.nextLevelId) {
        this.depth += 1;
        this.nextLevelId = states.count;
      }
      if (this.depth === bounds.depth) break;
      if (states.count >= limit) return this.result('stopped');

      states.read(this.currentId, state);
      this.space.expand(state, this);
      this.currentId += 1;

      if (this.currentId % statesPerReport === 0) {
        const shouldStop = yield this.progress();
        if (shouldStop) return this.result('stopped');
      }
    }
    return this.result(this.counterexample ? 'violation' : 'exhausted');
  }

  /** Called by `expand` for each successor of the current state, which it has put in `next`. */
  reach(): void {
    const nextFreeId = this.states.count;
    const isNew = this.states.intern(this.space.next) === nextFreeId;
    if (isNew) this.parentIds.push(this.currentId);
  }

  /** Called by `expand` for each step from the current state that violates a property. */
  violate(_position: number, _eventId: number, property: string): void {
    if (this.counterexample) return;

    // The path leads to the current state, and leaves out the start state, whose id is 0.
    const path: Int32Array[] = [];
    for (let id = this.currentId; id > 0; id = this.parentIds.get(id)) {
      const state = new Int32Array(this.state.length);
      this.states.read(id, state);
      path.unshift(state);
    }

    const { problem, space } = this;
    const steps = reconstructSearchSteps(space, problem.nodes, path, property);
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

  /** Whether the filter, which forgets messages to save states, can't have hidden a violation. */
  private hasMissedNothing(filter: MessageFilterMode, outcome: SearchResult['outcome']): boolean {
    if (filter === 'none') return true;
    // This filter forgets messages that may matter later.
    if (filter === 'stale') return false;
    // The `dead` filter guesses which replies will never matter. Its guesses can't be verified if
    // the search was cut short.
    return outcome !== 'stopped' && this.space.filterHolds();
  }

  private result(outcome: SearchResult['outcome']): SearchResult {
    const { bounds, filter = 'none' } = this.problem;
    const { counterexample, symmetry } = this;

    const isProof = this.hasMissedNothing(filter, outcome);
    return {
      ...this.progress(),
      outcome,
      ...(counterexample && { counterexample }),
      bounds,
      filter,
      isProof,
      symmetry,
    };
  }
}
