// Searches for a linearization of the client operations on one key: a sequential order that
// respects real time and explains every answer (Wing and Gong 1993, with Lowe's memoization, 2017).
// The search is depth first, goes answer by answer, and places an operation only when an answer
// needs it. An operation is "answered" (it takes effect once, with its recorded result), "pending"
// (at most once), or "free" (any number of times while it is in progress, with any result).

import type { KeyValues } from '../../node/key-value.ts';
import { execute, expectedBy } from '../../node/key-value.ts';
import type { Operation } from '../operation.ts';

/**
 * A node of the search tree. It refers to operations by number: first come the answered ones, by
 * time of answer, then the pending ones, and then the free ones.
 */
interface PartialLinearization {
  /**
   * The operations with a lower number are all linearized, so this answer is the next to explain.
   */
  readonly explained: number;
  /** The state of the key at the end of this order, as numbered by `KeyStates`. */
  readonly state: number;
  /** The operations that are already linearized although their answers come later, sorted. */
  readonly early: readonly number[];
  /** The pending operations that are assumed to have taken effect, sorted. */
  readonly assumed: readonly number[];
  /** The latest invocation of a linearized, nonfree operation. The rest take effect no earlier. */
  readonly latestInvocation: number;
  /** The operation that was linearized last, or -1 at the root. */
  readonly lastOperation: number;
  /** How many of the candidates for the next operation the search has tried from here. */
  triedCount: number;
}

/** How many more steps the searches for one answer may take. They count it down. */
export interface LinearizationBudget {
  steps: number;
}

export const unlimitedBudget: LinearizationBudget = { steps: Infinity };

/** The search ran out of budget, so it is unknown whether the history is linearizable. */
export class LinearizabilityUndecided extends Error {}

/**
 * Returns a linearization of the operations on one key, or undefined if there is none. It throws
 * `LinearizabilityUndecided` if the budget runs out.
 */
export function findLinearization(
  operations: readonly Operation[],
  free: readonly Operation[] = [],
  budget = unlimitedBudget,
): readonly Operation[] | undefined {
  return new LinearizationSearch(operations, free, budget).run();
}

class LinearizationSearch {
  private readonly budget: LinearizationBudget;
  /** All operations, by number. */
  private readonly operations: readonly Operation[];
  private readonly answeredCount: number;
  private readonly firstFree: number;
  /** For each answer, the operations that may come next while it is the first unexplained one. */
  private readonly candidatesByAnswer: readonly (readonly number[])[];
  /** For each pending operation, the previous pending operation with the same command. */
  private readonly equivalents: readonly (number | undefined)[];
  private readonly states: KeyStates;
  /** For each situation that the search has reached, each `assumed` with which it got there. */
  private readonly visits = new Map<string, (readonly number[])[]>();

  constructor(
    operations: readonly Operation[],
    free: readonly Operation[],
    budget: LinearizationBudget,
  ) {
    const answered = operations.filter((operation) => operation.answered !== undefined);
    answered.sort((a, b) => (a.answered ?? 0) - (b.answered ?? 0));
    const pending = operations.filter((operation) => operation.answered === undefined);
    pending.sort((a, b) => a.invoked - b.invoked);

    this.budget = budget;
    this.operations = [...answered, ...pending, ...free];
    this.answeredCount = answered.length;
    this.firstFree = answered.length + pending.length;
    this.candidatesByAnswer = listCandidates(answered, pending, free);
    this.equivalents = findEquivalentPending(this.operations, answered.length, this.firstFree);
    this.states = new KeyStates(this.operations, answered.length);
  }

  run(): readonly Operation[] | undefined {
    const root: PartialLinearization = {
      explained: 0,
      state: 0,
      early: [],
      assumed: [],
      latestInvocation: -Infinity,
      lastOperation: -1,
      triedCount: 0,
    };
    const path = [root];

    for (let current = path.at(-1); current; current = path.at(-1)) {
      if (current.explained === this.answeredCount) {
        return path.slice(1).flatMap(({ lastOperation }) => this.operations[lastOperation] ?? []);
      }

      this.budget.steps -= 1;
      if (this.budget.steps < 0) throw new LinearizabilityUndecided();

      const child = this.findNextChild(current);
      if (!child) path.pop();
      else if (this.recordIfNew(child)) path.push(child);
    }
    return undefined;
  }

