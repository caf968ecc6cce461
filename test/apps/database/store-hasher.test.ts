// A store's hash must depend only on its content, and not on the stores that were hashed before.

import test from 'tape';
import { StoreHasher } from '../../../apps/database/store-hasher.ts';
import { randomFrom } from '../../../lib/cluster/random.ts';
import { canonical } from '../../../lib/node/canonical.ts';
import { tableOf, withValue } from '../../../lib/node/table.ts';

test('stores get the same hash exactly if they are equal, in whatever order they come', (t) => {
  const random = randomFrom(1);
  const stores = [tableOf({}), {}, { x: '1' }, tableOf({ y: '' })];
  const hasher = new StoreHasher();
  const hashByText = new Map();
  const wrongTexts = [];

  for (let count = 0; count < 500; count++) {
    // A write mostly follows the previous one, but may also go back to any earlier store.
    const earlier = random.chance(0.7) ? stores.at(-1) : random.pick(stores);
    const key = random.pick(['x', 'y', '7', 'constructor', '__proto__']);
    const store = withValue(earlier, key, random.pick(['', '1', '"']));
    stores.push(store);

    const text = canonical(store);
    const { hash, length } = hasher.hash(store);
    if (length !== text.length || hash !== new StoreHasher().hash(store).hash)
      wrongTexts.push(text);
    hashByText.set(text, hash);
  }

  t.deepEqual(wrongTexts, []);
  t.equal(new Set(hashByText.values()).size, hashByText.size, 'different stores differ in hash');
  t.end();
});

test('anything but a record of strings gets no hash', (t) => {
  for (const value of [null, ['a'], { x: 1 }, { ann: { sequence: 1 } }]) {
    t.equal(new StoreHasher().hash(value), undefined, JSON.stringify(value));
  }
  t.end();
});
