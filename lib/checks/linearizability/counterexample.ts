// A history of client operations that is not linearizable may be far too long to check by eye. This
// file shrinks it to a few operations that contradict each other, the "part". The operations that
// are left out become "free": each may take effect any number of times, or never, while it is in
// progress. Dropping them would be wrong, because without a write, a read of its value looks bad.

import type { Operation } from '../operation.ts';
import { historyKeyOf, asPending } from '../operation.ts';
import type { OperationFact } from './reason.ts';
import { explainNonlinearizability, findUnexplainedOperation } from './reason.ts';
import type { LinearizationBudget } from './search.ts';
import { findLinearization, unlimitedBudget } from './search.ts';

export interface MinimalCounterexample {
  readonly key: string;
  /** The time of the first answer that makes the history nonlinearizable. */
  readonly at: number;
  /**
   * The operations that contradict each other, in order of invocation. An operation that is
   * answered after `at` is shown as pending.
   */
  readonly part: readonly Operation[];
  /**
   * Other operations that show where values came from. With them, `part` becomes linearizable if
   * any one of its operations is removed.
   */
  readonly context: readonly Operation[];
  /** The operation in `part` whose result the others rule out; the last, if several are needed. */
  readonly unexplained: Operation;
  /** Why the part is not linearizable, in a sentence that names its operations. */
  readonly reason: string;
}

/**
 * Finds a minimal counterexample in a nonlinearizable history of one key.
 *
 * It is a proof, because a linearization of the whole history would also be a linearization of any
 * part whose other operations are free. It is minimal, because keeping more operations only rules
 * out more orders: if no single operation can be removed, no subset is a counterexample.
 */
export function findCounterexample(
  operations: readonly Operation[],
  budget = unlimitedBudget,
): MinimalCounterexample {
  // No later event undoes a violation, so everything after it is dropped.
  const at = findFirstViolation(operations, budget);
  const prefix = historyUpTo(operations, at);
  const part = findContradictoryPart(prefix, budget);

  const others = without(prefix, part);
  const facts = findWeakestFacts(part, others, budget);
  const unexplained = findUnexplainedOperation(facts);
  return {
    key: historyKeyOf(unexplained.command),
    at,
    part,
    context: findContext(part, others, budget),
    unexplained,
    reason: explainNonlinearizability(facts, unexplained),
  };
}

function findContradictoryPart(
  history: readonly Operation[],
  budget: LinearizationBudget,
): readonly Operation[] {
  const contradicts = (kept: readonly Operation[]) =>
    isContradictory(kept, without(history, kept), budget);

  // Most contradictions are with what happened just before, so try the newest 1, 2, 4, … first.
  const newestFirst = [...history].sort((a, b) => latestTimeOf(b) - latestTimeOf(a));
  let recentCount = 1;
  while (recentCount < newestFirst.length && !contradicts(newestFirst.slice(0, recentCount))) {
    recentCount *= 2;
  }
  const recent = newestFirst.slice(0, recentCount);

  // The order of the candidates decides which minimal subset is found, so try both orders.
  const preferringNewest = findMinimalSubset(contradicts, recent, { isKeptTooFew: true });
  const preferringOldest = findMinimalSubset(contradicts, recent.toReversed(), {
    isKeptTooFew: true,
  });
  const smallest =
    preferringOldest.length < preferringNewest.length ? preferringOldest : preferringNewest;
  return history.filter((operation) => smallest.includes(operation));
}

/** Finds by binary search the time of the first answer that makes a history nonlinearizable. */
function findFirstViolation(operations: readonly Operation[], budget: LinearizationBudget): number {
  const answerTimes = operations
    .map(({ answered }) => answered)
    .filter((time) => time !== undefined)
    .sort((a, b) => a - b);
  let low = 0;
  let high = answerTimes.length - 1;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const prefix = historyUpTo(operations, answerTimes[middle] ?? 0);
    if (findLinearization(prefix, [], budget)) low = middle + 1;
    else high = middle;
  }
  return answerTimes[low] ?? 0;
}

