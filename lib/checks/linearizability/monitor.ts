// Checks a run for linearizability as it goes, and finds the first answer that violates it. A
// history of client operations is linearizable if every operation appears to take effect
// atomically, at some instant between its request and its answer (Herlihy and Wing 1990).

import type { NodeStep } from '../property.ts';
import type { NodeState, Snapshot } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { KeyHistory } from './history.ts';
import type { Operation } from '../operation.ts';
import { historyKeyOf, operationIdOf, clientRequestIn } from '../operation.ts';
import type { MinimalCounterexample } from './counterexample.ts';
import { findCounterexample } from './counterexample.ts';

/** If the node crashed during the step, the event that it was handling is in `interrupted`. */
type ClientStep = Pick<NodeStep, 'step' | 'event' | 'interrupted' | 'effects'>;

/**
 * Each key is checked separately, because linearizability is local: a history is linearizable if
 * and only if the history of each key is.
 */
export class LinearizabilityMonitor {
  private readonly historyByKey = new Map<string, KeyHistory>();
  private readonly historyByOperationId = new Map<string, KeyHistory>();
  /** Numbers the requests that have no sequence number. */
  private anonymousCount = 0;
  private highestLastApplied = 0;

  /** Accounts for a node's initial state, which comes from operations before the run. */
  start(state: NodeState): void {
    // The node that has applied the most has the newest values.
    const { lastApplied = 0 } = state;
    if (lastApplied > this.highestLastApplied) {
      this.highestLastApplied = lastApplied;
      this.adoptAppliedState(state);
    }

    // An entry that is not applied yet may still take effect, so it is a pending operation.
    for (const entry of logOf(state).entriesFrom(lastApplied + 1)) {
      const { client, sequence, command } = entry;
      if (client === undefined || sequence === undefined) continue;
      this.invokeUnlessKnown({ client, sequence, command, invoked: 0 });
    }
  }

  /** Records a step's requests and answers. Returns a counterexample if they break the history. */
  see({ step, event, interrupted, effects = [] }: ClientStep): MinimalCounterexample | undefined {
    const request = clientRequestIn(event ?? interrupted);
    if (request) {
      // A command without a client ID is an operation of its own, and is never answered.
      if (request.sequence === undefined) this.anonymousCount += 1;
      const { command, client = 'somebody', sequence = this.anonymousCount } = request;
      this.invokeUnlessKnown({ client, sequence, command, invoked: step });
    }

    for (const effect of effects) {
      // An answer that is not `applied` only turns the client away, so its operation stays pending.
      if (effect.type !== 'answer' || !effect.applied || effect.result === undefined) continue;
      const history = this.historyByOperationId.get(operationIdOf(effect));
      const operation = history?.operations.get(operationIdOf(effect));
      if (!history || !operation) continue;

      // Only the first answer counts.
      if (operation.answered !== undefined) continue;

      const isLinearizable = history.answer({
        ...operation,
        answered: step,
        result: effect.result,
      });
      if (!isLinearizable) {
        return findCounterexample([...history.operations.values()]);
      }
    }
    return undefined;
  }

  /** Treats each value in the state machine as a write that was answered before the run. */
  private adoptAppliedState({ machine = {}, sessions = {} }: Partial<Snapshot>): void {
    for (const [key, value] of Object.entries(machine)) {
      const command = `${key}=${value}`;
      const initialWrite = { client: 'before', sequence: 1, command, invoked: 0, answered: 0 };
      this.historyByKey.set(key, new KeyHistory({ ...initialWrite, result: value }));
    }

    // A retry of a command from before the run is not a new operation. So its ID is filed under a
    // placeholder history, but the operation is not added there. `invokeUnlessKnown` then skips the
    // retry as known, and `see` ignores the answer, because it finds no such operation.
    for (const [client, { sequence }] of Object.entries(sessions)) {
      const id = operationIdOf({ client, sequence });
      this.historyByOperationId.set(id, this.getOrCreateHistory(''));
    }
  }

  private getOrCreateHistory(key: string): KeyHistory {
    const history = this.historyByKey.get(key) ?? new KeyHistory();
    this.historyByKey.set(key, history);
    return history;
  }

  private invokeUnlessKnown(operation: Operation): void {
    const id = operationIdOf(operation);
    if (this.historyByOperationId.has(id)) return;

    const history = this.getOrCreateHistory(historyKeyOf(operation.command));
    this.historyByOperationId.set(id, history);
    history.invoke(operation);
  }
}
