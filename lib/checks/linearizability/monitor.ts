// Checks a run for linearizability as it goes, and finds the first answer that violates it. A history is linearizable if every
// operation appears to take effect atomically, at some instant between its request and its answer (Herlihy and Wing 1990).

import type { NodeStep } from '../property.ts';
import type { NodeState, Snapshot } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { KeyHistory } from './history.ts';
import type { Operation } from '../operation.ts';
import { historyKeyOf, operationIdOf, clientRequestIn } from '../operation.ts';
import type { MinimalCounterexample } from './counterexample.ts';
import { findCounterexample } from './counterexample.ts';

/** Each key is checked separately, because linearizability is local: a history is linearizable if and only if that of each key is. */
export class LinearizabilityMonitor {
  private readonly keys = new Map<string, KeyHistory>();
  /** The history that each operation belongs to, by operation ID. */
  private readonly histories = new Map<string, KeyHistory>();
  private anonymousCount = 0;
  private highestLastApplied = 0;

  /** Accounts for a node's initial state, which comes from operations before the run. */
  start(state: NodeState): void {
    const { lastApplied = 0 } = state;
    if (lastApplied > this.highestLastApplied) {
      this.highestLastApplied = lastApplied;
      const { machine = {}, sessions = {} }: Partial<Snapshot> = state;
      for (const [key, value] of Object.entries(machine)) {
        const command = `${key}=${value}`;
        const initialWrite = { client: 'before', sequence: 1, command, invoked: 0, answered: 0 };
        this.keys.set(key, new KeyHistory({ ...initialWrite, result: value }));
      }
      // A retry of a command from before the run is no new operation.
      for (const [client, { sequence }] of Object.entries(sessions)) {
        this.histories.set(operationIdOf({ client, sequence }), this.historyOf(''));
      }
    }
    for (const entry of logOf(state).entriesFrom(lastApplied + 1)) {
      const { client, sequence, command } = entry;
      if (
        client === undefined ||
        sequence === undefined ||
        this.histories.has(operationIdOf(entry))
      ) {
        continue;
      }
      this.invoke({ client, sequence, command, invoked: 0 });
    }
  }

  /** Records the requests and answers of a step. Returns a counterexample if the history is no longer linearizable. */
  see({
    step,
    event,
    interrupted,
    effects = [],
  }: Pick<NodeStep, 'step' | 'event' | 'interrupted' | 'effects'>):
    | MinimalCounterexample
    | undefined {
    const request = clientRequestIn(event ?? interrupted);
    if (request) {
      // A command without a client ID is an operation of its own, and is never answered.
      const { command, client = 'somebody', sequence = ++this.anonymousCount } = request;
      const operation = { client, sequence, command, invoked: step };
      if (!this.histories.has(operationIdOf(operation))) this.invoke(operation);
    }
    for (const effect of effects) {
      if (effect.type !== 'answer' || !effect.applied || effect.result === undefined) continue;
      const history = this.histories.get(operationIdOf(effect));
      const operation = history?.operations.get(operationIdOf(effect));
      // Only the first answer counts.
      if (!history || !operation || operation.answered !== undefined) continue;
      if (!history.answer({ ...operation, answered: step, result: effect.result })) {
        return findCounterexample([...history.operations.values()]);
      }
    }
    return undefined;
  }

  private historyOf(key: string): KeyHistory {
    const history = this.keys.get(key) ?? new KeyHistory();
    this.keys.set(key, history);
    return history;
  }

  private invoke(operation: Operation): void {
    const history = this.historyOf(historyKeyOf(operation.command));
    this.histories.set(operationIdOf(operation), history);
    history.invoke(operation);
  }
}
