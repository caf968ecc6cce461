// The two histories in chapter 9's figure of linearizability, and what follows from the instants that a reader chooses.

import type { Operation } from '../../../../lib/checks/operation.ts';
import type { KeyValues } from '../../../../lib/node/key-value.ts';
import { execute, isRead } from '../../../../lib/node/key-value.ts';

/** An operation with an instant at which it takes effect. Times are percentages of the figure's width. */
export type PlacedOperation = Required<Omit<Operation, 'sequence'>> & { readonly instant: number };

export interface ExampleHistory {
  readonly title: string;
  /** Placed as well as they can be. The still picture shows them like this. */
  readonly operations: readonly PlacedOperation[];
  readonly conclusion: string;
}

/** An instant moves this far at a time. Each request has its own remainder by it, so no two instants can tie. */
export const instantStride = 4;

const setByAnn = { client: 'Ann', command: 'x=1', result: '1', invoked: 0, answered: 20 };
const setByBen = { client: 'Ben', command: 'x=2', result: '2', invoked: 25 };
const readByAnn = { client: 'Ann', command: 'x?', result: '1' };

export const exampleHistories: readonly ExampleHistory[] = [
  {
    title: 'Two reads overlap a write',
    operations: [
      { ...setByAnn, instant: 8 },
      { ...setByBen, answered: 89, instant: 57 },
      { client: 'Cleo', command: 'x?', result: '2', invoked: 30, answered: 74, instant: 70 },
      { ...readByAnn, invoked: 43, answered: 99, instant: 47 },
    ],
    conclusion:
      'This history is linearizable. Ann asked after Cleo did, but their bars overlap, so Ann’s read can take effect first, with Ben’s write in between.',
  },
  {
    title: 'The stale read',
    operations: [
      { ...setByAnn, instant: 8 },
      { ...setByBen, answered: 57, instant: 57 },
      { ...readByAnn, invoked: 66, answered: 98, instant: 66 },
    ],
    conclusion:
      'No placement works. Ben got his answer before Ann asked, so even his latest instant comes before her earliest. This history is not linearizable.',
  },
];

/** Executes the operations in the order of their instants, as a single server would. `x` is the value after each. */
export function executeInInstantOrder(operations: readonly PlacedOperation[]) {
  let store: KeyValues = {};
  return operations
    .map((operation, row) => ({ ...operation, row }))
    .sort((one, other) => one.instant - other.instant)
    .map((operation) => {
      const executed = execute(store, operation.command);
      store = executed.store;
      return { ...operation, x: store.x, isExplained: executed.result === operation.result };
    });
}

export const explainsAllResults = (operations: readonly PlacedOperation[]): boolean =>
  executeInInstantOrder(operations).every(({ isExplained }) => isExplained);

export const describePlacedOperation = ({ client, command, result }: PlacedOperation): string =>
  isRead(command) ? `${client} reads ${result}` : `${client} sets x to ${result}`;

export const describeInstantOrder = (operations: readonly PlacedOperation[]): string =>
  `The order: ${executeInInstantOrder(operations).map(describePlacedOperation).join(', then ')}.`;

export function describePlacementVerdict(operations: readonly PlacedOperation[]): string {
  const wrong = executeInInstantOrder(operations)
    .filter(({ isExplained }) => !isExplained)
    .map((read) => `${describePlacedOperation(read)}, but x is ${read.x} at that instant.`);
  return wrong.join(' ') || 'This order explains every answer.';
}
