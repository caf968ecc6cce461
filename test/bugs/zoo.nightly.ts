// Regrades the whole zoo with all runs. Witnesses can't show that a mistake has begun to fail another test, too.

import test from 'tape';
import { resultOf, resultOfVariant } from '../../tools/zoo.ts';
import { inThisPart } from '../tiers.ts';
import { bugs } from './bugs.ts';
import { recordOf } from './results.ts';
import { variants } from './variants/variants.ts';

for (const bug of inThisPart(bugs))
  test(`${bug.name} gets the points, the blame, and the witnesses that the results say`, async (t) =>
    t.deepEqual(resultOf(bug), recordOf(bug)));

for (const variant of inThisPart(variants))
  test(`${variant.name} gets full marks, and the notes that the results say`, async (t) =>
    t.deepEqual(resultOfVariant(variant), recordOf(variant)));
