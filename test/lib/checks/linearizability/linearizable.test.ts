// Tests the linearizability checker on handwritten histories of clients' operations, and against
// brute force on random ones.
// `K2 x? from 3 to 4 told 1` means that client K2 asks for x at time 3, and is told 1 at time 4.

import test from 'tape';
import { findLinearization } from '../../../../lib/checks/linearizability/search.ts';
import { randomFrom } from '../../../../lib/cluster/random.ts';
import { explains, isLinearizable, isOrderOf } from './brute-force.ts';
import { byKey, contradictionIn, historyOf } from './histories.ts';
import { randomHistory } from './random-history.ts';
import { longTest } from '../../../tiers.ts';

test('of contradictions on several keys, the earliest is reported', (t) => {
  const staleReadAt8 = ['K1 x=1 from 1 to 2', 'K2 x? from 7 to 8 told none'];
  const staleReadAt6 = ['K3 y=1 from 3 to 4', 'K4 y? from 5 to 6 told none'];

  const found = contradictionIn(historyOf(...staleReadAt8, ...staleReadAt6));

  t.equal(found?.key, 'y');
  t.end();
});

test('a read must see a finished write to its key, even while a write to another key is open', (t) => {
  const start = ['K1 x=1 from 1 to 9', 'K2 y=1 from 2 to 3', 'K2 x? from 4 to 5 told 1'];
  const withFreshRead = historyOf(...start, 'K3 y? from 7 to 8 told 1');
  const withStaleRead = historyOf(...start, 'K3 y? from 7 to 8 told none');

  t.notOk(contradictionIn(withFreshRead));
  t.ok(contradictionIn(withStaleRead));
  t.end();
});

/** A history that is short enough for brute force. */
function smallRandomHistory(seed: number) {
  const random = randomFrom(seed);
  return randomHistory(random, {
    clients: random.between(2, 3),
    keys: random.between(1, 2),
    operations: random.between(3, 8),
    values: 2,
    // The chances that an operation gets no answer, and that the store gets it wrong.
    unknown: 0.15,
    broken: random.pick([0, 0.6, 1]),
  });
}

longTest('the checker and brute force agree on random small histories', (t) => {
  const seedCount = 500;
  const counts = { linearizable: 0, contradicting: 0, withUnanswered: 0 };
  const seedsWithOtherVerdict: number[] = [];
  const seedsWithWrongOrder: number[] = [];

  for (let seed = 1; seed <= seedCount; seed++) {
    const history = smallRandomHistory(seed);

    // The checker looks for an order of each key's operations. Brute force takes the whole history.
    const results = byKey(history).map((operations) => ({
      operations,
      order: findLinearization(operations),
    }));
    const hasOrders = results.every(({ order }) => order !== undefined);
    const areOrdersValid = results.every(
      ({ operations, order }) => !order || (isOrderOf(order, operations) && explains(order)),
    );
    if (hasOrders !== isLinearizable(history)) seedsWithOtherVerdict.push(seed);
    if (!areOrdersValid) seedsWithWrongOrder.push(seed);

    counts[hasOrders ? 'linearizable' : 'contradicting'] += 1;
    if (history.some(({ answered }) => answered === undefined)) counts.withUnanswered += 1;
  }

  t.deepEqual(seedsWithOtherVerdict, [], 'no seed on which they disagree');
  t.deepEqual(seedsWithWrongOrder, [], 'every order that the checker gives explains its history');
  // The agreement means something only if each kind of history is common.
  for (const [kind, count] of Object.entries(counts)) {
    t.ok(count > seedCount / 5, `${count} of ${seedCount} histories: ${kind}`);
  }
  t.end();
});
