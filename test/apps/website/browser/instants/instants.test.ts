// The logic of chapter 9's figure of linearizability, compared with the checker and with the recorded run.

import { join } from 'node:path';
import test from 'tape';
import {
  explainsAllResults,
  exampleHistories,
  executeInInstantOrder,
  instantStride,
} from '../../../../../apps/website/browser/instants/histories.ts';
import { findClientContradiction } from '../../../../../apps/website/markdown/contradiction.ts';
import { precedes } from '../../../../../lib/checks/operation.ts';
import { findLinearization } from '../../../../../lib/checks/linearizability/search.ts';
import { packageRoot } from '../../../../../lib/root.ts';
import { readTrace } from '../../../../../lib/trace/files.ts';
import { longTest } from '../../../../tiers.ts';

/** Every way in which a reader can place the instants. */
function placementsOf([first, ...rest]) {
  if (!first) return [[]];
  const others = placementsOf(rest);
  const placements = [];
  for (let instant = first.invoked; instant <= first.answered; instant += instantStride)
    placements.push(...others.map((other) => [{ ...first, instant }, ...other]));
  return placements;
}

/** One placement for each order that a reader can reach. */
function ordersOf(operations) {
  const orderOf = (placed) => placed.flatMap((a) => placed.map((b) => +(a.instant < b.instant)));
  return [
    ...new Map(placementsOf(operations).map((each) => [orderOf(each).join(''), each])).values(),
  ];
}

const isLinearizable = (operations) => findLinearization(operations) !== undefined;

longTest('the figure and the checker agree about every order, and about each history', (t) => {
  const found = exampleHistories.map(({ operations }) => {
    const orders = ordersOf(operations);
    for (const placed of orders) {
      // Bars without length leave the checker only this order.
      const points = placed.map((op) => ({ ...op, invoked: op.instant, answered: op.instant }));
      const name = executeInInstantOrder(placed).map(({ row }) => row);
      t.equal(explainsAllResults(placed), isLinearizable(points), name.join());
    }
    t.equal(
      explainsAllResults(operations),
      isLinearizable(operations),
      'the still picture is the best',
    );
    return `${orders.filter(explainsAllResults).length} of ${orders.length}`;
  });
  t.deepEqual(found, ['1 of 6', '0 of 1']);
  t.end();
});

test('an instant can reach both ends of its bar, and never ties with another', (t) => {
  for (const { operations } of exampleHistories) {
    t.equal(
      new Set(operations.map(({ invoked }) => invoked % instantStride)).size,
      operations.length,
    );
    for (const { invoked, instant, answered } of operations) {
      t.equal((answered - invoked) % instantStride, 0);
      t.ok(invoked <= instant && instant <= answered);
    }
  }
  t.end();
});

test('the stale read has the operations of the recorded run, in the same real-time order', (t) => {
  const trace = readTrace(join(packageRoot, 'traces/09-clients/stale-read.trace.jsonl'));
  const { part, context } = findClientContradiction(trace);
  const recorded = [...part, ...context].sort((one, other) => one.invoked - other.invoked);
  const shapeOf = (all) =>
    all.map((op) => [op.client, op.command, op.result, all.map((other) => precedes(op, other))]);
  t.deepEqual(shapeOf(exampleHistories[1].operations), shapeOf(recorded));
  t.end();
});
