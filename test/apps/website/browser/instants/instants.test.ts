// The logic of chapter 9's figure of linearizability, which shows two histories. Each operation is
// a bar from the time `invoked` to the time `answered`. A reader moves its `instant`, at which it
// takes effect, along the bar in steps of `instantStride`. A "placement" gives each one an instant.

import { join } from 'node:path';
import test from 'tape';
import {
  explainsAllResults,
  exampleHistories,
  executeInInstantOrder,
  instantStride,
} from '../../../../../apps/website/browser/instants/histories.ts';
import { findClientContradiction } from '../../../../../apps/generate/walkthroughs/contradiction.ts';
import { precedes } from '../../../../../lib/checks/operation.ts';
import { findLinearization } from '../../../../../lib/checks/linearizability/search.ts';
import { packageRoot } from '../../../../../lib/files/root.ts';
import { readTrace } from '../../../../../lib/trace/files.ts';
import { longTest } from '../../../../tiers.ts';

/** Every way in which a reader can place the instants of these operations. */
function listPlacements([first, ...rest]) {
  if (!first) return [[]];

  const placementsOfRest = listPlacements(rest);
  const placements = [];
  for (let instant = first.invoked; instant <= first.answered; instant += instantStride) {
    placements.push(...placementsOfRest.map((others) => [{ ...first, instant }, ...others]));
  }
  return placements;
}

/** Keeps one placement for each order of the operations that a reader can reach. */
function listOnePlacementPerOrder(operations) {
  const placementsByOrder = new Map();
  for (const placement of listPlacements(operations)) {
    const comparisons = placement.flatMap((a) => placement.map((b) => a.instant < b.instant));
    placementsByOrder.set(comparisons.join(), placement);
  }
  return [...placementsByOrder.values()];
}

const isLinearizable = (operations) => findLinearization(operations) !== undefined;

longTest('the figure accepts an order exactly if the linearizability checker does', (t) => {
  const acceptedOrders = [];
  for (const { operations } of exampleHistories) {
    const placements = listOnePlacementPerOrder(operations);

    for (const placement of placements) {
      // Bars without length leave the checker only this order.
      const points = placement.map((op) => ({ ...op, invoked: op.instant, answered: op.instant }));
      const order = executeInInstantOrder(placement).map(({ row }) => row);
      t.equal(explainsAllResults(placement), isLinearizable(points), order.join());
    }
    t.equal(
      explainsAllResults(operations),
      isLinearizable(operations),
      "the history's own placement, which the still picture shows, works if any does",
    );
    acceptedOrders.push(`${placements.filter(explainsAllResults).length} of ${placements.length}`);
  }

  // In the first history, three bars overlap, which allows 3! orders. In the second, none do.
  t.deepEqual(acceptedOrders, ['1 of 6', '0 of 1']);
  t.end();
});

test('an instant can reach both ends of its bar, and never ties with another', (t) => {
  for (const { operations } of exampleHistories) {
    // An instant moves in whole strides, so it keeps the remainder of its bar's start.
    const remainders = new Set(operations.map(({ invoked }) => invoked % instantStride));
    t.equal(remainders.size, operations.length, 'no two instants can tie');

    for (const { invoked, instant, answered } of operations) {
      t.equal((answered - invoked) % instantStride, 0, 'a bar is a whole number of strides long');
      t.ok(invoked <= instant && instant <= answered, 'the instant is on its bar');
    }
  }
  t.end();
});

/** For each operation: its client, command, and result, and which others start after its end. */
const describeWithoutTimes = (operations) =>
  operations.map((op) => {
    const precedesEach = operations.map((other) => precedes(op, other));
    return [op.client, op.command, op.result, precedesEach];
  });

test('the second history has the operations of the run stale-read, in the same order', (t) => {
  const trace = readTrace(join(packageRoot, 'traces/09-clients/stale-read.trace.jsonl'));
  const { part, context } = findClientContradiction(trace);
  const recorded = [...part, ...context].sort((one, other) => one.invoked - other.invoked);
  const drawn = exampleHistories[1].operations;

  t.deepEqual(describeWithoutTimes(drawn), describeWithoutTimes(recorded));
  t.end();
});
