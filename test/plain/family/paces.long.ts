// A correct node gets full marks, however it divides its work into steps. The "paces" are correct
// designs that do as much as they can in one step, or as little.

import test from 'tape';
import { slownessOf } from './design.ts';
import { failuresOf } from './marks.ts';
import { paces } from './paces.ts';

const seed = 1;

for (const [behavior, design] of Object.entries(paces)) {
  test(`a node that ${behavior} gets full marks`, (t) => {
    // For a design that counts as slow, failuresOf would list only a failure of safety.
    t.equal(slownessOf(design), undefined, 'it has no excuse for missing a deadline');
    t.deepEqual(failuresOf(design, seed), []);
    t.end();
  });
}
