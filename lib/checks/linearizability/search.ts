// Searches for a linearization of the operations on one key (Wing and Gong 1993, with Lowe's memoization, 2017). The search is
// depth first and goes answer by answer; it linearizes an operation only when an answer needs it.

import type { KeyValues } from '../../node/key-value.ts';
import { execute, expectedBy } from '../../node/key-value.ts';
import type { Operation } from '../operation.ts';

/** A node of the search tree. Operations are numbered: first the answered ones, by time of answer, then the pending, then the free. */
interface PartialLinearization {
  /** How many answers it explains. */
  readonly explained: number;
  /** The state of the key at its end, as numbered by `States`. */
  readonly state: number;
  /** The operations that are already linearized although their answers come later. */
  readonly early: readonly number[];
  /** The pending operations that are assumed to have taken effect. */
  readonly assumed: readonly number[];
  /** The latest invocation among the linearized operations, except free ones. Nothing can take effect before it any more. */
  readonly moment: number;
  /** The operation that was linearized last. */
  readonly last: number;
  /** The next operation to try. */
  next: number;
}

/** How many more steps the searches for one answer may take. They count it down. */
export interface LinearizationBudget {
  steps: number;
}

export const unlimitedBudget: LinearizationBudget = { steps: Infinity };

/** The search ran out of budget, so it is unknown whether the history is linearizable. */
export class LinearizabilityUndecided extends Error {}

/**
 * A linearization of the operations on one key; undefined if there is none. A `free` operation may take effect any number of
 * times, or never, while it is in progress, and its result is ignored. Throws Undecided.
 */
export function findLinearization(
  operations: readonly Operation[],
  free: readonly Operation[] = [],
  budget = unlimitedBudget,
): readonly Operation[] | undefined {
  const answered = operations.filter((operation) => operation.answered !== undefined);
  answered.sort((a, b) => (a.answered ?? 0) - (b.answered ?? 0));
  const pending = operations.filter((operation) => operation.answered === undefined);
  pending.sort((a, b) => a.invoked - b.invoked);
  const numbered = [...answered, ...pending, ...free];
  const firstFree = answered.length + pending.length;
  const candidates = candidatesOf(answered, pending, free);
  const equivalents = findEquivalentPending(numbered, answered.length, firstFree);
  const states = new States(numbered, answered.length);
  const seen = new Map<string, (readonly number[])[]>();

  const start = { explained: 0, state: 0, early: [], assumed: [], moment: -Infinity };
  const path: PartialLinearization[] = [{ ...start, last: -1, next: 0 }];
  for (;;) {
    const here = path.at(-1);
    if (!here) return undefined;
    if (here.explained === answered.length) {
      return path.slice(1).flatMap(({ last }) => numbered[last] ?? []);
    }
    if (--budget.steps < 0) throw new LinearizabilityUndecided();
    const next = successor(here);
    if (!next) path.pop();
    else if (isNew(next)) path.push(next);
  }

  /** Extends `here` by the next operation that can be linearized there. */
  function successor(here: PartialLinearization): PartialLinearization | undefined {
    const open = candidates[here.explained] ?? [];
    for (;;) {
      const number = open[here.next++];
      const operation = number === undefined ? undefined : numbered[number];
      if (number === undefined || !operation) return undefined;
      if (here.early.includes(number) || here.assumed.includes(number)) continue;
      const equivalent = equivalents[number];
      if (equivalent !== undefined && !here.assumed.includes(equivalent)) continue;
      const isFree = number >= firstFree;
      if (isFree && (operation.answered ?? Infinity) < here.moment) continue;
      const state = states.after(here.state, number);
      if (state === undefined) continue;
      const isAnswered = number < answered.length;
      // Prune an optional operation that changes nothing.
      if (!isAnswered && state === here.state) continue;
      let { explained, early, assumed, moment } = here;
      if (isAnswered) early = inserted(early, number);
      else if (!isFree) assumed = inserted(assumed, number);
      if (!isFree) moment = Math.max(moment, operation.invoked);
      let newlyExplainedCount = 0;
      while (early[newlyExplainedCount] === explained) {
        newlyExplainedCount += 1;
        explained += 1;
      }
      if (newlyExplainedCount > 0) early = early.slice(newlyExplainedCount);
      return { explained, state, early, assumed, moment, last: number, next: 0 };
    }
  }

  /** Memoization. False if the search has already reached the same answers and state with a subset of these assumptions. */
  function isNew({ explained, early, state, assumed }: PartialLinearization): boolean {
    const key = `${explained} ${state} ${early.join()}`;
    const others = seen.get(key);
    budget.steps -= others?.length ?? 0;
    if (!others) seen.set(key, [assumed]);
    else if (others.some((other) => other.every((each) => assumed.includes(each)))) return false;
    else others.push(assumed);
    return true;
  }
}

/** For each answer, the operations that may be linearized right before it: none that was invoked after it. */
function candidatesOf(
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
  let open: readonly number[] = [];
  let moment = -Infinity;
  return answered.map(({ invoked, answered: answer = 0 }, answerIndex) => {
    const more: number[] = [];
    for (; invokedCount < byInvocation.length; invokedCount++) {
      const next = byInvocation[invokedCount];
      if (!next || next.operation.invoked > answer) break;
      more.push(next.number);
    }
    open = [...open.filter((number) => number >= answerIndex), ...more].sort((a, b) => a - b);
    const others = inProgress(free, moment, answer).map((number) => byInvocation.length + number);
    moment = Math.max(moment, invoked);
    return [...open, ...others];
  });
}

/** Symmetry reduction: for each pending operation, the previous one with the same command, which can be assumed instead. */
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

/** The free operations in progress between two positions. Of those with the same command, only the one that ends last. */
function inProgress(free: readonly Operation[], from: number, to: number): readonly number[] {
  const last = new Map<string, { readonly number: number; readonly end: number }>();
  for (const [number, { command, invoked, answered: end = Infinity }] of free.entries()) {
    if (invoked > to || end < from || end <= (last.get(command)?.end ?? -Infinity)) continue;
    last.set(command, { number, end });
  }
  return [...last.values()].map(({ number }) => number);
}

const inserted = (numbers: readonly number[], number: number): readonly number[] =>
  [...numbers, number].sort((a, b) => a - b);

/**
 * The states of one key, merged if the operations can't tell them apart, and numbered as they are reached; 0 is the initial
 * state. There are finitely many, so a search terminates even though a free operation can repeat.
 */
class States {
  private readonly operations: readonly Operation[];
  private readonly answeredCount: number;
  /** Every value that an answer returns, or that a compare-and-set expects. */
  private readonly values: readonly string[];
  private readonly states: KeyValues[] = [];
  /** By the value of the key; undefined if it has none, and null for every value that does not matter. */
  private readonly numbers = new Map<string | null | undefined, number>();
  private readonly successors = new Map<number, number | undefined>();

  /** Only the results of the first `answeredCount` operations must match; the others may have returned anything. */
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
    const [value] = Object.values(state);
    const cached = this.numbers.get(value);
    if (cached !== undefined) return cached;
    // Appending can't turn a value into a known one unless it is a prefix of one, so all other values are equivalent.
    const isUnobserved = value !== undefined && !this.values.some((each) => each.startsWith(value));
    const representative = isUnobserved ? null : value;
    const number = this.numbers.get(representative) ?? this.states.push(state) - 1;
    this.numbers.set(representative, number).set(value, number);
    return number;
  }
}
