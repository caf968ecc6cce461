// The definition of linearizability taken at its word: every order of every choice of operations is tried.

import type { Operation } from '../../../../lib/checks/operation.ts';
import { precedes } from '../../../../lib/checks/operation.ts';
import type { KeyValues } from '../../../../lib/node/key-value.ts';
import { execute } from '../../../../lib/node/key-value.ts';

/** True when some order explains every answer: of all answered operations, and of any choice of the unknown ones. */
export function isLinearizable(history: readonly Operation[]): boolean {
  const answered = history.filter((operation) => operation.answered !== undefined);
  const unknown = history.filter((operation) => operation.answered === undefined);
  return choices(unknown).some((choice) => someOrderExplains([], [...answered, ...choice]));
}

function choices(operations: readonly Operation[]): readonly (readonly Operation[])[] {
  const [first, ...others] = operations;
  if (!first) return [[]];
  return choices(others).flatMap((choice) => [choice, [first, ...choice]]);
}

/** Whether some order that respects real time, with this beginning, explains every answer. */
const someOrderExplains = (beginning: readonly Operation[], rest: readonly Operation[]): boolean =>
  explains(beginning) &&
  (rest.length === 0 ||
    rest.some(
      (next) =>
        !rest.some((other) => precedes(other, next)) &&
        someOrderExplains([...beginning, next], without(rest, next)),
    ));

const without = (operations: readonly Operation[], one: Operation) =>
  operations.filter((operation) => operation !== one);

/** Whether one store that executes the operations in this order gives the answers that the clients were told. */
export function explains(order: readonly Operation[]): boolean {
  let store: KeyValues = {};
  return order.every(({ command, answered, result: told }) => {
    const done = execute(store, command);
    store = done.store;
    const { result } = done;
    return answered === undefined || told === undefined || told === result;
  });
}

/** Whether an order holds every answered operation once, no operation twice, and respects real time. */
export function isOrderOf(order: readonly Operation[], history: readonly Operation[]): boolean {
  const every = history.every(
    (operation) => operation.answered === undefined || order.includes(operation),
  );
  const known = order.every((operation) => history.includes(operation));
  const inTime = order.every((operation, at) =>
    order.slice(at + 1).every((later) => !precedes(later, operation)),
  );
  return every && known && inTime && new Set(order).size === order.length;
}