/** A history as it was known at a time: an operation that is answered later is still pending. */
const historyUpTo = (operations: readonly Operation[], time: number): readonly Operation[] =>
  operations
    .filter(({ invoked }) => invoked <= time)
    .map((operation) => ((operation.answered ?? 0) <= time ? operation : asPending(operation)));

const latestTimeOf = ({ invoked, answered }: Operation) => answered ?? invoked;

const without = (operations: readonly Operation[], some: readonly Operation[]) =>
  operations.filter((operation) => !some.includes(operation));

/** True if these operations are not linearizable, even with the others free. */
export const isContradictory = (
  operations: readonly Operation[],
  others: readonly Operation[],
  budget = unlimitedBudget,
): boolean => !findLinearization(operations, others, budget);

interface SubsetOptions {
  /** The operations that count in addition to the subset. There are none by default. */
  readonly kept?: readonly Operation[];
  /** True if `kept` alone is known not to be enough, which saves a test. */
  readonly isKeptTooFew?: boolean;
}

/**
 * Finds a minimal subset of the candidates that is enough together with `kept` (QuickXplain, Junker
 * 2004). `isEnough` must be monotonic, and true for `kept` plus all candidates.
 */
function findMinimalSubset(
  isEnough: (operations: readonly Operation[]) => boolean,
  candidates: readonly Operation[],
  { kept = [], isKeptTooFew = false }: SubsetOptions = {},
): readonly Operation[] {
  if (!isKeptTooFew && isEnough(kept)) return [];
  if (candidates.length <= 1) return candidates;

  const half = Math.floor(candidates.length / 2);
  const first = candidates.slice(0, half);
  const second = candidates.slice(half);

  // Minimize the second half while keeping all of the first, and then minimize the first half.
  const fromSecond = findMinimalSubset(isEnough, second, { kept: [...kept, ...first] });
  const fromFirst = findMinimalSubset(isEnough, first, {
    kept: [...kept, ...fromSecond],
    // If nothing was added, this is the same `kept` that was not enough above.
    isKeptTooFew: fromSecond.length === 0,
  });
  return [...fromFirst, ...fromSecond];
}

/**
 * Finds a small set of other operations, such as the write of a value that was read, with which
 * `part` is linearizable once any one of its operations is free.
 */
function findContext(
  part: readonly Operation[],
  others: readonly Operation[],
  budget: LinearizationBudget,
): readonly Operation[] {
  const needed = part.flatMap((operation) => {
    const rest = part.filter((each) => each !== operation);
    const explains = (some: readonly Operation[]) =>
      !isContradictory(rest, [operation, ...some], budget);
    const order = findLinearization(rest, [operation, ...others], budget) ?? [];
    const used = others.filter((other) => order.includes(other));
    return findMinimalSubset(explains, used);
  });
  return others.filter((other) => needed.includes(other));
}

/**
 * For each operation of a part, finds the weakest fact about it that still gives the contradiction,
 * so that the explanation says no more than it must. `known` is one of four levels, each of which
 * adds to those before it:
 * - `once`: the operation took effect at most once.
 * - `invoked`: it took no effect before its invocation.
 * - `answered`: it took effect before its answer.
 * - `result`: it returned its recorded result. Every fact starts at this level.
 */
function findWeakestFacts(
  part: readonly Operation[],
  others: readonly Operation[],
  budget: LinearizationBudget,
): readonly OperationFact[] {
  const facts = part.map((operation): OperationFact => ({ operation, known: 'result' }));
  for (const [position, operation] of part.entries()) {
    for (const known of ['once', 'invoked', 'answered'] as const) {
      const weakened = facts.with(position, { operation, known });
      if (!isContradictory(weakened.map(reduceToFact), others, budget)) continue;
      facts[position] = { operation, known };
      break;
    }
  }
  return facts;
}

/** An operation, reduced to what the fact says about it. */
function reduceToFact({ operation, known }: OperationFact): Operation {
  const { answered } = operation;
  const pending = asPending(operation);
  switch (known) {
    case 'once':
      return { ...pending, invoked: -Infinity };
    case 'invoked':
      return pending;
    case 'answered':
      return answered === undefined ? pending : { ...pending, answered };
    case 'result':
      return answered === undefined ? pending : operation;
  }
}
