// A few members of the family of correct nodes. test/long/family.long.ts has 300.

import test from 'tape';
import { milestones } from '../../../chapters/capstone/milestones.ts';
import { withFeatures } from '../../../chapters/features.ts';
import { designOf, switches } from './design.ts';
import { failuresOf } from './marks.ts';

test('the first twenty members have every choice of every switch', (t) => {
  const designs = Array.from({ length: 20 }, (_, seed) => designOf(seed));
  for (const [name, choices] of Object.entries(switches)) {
    t.equal(new Set(designs.map((design) => Reflect.get(design, name))).size, choices.length, name);
  }
  t.end();
});

test('a member gets full marks in each milestone', (t) => {
  for (const milestone of milestones) t.deepEqual(failuresOf(0, milestone), [], milestone.name);
  t.end();
});

test('other members get full marks with figure-2', (t) => {
  for (const seed of [1, 2]) t.deepEqual(failuresOf(seed, withFeatures([])), [], `seed ${seed}`);
  t.end();
});