  /** Extends `parent` by its next untried candidate that can be linearized there. */
  private findNextChild(parent: PartialLinearization): PartialLinearization | undefined {
    const candidates = this.candidatesByAnswer[parent.explained] ?? [];
    for (;;) {
      const number = candidates[parent.triedCount];
      parent.triedCount += 1;
      const operation = number === undefined ? undefined : this.operations[number];
      if (number === undefined || !operation) return undefined;
      if (!this.isAvailable(parent, number, operation)) continue;

      const state = this.states.after(parent.state, number);
      if (state === undefined) continue;

      // An optional operation that changes nothing can't help to explain an answer.
      const isOptional = number >= this.answeredCount;
      if (isOptional && state === parent.state) continue;

      return this.extend(parent, number, operation, state);
    }
  }

  private isAvailable(parent: PartialLinearization, number: number, operation: Operation): boolean {
    if (parent.early.includes(number) || parent.assumed.includes(number)) return false;

    // Pending operations with the same command are used in order of invocation.
    const equivalent = this.equivalents[number];
    if (equivalent !== undefined && !parent.assumed.includes(equivalent)) return false;

    const isFree = number >= this.firstFree;
    if (!isFree) return true;

    // A free operation can't follow an operation that was invoked after it had ended.
    const hasEnded = (operation.answered ?? Infinity) < parent.latestInvocation;
    return !hasEnded;
  }

  private extend(
    parent: PartialLinearization,
    number: number,
    operation: Operation,
    state: number,
  ): PartialLinearization {
    let { explained, early, assumed, latestInvocation } = parent;
    const isFree = number >= this.firstFree;
    if (number < this.answeredCount) early = insertSorted(early, number);
    else if (!isFree) assumed = insertSorted(assumed, number);
    if (!isFree) latestInvocation = Math.max(latestInvocation, operation.invoked);

    // Advance over the answers that are explained. For example, `explained` 3 with `early`
    // [3, 4, 6] becomes 5 with [6].
    let newlyExplainedCount = 0;
    while (early[newlyExplainedCount] === explained) {
      newlyExplainedCount += 1;
      explained += 1;
    }
    if (newlyExplainedCount > 0) early = early.slice(newlyExplainedCount);

    return {
      explained,
      state,
      early,
      assumed,
      latestInvocation,
      lastOperation: number,
      triedCount: 0,
    };
  }

  /**
   * Memoizes a node of the search tree. Returns false if the search has already reached the same
   * answers and state with a subset of these assumptions, since that left it at least these
   * options.
   */
  private recordIfNew({ explained, early, state, assumed }: PartialLinearization): boolean {
    const situation = `${explained} ${state} ${early.join()}`;
    const visits = this.visits.get(situation);
    if (!visits) {
      this.visits.set(situation, [assumed]);
      return true;
    }

    this.budget.steps -= visits.length;
    if (visits.some((visit) => visit.every((number) => assumed.includes(number)))) return false;
    visits.push(assumed);
    return true;
  }
}

/**
 * For each answer, lists the operations that the search may linearize next while that answer is the
 * first unexplained one. An operation that was invoked after the answer is never among them.
 */
function listCandidates(
  answered: readonly Operation[],
  pending: readonly Operation[],
  free: readonly Operation[],
): readonly (readonly number[])[] {
  const byInvocation = [...answered, ...pending].map((operation, number) => ({
    operation,
    number,
  }));
  byInvocation.sort((a, b) => a.operation.invoked - b.operation.invoked);

  let invokedCount = 0;
  // The operations that were invoked by the current answer's time, and not answered before it.
  let open: readonly number[] = [];
  // The latest invocation of the operations with earlier answers, which are linearized by then.
  let latestInvocation = -Infinity;
  return answered.map(({ invoked, answered: answerTime = 0 }, answerNumber) => {
    const newlyInvoked: number[] = [];
    for (; invokedCount < byInvocation.length; invokedCount++) {
      const next = byInvocation[invokedCount];
      if (!next || next.operation.invoked > answerTime) break;
      newlyInvoked.push(next.number);
    }

    // Answered operations are numbered by time of answer, so a lower number was answered earlier.
    const stillOpen = open.filter((number) => number >= answerNumber);
    open = [...stillOpen, ...newlyInvoked].sort((a, b) => a - b);

    const freePositions = listInProgress(free, latestInvocation, answerTime);
    latestInvocation = Math.max(latestInvocation, invoked);
    const firstFree = byInvocation.length;
    return [...open, ...freePositions.map((position) => firstFree + position)];
  });
}

