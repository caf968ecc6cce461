// A correct node gets full marks, however it divides its work into steps. The "paces" are correct
// designs that do as much as they can in one step, or as little. In CI, they divide the runs among
// them.

import test from 'tape';
import { isNightly } from '../../tiers.ts';
import { slownessOf } from './design.ts';
import { failuresOf } from './marks.ts';
import { paces } from './paces.ts';

const seed = 1;
const designs = Object.entries(paces);

for (const [index, [behavior, design]] of designs.entries()) {
  test(`a node that ${behavior} gets full marks`, (t) => {
    const shard = isNightly ? undefined : { number: index + 1, count: designs.length };

    // For a design that counts as slow, failuresOf would list only a failure of safety.
    t.equal(slownessOf(design), undefined, 'it has no excuse for missing a deadline');
    t.deepEqual(failuresOf(design, seed, shard), []);
    t.end();
  });
}
