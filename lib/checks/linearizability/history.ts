// The history of operations on one key, with a linearization of it: a sequential order that explains every answer so far.

import type { KeyValues } from '../../node/key-value.ts';
import { execute } from '../../node/key-value.ts';
import type { Operation } from '../operation.ts';
import { operationIdOf } from '../operation.ts';
import type { LinearizationBudget } from './search.ts';
import { findLinearization, unlimitedBudget } from './search.ts';

/**
 * Most answers just extend the current linearization. Only one that doesn't starts a new search, which is slow if many operations
 * are pending: the problem is NP-complete (Gibbons and Korach 1997). So with a budget, a method may throw Undecided.
 */
export class KeyHistory {
  /** The operations by ID, such as `K2 #3`. */
  readonly operations = new Map<string, Operation>();
  /** The state at the end of the linearization. */
  private state: KeyValues = {};
  /** The results that the linearization assumes for the pending operations in it. */
  private assumed = new Map<string, string | null>();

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
    const assumedResult = this.assumed.get(id);
    if (assumedResult === operation.result) return true;
    if (assumedResult === undefined) {
      const { store, result } = execute(this.state, operation.command);
      if (result === operation.result) {
        this.state = store;
        return true;
      }
    }
    return this.search(budget);
  }

  /** Removes an operation that certainly never took effect. False if the history is not linearizable without it. */
  withdraw(operation: Operation, budget = unlimitedBudget): boolean {
    const id = operationIdOf(operation);
    this.operations.delete(id);
    return !this.assumed.has(id) || this.search(budget);
  }

  private search(budget: LinearizationBudget): boolean {
    const order = findLinearization([...this.operations.values()], [], budget);
    if (order) this.adopt(order);
    return order !== undefined;
  }

  private adopt(order: readonly Operation[]): void {
    this.assumed = new Map();
    this.state = {};
    for (const operation of order) {
      const { store, result } = execute(this.state, operation.command);
      this.state = store;
      if (operation.answered === undefined) this.assumed.set(operationIdOf(operation), result);
    }
  }
}
