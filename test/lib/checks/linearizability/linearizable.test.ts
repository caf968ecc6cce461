// The checker on histories whose verdict is known, and against brute force.

import test from 'tape';
import { findLinearization } from '../../../../lib/checks/linearizability/search.ts';
import { randomFrom } from '../../../../lib/cluster/random.ts';
import { explains, isLinearizable, isOrderOf } from './brute-force.ts';
import { byKey, contradictionIn, historyOf } from './histories.ts';
import { randomHistory } from './random-history.ts';
import { longTest } from '../../../tiers.ts';

/** How many random histories are checked. */
const seeds = 500;

test('of contradictions on several keys, the earliest is reported', (t) => {
  const late = ['K1 x=1 from 1 to 2', 'K2 x? from 7 to 8 told none'];
  const early = ['K3 y=1 from 3 to 4', 'K4 y? from 5 to 6 told none'];
  t.equal(contradictionIn(historyOf(...late, ...early))?.key, 'y');
  t.end();
});

test('keys are judged apart', (t) => {
  const history = ['K1 x=1 from 1 to 9', 'K2 y=1 from 2 to 3', 'K2 x? from 4 to 5 told 1'];
  t.notOk(contradictionIn(historyOf(...history, 'K3 y? from 7 to 8 told 1')));
  t.ok(contradictionIn(historyOf(...history, 'K3 y? from 7 to 8 told none')));
  t.end();
});

longTest('the checker and brute force agree on random small histories', (t) => {
  const counts = { linearizable: 0, contradicting: 0, unknown: 0 };
  const disagreed: number[] = [];
  const unexplained: number[] = [];
  for (let seed = 1; seed <= seeds; seed++) {
    const random = randomFrom(seed);
    const history = randomHistory(random, {
      clients: random.between(2, 3),
      keys: random.between(1, 2),
      operations: random.between(3, 8),
      values: 2,
      unknown: 0.15,
      broken: random.pick([0, 0.6, 1]),
    });
    const orders = byKey(history).map((operations) => findLinearization(operations));
    const hasOrder = orders.every((order) => order !== undefined);
    if (hasOrder !== isLinearizable(history)) disagreed.push(seed);
    if (history.some(({ answered }) => answered === undefined)) counts.unknown += 1;
    counts[hasOrder ? 'linearizable' : 'contradicting'] += 1;
    const isRight = byKey(history).every((operations, place) => {
      const order = orders[place];
      return !order || (isOrderOf(order, operations) && explains(order));
    });
    if (!isRight) unexplained.push(seed);
  }
  t.deepEqual(disagreed, [], 'no seed on which they disagree');
  t.deepEqual(unexplained, [], 'every order that the checker gives explains its history');
  for (const [kind, count] of Object.entries(counts)) {
    t.ok(count > seeds / 5, `${count} of ${seeds} histories: ${kind}`);
  }
  t.end();
});
