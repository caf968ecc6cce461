// A table is an immutable key-value store that is cheap to update, because it shares most of its
// data with the table that it came from. It must read like a plain record, and a write must leave
// every earlier table as it was.

import test from 'tape';
import { randomFrom } from '../../../lib/cluster/random.ts';
import { applyCommand } from '../../../lib/node/key-value.ts';
import { changesSince, tableOf, withValue } from '../../../lib/node/table.ts';
import { longTest } from '../../tiers.ts';

/** Draws a key. Some are special names in JavaScript, or integers, which it sorts first. */
function drawKey(random) {
  const number = random.between(0, 900);
  const specialName = ['__proto__', 'constructor', 'toJSON'][number % 50];
  if (specialName) return specialName;
  return number % 3 === 0 ? `${number}` : `k${number}`;
}

longTest('after the same random writes, every version of a table equals its plain record', (t) => {
  const random = randomFrom(1);
  const versions = [{ plain: {}, table: tableOf({}) }];

  for (let count = 0; count < 1000; count++) {
    // Every tenth write branches off from an earlier version.
    const { plain, table } = versions.at(count % 10 === 9 ? -3 : -1);
    const append = `${drawKey(random)}+=${count}`;
    versions.push({ plain: applyCommand(plain, append), table: applyCommand(table, append) });
  }

  // Comparing JSON also compares the order of the keys.
  t.ok(versions.every(({ plain, table }) => JSON.stringify(plain) === JSON.stringify(table)));
  t.end();
});

test('a table lists its changes since the record that it came from, but not since a copy', (t) => {
  const plain = Object.fromEntries(Array.from({ length: 1000 }, (_, key) => [`k${key}`, '1']));
  const unrelatedCopy = tableOf({ ...plain });

  const withChangedKey = withValue(tableOf(plain), 'k700', '2');
  const table = applyCommand(withChangedKey, 'new=');

  t.deepEqual(changesSince(plain, table), [
    ['k700', '2'],
    ['new', ''],
  ]);
  t.equal(changesSince(unrelatedCopy, table), undefined);
  t.end();
});
