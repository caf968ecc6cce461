// A correct node gets full marks, however it divides its work into steps.

import test from 'tape';
import { slownessOf } from './design.ts';
import { failuresOf } from './marks.ts';
import { paces } from './paces.ts';

for (const [does, design] of Object.entries(paces)) {
  test(`a node that ${does} gets full marks`, (t) => {
    t.equal(slownessOf(design), undefined);
    t.deepEqual(failuresOf(design, 1), []);
    t.end();
  });
}
