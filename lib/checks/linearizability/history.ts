// Keeps the history of client operations on one key, together with a linearization of it: a
// sequential order that explains every answer so far. The linearization may include pending
// operations (those without an answer yet), if another answer shows that they have taken effect.

import type { KeyValues } from '../../node/key-value.ts';
import { execute } from '../../node/key-value.ts';
import type { Operation } from '../operation.ts';
import { operationIdOf } from '../operation.ts';
import type { LinearizationBudget } from './search.ts';
import { findLinearization, unlimitedBudget } from './search.ts';

/**
 * Most answers just extend the current linearization. Any other answer starts a new search, which
 * is slow if many operations are pending: the problem is NP-complete (Gibbons and Korach 1997). So
 * a method that is given a budget may throw `LinearizabilityUndecided`.
 */
export class KeyHistory {
  /** The operations by ID, such as `K2 #3`. */
  readonly operations = new Map<string, Operation>();
  /** The state at the end of the linearization. */
  private state: KeyValues = {};
  /** The results that the linearization assumes for the pending operations in it. */
  private assumedResults = new Map<string, string | null>();

  constructor(initialWrite?: Operation) {
    if (!initialWrite) return;
    this.invoke(initialWrite);
    this.adopt([initialWrite]);
  }

  invoke(operation: Operation): void {
    this.operations.set(operationIdOf(operation), operation);
  }

  /** Adds the latest answer. False if the history is no longer linearizable. */
  answer(operation: Required<Operation>, budget = unlimitedBudget): boolean {
    const id = operationIdOf(operation);
    this.operations.set(id, operation);

    // Nothing changes if the linearization already has the operation, with this very result.
    const assumedResult = this.assumedResults.get(id);
    if (assumedResult === operation.result) return true;

    // An operation that is not in the linearization yet may fit at its end.
    if (assumedResult === undefined) {
      const { store, result } = execute(this.state, operation.command);
      if (result === operation.result) {
        this.state = store;
        return true;
      }
    }
    return this.relinearize(budget);
  }

  /** Removes an operation that never took effect. False if the rest is not linearizable. */
  withdraw(operation: Operation, budget = unlimitedBudget): boolean {
    const id = operationIdOf(operation);
    this.operations.delete(id);
    const isInLinearization = this.assumedResults.has(id);
    return isInLinearization ? this.relinearize(budget) : true;
  }

  /** Searches for a new linearization of all operations, and adopts it. False if there is none. */
  private relinearize(budget: LinearizationBudget): boolean {
    const order = findLinearization([...this.operations.values()], [], budget);
    if (order) this.adopt(order);
    return order !== undefined;
  }

  /** Makes `order` the current linearization, by replaying it from an empty store. */
  private adopt(order: readonly Operation[]): void {
    this.assumedResults = new Map();
    this.state = {};
    for (const operation of order) {
      const { store, result } = execute(this.state, operation.command);
      this.state = store;
      if (operation.answered === undefined) {
        this.assumedResults.set(operationIdOf(operation), result);
      }
    }
  }
}
