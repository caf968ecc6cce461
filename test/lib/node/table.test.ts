// A table reads like a plain record, and a write leaves every earlier table as it was.

import test from 'tape';
import { randomFrom } from '../../../lib/cluster/random.ts';
import type { KeyValues } from '../../../lib/node/key-value.ts';
import { applyCommand } from '../../../lib/node/key-value.ts';
import { changesSince, tableOf, withValue } from '../../../lib/node/table.ts';
import { longTest } from '../../tiers.ts';

longTest('tables and plain records agree, also if an earlier one is changed again', (t) => {
  const random = randomFrom(1);
  const pairs: (readonly [KeyValues, KeyValues])[] = [[{}, tableOf({})]];
  for (let count = 0; count < 1000; count++) {
    const [plain = {}, table = {}] = pairs.at(count % 10 === 9 ? -3 : -1) ?? [];
    const number = random.between(0, 900);
    const key =
      ['__proto__', 'constructor', 'toJSON'][number % 50] ?? `${number % 3 ? 'k' : ''}${number}`;
    pairs.push([applyCommand(plain, `${key}+=${count}`), applyCommand(table, `${key}+=${count}`)]);
  }
  t.ok(pairs.every(([plain, table]) => JSON.stringify(plain) === JSON.stringify(table)));
  t.end();
});

test('a table knows what has changed since a record that it comes from', (t) => {
  const plain = Object.fromEntries(Array.from({ length: 1000 }, (_, key) => [`k${key}`, '1']));
  const table = applyCommand(withValue(tableOf(plain), 'k700', '2'), 'new=');
  t.deepEqual(changesSince(plain, table), [
    ['k700', '2'],
    ['new', ''],
  ]);
  t.equal(changesSince(tableOf({ ...plain }), table), undefined);
  t.end();
});
