// The zoo tests the grader with nodes that have a known mistake (`bugs`) and correct ones
// (`variants`). results.json records their grades, and `npm run zoo` rewrites it after an intended
// change. This file grades every node with all runs. zoo.long.ts plays only a mistake's witnesses,
// the runs that expose it, so it can't see that a mistake has begun to fail another test, too.

import test from 'tape';
import { resultOf, resultOfVariant } from '../../tools/zoo.ts';
import { inThisPart } from '../tiers.ts';
import { bugs } from './bugs.ts';
import { recordOf } from './results.ts';
import { variants } from './variants/variants.ts';

for (const bug of inThisPart(bugs)) {
  test(`${bug.name} gets the recorded points, blame, and witnesses`, (t) => {
    t.deepEqual(resultOf(bug), recordOf(bug));
    t.end();
  });
}

for (const variant of inThisPart(variants)) {
  test(`${variant.name} gets the recorded points and number of notes`, (t) => {
    t.deepEqual(resultOfVariant(variant), recordOf(variant));
    t.end();
  });
}
