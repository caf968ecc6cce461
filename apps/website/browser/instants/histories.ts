// The two example histories in chapter 9's figure of linearizability. A history is linearizable if
// each operation can be given an instant between its request and its answer, such that executing
// the operations in that order yields the results that the clients saw. The reader chooses the
// instants, and the functions here judge and describe that choice.

import type { Operation } from '../../../../lib/checks/operation.ts';
import type { KeyValues } from '../../../../lib/node/key-value.ts';
import { execute, isRead } from '../../../../lib/node/key-value.ts';

/**
 * An operation with an instant at which it takes effect. Times are percentages of the figure's
 * width.
 */
export type PlacedOperation = Required<Omit<Operation, 'sequence'>> & { readonly instant: number };

export interface ExampleHistory {
  readonly title: string;
  /** The best possible placement, which the still picture shows. */
  readonly operations: readonly PlacedOperation[];
  readonly conclusion: string;
}

/**
 * A dot moves in steps of this size, starting at its operation's `invoked` time. No two dots of a
 * history can tie, because its `invoked` times leave different remainders when divided by 4: for
 * example, 0, 25, 30, and 43 leave 0, 1, 2, and 3.
 */
export const instantStride = 4;

// The command `x=1` writes, and `x?` reads. `invoked` is the time of the request.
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

/**
 * Executes the operations in the order of their instants, as a single server would. Each gains its
 * original position (`row`), the value of `x` after it, and whether this order yields the result
 * that its client saw (`isExplained`).
 */
export function executeInInstantOrder(operations: readonly PlacedOperation[]) {
  const inInstantOrder = operations
    .map((operation, row) => ({ ...operation, row }))
    .sort((one, other) => one.instant - other.instant);

  let store: KeyValues = {};
  const results = [];
  for (const operation of inInstantOrder) {
    const executed = execute(store, operation.command);
    store = executed.store;
    results.push({ ...operation, x: store.x, isExplained: executed.result === operation.result });
  }
  return results;
}

export const explainsAllResults = (operations: readonly PlacedOperation[]): boolean =>
  executeInInstantOrder(operations).every(({ isExplained }) => isExplained);

export const describePlacedOperation = ({ client, command, result }: PlacedOperation): string =>
  isRead(command) ? `${client} reads ${result}` : `${client} sets x to ${result}`;

export const describeInstantOrder = (operations: readonly PlacedOperation[]): string =>
  `The order: ${executeInInstantOrder(operations).map(describePlacedOperation).join(', then ')}.`;

export function describePlacementVerdict(operations: readonly PlacedOperation[]): string {
  const mismatches = executeInInstantOrder(operations)
    .filter(({ isExplained }) => !isExplained)
    .map((read) => `${describePlacedOperation(read)}, but x is ${read.x} at that instant.`);
  return mismatches.join(' ') || 'This order explains every answer.';
}
