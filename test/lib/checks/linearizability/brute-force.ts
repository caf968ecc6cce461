// A slow but plain test of linearizability, to compare the real checker with: it tries every order.
// A history is a list of clients' operations. One that was never answered may or may not have
// taken effect, so every subset of those is tried, too.

import type { Operation } from '../../../../lib/checks/operation.ts';
import { precedes } from '../../../../lib/checks/operation.ts';
import type { KeyValues } from '../../../../lib/node/key-value.ts';
import { execute } from '../../../../lib/node/key-value.ts';

/** Whether some order of all answered operations, and any unanswered ones, explains each answer. */
export function isLinearizable(history: readonly Operation[]): boolean {
  const answered = history.filter((operation) => operation.answered !== undefined);
  const unanswered = history.filter((operation) => operation.answered === undefined);
  return subsetsOf(unanswered).some((subset) => someOrderExplains([], [...answered, ...subset]));
}

function subsetsOf(operations: readonly Operation[]): readonly (readonly Operation[])[] {
  const [first, ...others] = operations;
  if (!first) return [[]];
  return subsetsOf(others).flatMap((subset) => [subset, [first, ...subset]]);
}

/** Whether some order that respects real time, with this beginning, explains every answer. */
function someOrderExplains(beginning: readonly Operation[], rest: readonly Operation[]): boolean {
  if (!explains(beginning)) return false;
  if (rest.length === 0) return true;

  return rest.some((next) => {
    const mayComeNext = !rest.some((other) => precedes(other, next));
    return mayComeNext && someOrderExplains([...beginning, next], without(rest, next));
  });
}

const without = (operations: readonly Operation[], one: Operation) =>
  operations.filter((operation) => operation !== one);

/** Whether executing the operations in this order gives the results that the clients were told. */
export function explains(order: readonly Operation[]): boolean {
  let store: KeyValues = {};
  for (const { command, answered, result: toldResult } of order) {
    const executed = execute(store, command);
    store = executed.store;

    const wasTold = answered !== undefined && toldResult !== undefined;
    if (wasTold && toldResult !== executed.result) return false;
  }
  return true;
}

/** Whether this is a possible order of the history's operations, whatever their results. */
export function isOrderOf(order: readonly Operation[], history: readonly Operation[]): boolean {
  const hasAllAnswered = history.every(
    (operation) => operation.answered === undefined || order.includes(operation),
  );
  const inventsNone = order.every((operation) => history.includes(operation));
  const repeatsNone = new Set(order).size === order.length;
  const respectsRealTime = order.every((operation, index) =>
    order.slice(index + 1).every((later) => !precedes(later, operation)),
  );
  return hasAllAnswered && inventsNone && repeatsNone && respectsRealTime;
}