/**
 * For each pending operation, finds the previous pending operation with the same command. The
 * search can assume that one instead, so it need not try both (symmetry reduction).
 */
function findEquivalentPending(
  numbered: readonly Operation[],
  firstPending: number,
  firstFree: number,
): readonly (number | undefined)[] {
  const last = new Map<string, number>();
  return numbered.map(({ command }, number) => {
    if (number < firstPending || number >= firstFree) return undefined;
    const equivalent = last.get(command);
    last.set(command, number);
    return equivalent;
  });
}

/**
 * Lists the positions in `free` of the operations that are in progress between two times. Of those
 * with the same command, it keeps only the operation that ends last.
 */
function listInProgress(free: readonly Operation[], from: number, to: number): readonly number[] {
  const lastToEnd = new Map<string, { readonly position: number; readonly end: number }>();
  for (const [position, { command, invoked, answered }] of free.entries()) {
    const end = answered ?? Infinity;
    if (invoked > to || end < from) continue;
    const latestEnd = lastToEnd.get(command)?.end ?? -Infinity;
    if (end > latestEnd) lastToEnd.set(command, { position, end });
  }
  return [...lastToEnd.values()].map(({ position }) => position);
}

const insertSorted = (numbers: readonly number[], number: number): readonly number[] =>
  [...numbers, number].sort((a, b) => a - b);

/**
 * The states of one key, numbered as they are reached; 0 is the initial state. States that the
 * operations can't tell apart share a number. That leaves finitely many, so a search terminates
 * even though a free operation can repeat.
 */
class KeyStates {
  private readonly operations: readonly Operation[];
  private readonly answeredCount: number;
  /** Every value that an answer returns, or that a compare-and-set expects. */
  private readonly values: readonly string[];
  private readonly states: KeyValues[] = [];
  /**
   * State numbers by the key's value: undefined for no value, and null for all unobserved values.
   */
  private readonly numbers = new Map<string | null | undefined, number>();
  /** Caches `after`, with one number for each pair of a state and an operation as the key. */
  private readonly successors = new Map<number, number | undefined>();

  /** Only the results of the first `answeredCount` operations must match their records. */
  constructor(operations: readonly Operation[], answeredCount: number) {
    this.operations = operations;
    this.answeredCount = answeredCount;
    const values = new Set<string>();
    for (const [index, { command, result }] of operations.entries()) {
      if (index < answeredCount && typeof result === 'string') values.add(result);
      const expected = expectedBy(command);
      if (expected !== undefined) values.add(expected);
    }
    this.values = [...values];
    this.numberOf({});
  }

  /** The state after an operation; undefined if its recorded result is impossible in this state. */
  after(state: number, operation: number): number | undefined {
    const key = state * this.operations.length + operation;
    // The cache also holds undefined, for an impossible result. Only then is `has` needed.
    const cached = this.successors.get(key);
    if (cached !== undefined || this.successors.has(key)) return cached;

    const { command = '', result: recordedResult } = this.operations[operation] ?? {};
    const { store, result } = execute(this.states[state] ?? {}, command);
    const isMismatch =
      operation < this.answeredCount && recordedResult !== undefined && recordedResult !== result;
    const next = isMismatch ? undefined : this.numberOf(store);
    this.successors.set(key, next);
    return next;
  }

  private numberOf(state: KeyValues): number {
    // The store has at most the one key that these operations use.
    const [value] = Object.values(state);
    const cached = this.numbers.get(value);
    if (cached !== undefined) return cached;

    // A value is "unobserved" if it is no prefix of any of `values`. No append can then make it
    // match an answer or a compare-and-set, so all unobserved values share one number.
    const isUnobserved = value !== undefined && !this.values.some((each) => each.startsWith(value));
    const representative = isUnobserved ? null : value;
    let number = this.numbers.get(representative);
    if (number === undefined) {
      number = this.states.length;
      this.states.push(state);
    }
    this.numbers.set(representative, number).set(value, number);
    return number;
  }
}
