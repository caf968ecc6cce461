// Shrinks a history that is not linearizable to a minimal counterexample, which a person can check by eye.

import type { Operation } from '../operation.ts';
import { historyKeyOf, asPending } from '../operation.ts';
import type { OperationFact } from './reason.ts';
import { explainNonlinearizability, findUnexplainedOperation } from './reason.ts';
import type { LinearizationBudget } from './search.ts';
import { findLinearization, unlimitedBudget } from './search.ts';

export interface MinimalCounterexample {
  readonly key: string;
  /** The position of the first answer with which the history is no longer linearizable. */
  readonly at: number;
  /** The operations that contradict each other, in order of invocation. One that is answered after `at` is shown as pending. */
  readonly part: readonly Operation[];
  /**
   * Other operations that show where values came from. With them, `part` becomes linearizable if any one of its operations is
   * removed.
   */
  readonly context: readonly Operation[];
  /** The operation in `part` whose result the others rule out. If several results are needed for the contradiction, it is the last. */
  readonly unexplained: Operation;
  /** Why the part is not linearizable, in a sentence that names its operations. */
  readonly reason: string;
}

/**
 * A minimal counterexample in a nonlinearizable history of one key: without any one of its operations, it proves nothing.
 *
 * Everything after the first unexplained answer is dropped, since no later event undoes a violation. Earlier operations can't
 * just be dropped: without a write, a read of its value looks wrong. So those outside the part become free: each may take effect
 * any number of times, or never, while it is in progress. A linearization of the whole history is then one of every part, so a
 * part without one proves the violation. And keeping more only rules out more orders, so if no single operation can be removed,
 * no subset is a counterexample.
 */
export function findCounterexample(
  operations: readonly Operation[],
  budget = unlimitedBudget,
): MinimalCounterexample {
  const at = findFirstViolation(operations, budget);
  const prefix = historyUpTo(operations, at);
  const contradicts = (kept: readonly Operation[]) =>
    isContradictory(kept, without(prefix, kept), budget);
  // Most contradictions are with what happened just before.
  const newestFirst = [...prefix].sort((a, b) => lastPositionOf(b) - lastPositionOf(a));
  let recentCount = 1;
  while (recentCount < newestFirst.length && !contradicts(newestFirst.slice(0, recentCount))) {
    recentCount *= 2;
  }
  const recent = newestFirst.slice(0, recentCount);
  // The order of the candidates decides which minimal subset is found, so try both orders and keep the smaller result.
  const preferringNewest = findMinimalSubset(contradicts, [], false, recent);
  const preferringOldest = findMinimalSubset(contradicts, [], false, recent.reverse());
  const smallest =
    preferringOldest.length < preferringNewest.length ? preferringOldest : preferringNewest;
  const part = prefix.filter((operation) => smallest.includes(operation));
  const others = without(prefix, part);
  const facts = findWeakestFacts(part, others, budget);
  const unexplained = findUnexplainedOperation(facts);
  const key = historyKeyOf(unexplained.command);
  const context = contextOf(part, others, budget);
  return {
    key,
    at,
    part,
    context,
    unexplained,
    reason: explainNonlinearizability(facts, unexplained),
  };
}

/** Binary search for the first answer with which a history is no longer linearizable. */
function findFirstViolation(operations: readonly Operation[], budget: LinearizationBudget): number {
  const answers = operations.flatMap(({ answered }) => answered ?? []).sort((a, b) => a - b);
  let low = 0;
  let high = answers.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (findLinearization(historyUpTo(operations, answers[middle] ?? 0), [], budget)) {
      low = middle + 1;
    } else high = middle;
  }
  return answers[low] ?? 0;
}

/** A history as it was known at a position. */
const historyUpTo = (operations: readonly Operation[], position: number): readonly Operation[] =>
  operations
    .filter(({ invoked }) => invoked <= position)
    .map((operation) => ((operation.answered ?? 0) <= position ? operation : asPending(operation)));

const lastPositionOf = ({ invoked, answered = invoked }: Operation) => answered;

const without = (operations: readonly Operation[], some: readonly Operation[]) =>
  operations.filter((operation) => !some.includes(operation));

/** True if these operations are not linearizable, even with the others free. */
export const isContradictory = (
  operations: readonly Operation[],
  others: readonly Operation[],
  budget = unlimitedBudget,
): boolean => !findLinearization(operations, others, budget);

/** A minimal subset of the candidates that is enough together with `kept`. `isEnough` must be monotonic (QuickXplain, Junker 2004). */
function findMinimalSubset(
  isEnough: (kept: readonly Operation[]) => boolean,
  kept: readonly Operation[],
  hasKeptMore: boolean,
  candidates: readonly Operation[],
): readonly Operation[] {
  if (hasKeptMore && isEnough(kept)) return [];
  if (candidates.length <= 1) return candidates;
  const half = candidates.length >> 1;
  const first = candidates.slice(0, half);
  const second = candidates.slice(half);
  const needed = findMinimalSubset(isEnough, [...kept, ...first], true, second);
  return [
    ...findMinimalSubset(isEnough, [...kept, ...needed], needed.length > 0, first),
    ...needed,
  ];
}

/**
 * A small set of other operations, such as the write of a value that was read, with which `part` is linearizable once any one of
 * its operations is free.
 */
function contextOf(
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
    return findMinimalSubset(explains, [], true, used);
  });
  return others.filter((other) => needed.includes(other));
}

/** For each operation of a part, the weakest fact about it that still gives the contradiction. */
function findWeakestFacts(
  part: readonly Operation[],
  others: readonly Operation[],
  budget: LinearizationBudget,
): readonly OperationFact[] {
  const facts = part.map((operation): OperationFact => ({ operation, known: 'result' }));
  for (const [index, { operation }] of facts.entries()) {
    for (const known of ['once', 'invoked', 'answered'] as const) {
      const weaker = facts.map((fact, otherIndex) =>
        otherIndex === index ? { operation, known } : fact,
      );
      if (!isContradictory(weaker.map(reduceToFact), others, budget)) continue;
      facts[index] = { operation, known };
      break;
    }
  }
  return facts;
}

/** An operation, reduced to what the fact says about it. */
function reduceToFact({ operation, known }: OperationFact): Operation {
  const { answered } = operation;
  const pending = asPending(operation);
  if (known === 'once') return { ...pending, invoked: -Infinity };
  if (known === 'invoked' || answered === undefined) return pending;
  return known === 'answered' ? { ...pending, answered } : operation;
}
